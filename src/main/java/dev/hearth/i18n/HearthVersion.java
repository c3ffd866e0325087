// SPDX-License-Identifier: Apache-2.0
package dev.hearth.i18n;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Provides Hearth's version, which is defined only in the POM and read from a filtered resource. */
public final class HearthVersion {
    private HearthVersion() {}

    /** Returns the version, such as {@code 1.2.3}. */
    public static String current() {
        Properties properties = new Properties();
        try (InputStream in = HearthVersion.class.getResourceAsStream("/dev/hearth/version.properties")) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version", "?");
    }
}
