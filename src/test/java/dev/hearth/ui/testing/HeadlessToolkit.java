// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/**
 * Starts the toolkit once per JVM and fails if it cannot, so that UI tests are never skipped silently. Use it as
 * {@code @ExtendWith(HeadlessToolkit.class)}.
 */
public final class HeadlessToolkit implements BeforeAllCallback, AfterEachCallback {
    private static final Logger TOOLKIT_LOGGER = Logger.getLogger("javafx");
    private static final WarningCollector WARNINGS = new WarningCollector();
    /**
     * Cells that are restyled while their window closes cannot resolve the theme's colours, although these names are
     * defined.
     */
    private static final Pattern IGNORED_WARNINGS = Pattern.compile(
            "'-color-(fg-default|fg-muted|cell-fg)'|'-hearth-waiting'|ClassCastException.*tree-disclosure-node");

    private static boolean paintingDisabled;

    /** Collects JavaFX warnings, such as an unresolved colour or a style value of the wrong type. */
    private static final class WarningCollector extends Handler {
        private final List<String> messages = new CopyOnWriteArrayList<>();

        @Override
        public void publish(LogRecord logRecord) {
            // Ignore the warning about running JavaFX from the class path. Tests do that, but the application does not.
            boolean relevant = !logRecord.getMessage().startsWith("Unsupported JavaFX configuration")
                    && !IGNORED_WARNINGS.matcher(logRecord.getMessage()).find()
                    && !isResettingStyles();
            if (relevant && logRecord.getLevel().intValue() >= Level.WARNING.intValue()) {
                messages.add(logRecord.getLoggerName() + ": " + logRecord.getMessage());
            }
        }

        /**
         * When a styled control is attached to a scene again, JavaFX resets its text's styles before it has restyled
         * the ancestors that define the theme's colours. The next CSS pass resolves them, or warns if it cannot.
         */
        private static boolean isResettingStyles() {
            return StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getMethodName().equals("resetToInitialValues")));
        }

        List<String> drain() {
            List<String> drained = List.copyOf(messages);
            messages.clear();
            return drained;
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @Override
    public void beforeAll(ExtensionContext context) throws TimeoutException {
        WaitForAsyncUtils.autoCheckException = true;
        TOOLKIT_LOGGER.setUseParentHandlers(false);
        TOOLKIT_LOGGER.removeHandler(WARNINGS);
        TOOLKIT_LOGGER.addHandler(WARNINGS);
        FxToolkit.registerPrimaryStage();
        if (!paintingDisabled) {
            paintingDisabled = true;
            Fx.run(PaintSuppressor::install);
        }
    }

    /** Closes all windows and fails if anything went wrong on the FX thread. */
    @Override
    public void afterEach(ExtensionContext context) throws TimeoutException {
        WaitForAsyncUtils.waitFor(10, TimeUnit.SECONDS, () -> {
            FxToolkit.cleanupStages();
            return true;
        });
        assertEquals(List.of(), WARNINGS.drain(), "JavaFX warnings");
        try {
            WaitForAsyncUtils.checkException();
        } catch (Throwable e) {
            throw new AssertionError("On the FX thread: " + e, e);
        }
    }
}
