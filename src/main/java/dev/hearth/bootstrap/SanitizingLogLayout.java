// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.hearth.domain.problem.TerminalSanitizer;

/**
 * Log layout that replaces terminal control characters, because log messages and stack traces can contain text from the
 * cluster.
 */
final class SanitizingLogLayout extends PatternLayout {
    SanitizingLogLayout(LoggerContext context) {
        setContext(context);
        setPattern("%d{HH:mm:ss} %-5level %logger{20} %msg%n");
        start();
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        return TerminalSanitizer.sanitize(super.doLayout(event));
    }
}
