// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.util.List;

/**
 * Configures Logback to write only warnings and errors, to standard error. Logback finds this class as a service.
 *
 * <p>By default, Logback logs every library's wire traffic at DEBUG. The configuration is in code because a file would
 * load an XML parser before the first window opens.
 */
public final class LogbackConfigurator extends ContextAwareBase implements Configurator {
    /**
     * Loggers whose warnings are noise. One reports a lost API server connection, which Hearth's node watch reports
     * itself. The other warns about alpha API versions, but v1alpha1 is the only version of SealedSecret.
     */
    private static final List<String> DISABLED_LOGGERS = List.of(
            "io.fabric8.kubernetes.client.informers", "io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils");
    /**
     * At DEBUG these log requests, their signatures and every DNS query, so they stay at WARN even if the root logger
     * becomes more verbose.
     */
    private static final List<String> WARN_ONLY_LOGGERS = List.of("software.amazon.awssdk", "org.xbill.DNS");

    /**
     * Returns whether a configuration file exists. It takes precedence, as it does in Logback itself (Logback manual,
     * chapter 3).
     */
    private static boolean hasExternalConfiguration() {
        return System.getProperty("logback.configurationFile") != null
                || LogbackConfigurator.class.getResource("/logback-test.xml") != null;
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (hasExternalConfiguration()) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setLayout(new SanitizingLogLayout(context));
        encoder.start();
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setName("ERR");
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();
        DISABLED_LOGGERS.forEach(name -> context.getLogger(name).setLevel(Level.OFF));
        WARN_ONLY_LOGGERS.forEach(name -> context.getLogger(name).setLevel(Level.WARN));
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.WARN);
        root.addAppender(appender);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }
}
