// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.i18n.HearthVersion;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;

/**
 * Formats the report of an internal error for developers. {@link InternalErrorHandler} masks secrets in it before it is
 * written.
 */
final class InternalErrorReport {
    private InternalErrorReport() {}

    static String format(Throwable thrown, String thread, String code, Instant now) {
        StringWriter stackTrace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(stackTrace));
        return """
                hearth fault report
                code: %s
                written: %s
                version: %s
                java: %s, %s
                system: %s %s, %s
                thread: %s

                %s""".formatted(
                        code,
                        now,
                        HearthVersion.current(),
                        System.getProperty("java.version"),
                        System.getProperty("java.vendor"),
                        System.getProperty("os.name"),
                        System.getProperty("os.version"),
                        System.getProperty("os.arch"),
                        thread,
                        stackTrace);
    }
}
