// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.desktop;

import dev.hearth.port.SleepAndNotificationService;
import dev.hearth.support.OperatingSystem;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Inhibits sleep and shows notifications by running system commands. Commands that are missing or fail are skipped. */
public final class CommandSleepAndNotificationService implements SleepAndNotificationService {
    private static final Logger LOG = LoggerFactory.getLogger(CommandSleepAndNotificationService.class);
    /**
     * A command that fails to inhibit sleep exits within this time. One that is still running afterwards is assumed to
     * work.
     */
    private static final long INHIBITOR_STARTUP_MILLIS = 700;

    private static final long NOTIFICATION_TIMEOUT_SECONDS = 5;

    private final DesktopCommands commands;

    CommandSleepAndNotificationService(DesktopCommands commands) {
        this.commands = commands;
    }

    public static CommandSleepAndNotificationService forCurrentOs() {
        return new CommandSleepAndNotificationService(DesktopCommands.forOs(OperatingSystem.current()));
    }

    /** A process that inhibits sleep for as long as it runs. */
    private record InhibitorProcess(Process process) implements SleepInhibition {
        @Override
        public void close() {
            try {
                process.getOutputStream().close();
            } catch (IOException e) {
                LOG.debug("sleep inhibitor process {} has already exited", process.pid());
            }
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }

    @Override
    public Optional<SleepInhibition> inhibitSleep(String reason) {
        for (List<String> command :
                commands.inhibitSleepCommands(reason, ProcessHandle.current().pid())) {
            Optional<Process> process = start(command);
            if (process.isPresent() && !exitsWithin(process.get(), INHIBITOR_STARTUP_MILLIS)) {
                return Optional.of(new InhibitorProcess(process.get()));
            }
        }
        LOG.info("cannot inhibit system sleep: no inhibitor command succeeded");
        return Optional.empty();
    }

    @Override
    public boolean showNotification(String title, String text) {
        for (List<String> command : commands.notifyCommands(title, text)) {
            Optional<Process> process = start(command);
            if (process.isPresent()
                    && exitsWithin(process.get(), TimeUnit.SECONDS.toMillis(NOTIFICATION_TIMEOUT_SECONDS))
                    && process.get().exitValue() == 0) {
                return true;
            }
            process.ifPresent(Process::destroy);
        }
        return false;
    }

    private static Optional<Process> start(List<String> command) {
        try {
            return Optional.of(new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start());
        } catch (IOException e) {
            LOG.debug("{}: {}", command.getFirst(), e.getMessage());
            return Optional.empty();
        }
    }

    private static boolean exitsWithin(Process process, long millis) {
        try {
            return process.waitFor(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroy();
            return true;
        }
    }
}
