// SPDX-License-Identifier: Apache-2.0
package dev.hearth;

/**
 * Entry point. It does not extend the JavaFX {@code Application} class, so that Hearth also runs from the class path.
 */
public final class Launcher {
    private Launcher() {}

    public static void main(String[] arguments) {
        // Use the system proxy settings. The JDK reads this property once, before the first connection.
        System.setProperty("java.net.useSystemProxies", "true");
        System.exit(dev.hearth.bootstrap.ApplicationBootstrap.run(arguments));
    }
}
