// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.adapter.desktop.CommandSleepAndNotificationService;
import dev.hearth.adapter.storage.AppFolders;
import dev.hearth.application.Adapters;
import dev.hearth.cli.ExitCodes;
import dev.hearth.cli.HearthCommand;
import dev.hearth.cli.OutputStyle;
import dev.hearth.cli.StandardStreams;
import dev.hearth.cli.Terminal;
import dev.hearth.cli.WindowRequest;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.PreferencesStore;
import dev.hearth.port.SleepAndNotificationService;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.window.AdaptersFactory;
import dev.hearth.ui.window.HearthApplication;
import dev.hearth.ui.window.MainWindow;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Wires the CLI and the window to the real adapters and to the simulator. */
public final class ApplicationBootstrap {
    private final InternalErrorHandler errorHandler;
    private final ProcessWidePreferencesStore preferences;

    private ApplicationBootstrap(InternalErrorHandler errorHandler, ProcessWidePreferencesStore preferences) {
        this.errorHandler = errorHandler;
        this.preferences = preferences;
    }

    /**
     * Runs one command and returns its exit code. An unexpected exception is reported as a problem, never as a stack
     * trace.
     */
    public static int run(String... arguments) {
        Path home = Path.of(System.getProperty("user.home"));
        AppFolders folders = AppFolders.forCurrentUser();
        InternalErrorHandler errorHandler = new InternalErrorHandler(
                folders.state().resolve("faults"),
                home,
                InstantSource.system(),
                fault -> Terminal.forCurrentProcess(new JacksonJsonFormat(), arguments)
                        .printProblem(fault));
        Thread.setDefaultUncaughtExceptionHandler(errorHandler);
        try {
            return new ApplicationBootstrap(errorHandler, new ProcessWidePreferencesStore(folders)).execute(arguments);
        } catch (RuntimeException | Error e) {
            errorHandler.uncaughtException(Thread.currentThread(), e);
            return ExitCodes.FAILED;
        }
    }

    private int execute(String... arguments) {
        if (arguments.length == 0) {
            return openDefaultWindow();
        }
        HearthCommand command = new HearthCommand(
                this::createRealAdapters, this::createPracticeAdapters, new JacksonJsonFormat(), this::openWindow);
        return command.withDefaultStyle(OutputStyle::detect)
                .createCommandLine(arguments)
                .setOut(StandardStreams.out())
                .setErr(StandardStreams.err())
                .setExecutionExceptionHandler((thrown, commandLine, parsed) -> {
                    errorHandler.uncaughtException(Thread.currentThread(), thrown);
                    return commandLine.getCommandSpec().exitCodeOnExecutionException();
                })
                .execute(arguments);
    }

    private Adapters createRealAdapters() {
        return registerSecrets(RealAdapters.forCurrentUser(preferences.folders()));
    }

    private Adapters createPracticeAdapters() {
        return registerSecrets(PracticeAdapters.create());
    }

    private Adapters registerSecrets(Adapters adapters) {
        errorHandler.addSecretStore(adapters.secrets());
        return adapters;
    }

    /** Opens the window without loading the CLI classes. Used when there are no arguments. */
    private int openDefaultWindow() {
        try {
            return openWindow(new WindowRequest.Welcome());
        } catch (ProblemException e) {
            Terminal.forCurrentProcess(new JacksonJsonFormat()).printProblem(e.problem());
            return ExitCodes.FAILED;
        }
    }

    private int openWindow(WindowRequest request) throws ProblemException {
        switch (request) {
            case WindowRequest.Welcome home -> openOrActivateWindow(Optional.empty());
            case WindowRequest.Practice practice ->
                HearthApplication.open(new WindowAdaptersFactory(), MainWindow::startPractice);
            case WindowRequest.PlanFile plan -> openOrActivateWindow(Optional.of(plan.file()));
            case WindowRequest.SelfCheck check -> {
                return InstallationSelfCheck.run(check.out(), check.includeWindow());
            }
        }
        return ExitCodes.OK;
    }

    /**
     * Opens a window, or activates the one that is already open. An existing window opens the plan file only if that
     * does not interrupt its work.
     */
    private void openOrActivateWindow(Optional<Path> plan) throws ProblemException {
        Path socket = preferences.folders().state().resolve("window");
        if (!SingleInstance.activateExisting(socket, plan)) {
            AtomicReference<Optional<SingleInstance>> instance = new AtomicReference<>(Optional.empty());
            HearthApplication.open(new WindowAdaptersFactory(), window -> {
                plan.ifPresent(window.session()::open);
                instance.set(SingleInstance.claim(socket, requestedPlan -> activateWindow(window, requestedPlan)));
            });
            instance.get().ifPresent(SingleInstance::close);
        }
    }

    private static boolean activateWindow(MainWindow window, Optional<Path> plan) {
        CompletableFuture<Boolean> shown = new CompletableFuture<>();
        UiThread.runLater(() -> shown.complete(window.handleSecondLaunch(plan)));
        return shown.completeOnTimeout(false, 2, TimeUnit.SECONDS).join();
    }

    private final class WindowAdaptersFactory implements AdaptersFactory {
        @Override
        public Adapters real() {
            return createRealAdapters();
        }

        @Override
        public Adapters practice() {
            return ApplicationBootstrap.this.createPracticeAdapters();
        }

        @Override
        public PreferencesStore preferences() {
            return preferences;
        }

        @Override
        public SleepAndNotificationService desktop() {
            return CommandSleepAndNotificationService.forCurrentOs();
        }

        @Override
        public void onFault(Consumer<Problem> listener) {
            errorHandler.setListener(listener);
        }
    }
}
