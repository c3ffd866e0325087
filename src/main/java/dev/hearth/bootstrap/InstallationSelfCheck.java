// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.application.Adapters;
import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunState;
import dev.hearth.i18n.Texts;
import dev.hearth.node.NodeScripts;
import dev.hearth.port.PreferencesStore;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.support.memory.InMemoryPreferencesStore;
import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.window.AdaptersFactory;
import dev.hearth.ui.window.HearthApplication;
import dev.hearth.ui.window.MainWindow;
import dev.hearth.ui.window.UiSelfCheck;
import dev.hearth.ui.wizard.PageId;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Exercises every part of an installation once: texts, node scripts, fonts, an off-screen window, every page, a build
 * on the simulated homelab, and commands. It reads no user data and leaves no files behind.
 */
final class InstallationSelfCheck {
    private static final String GLASS_PLATFORM_PROPERTY = "glass.platform";

    private final PrintWriter out;
    private final Texts texts = Texts.forLocale(Locale.getDefault());
    private boolean failed;

    private InstallationSelfCheck(PrintWriter out) {
        this.out = out;
    }

    /**
     * Runs the self-check.
     *
     * @param includeWindow whether to check the window too
     * @return the exit code
     */
    static int run(PrintWriter out, boolean includeWindow) throws ProblemException {
        InstallationSelfCheck check = new InstallationSelfCheck(out);
        check.runCheck("texts", check::checkTexts);
        check.runCheck("scripts", () -> checkLineEndings(NodeScripts.all()));
        if (includeWindow) {
            // The user can select the native toolkit by setting the same property.
            if (System.getProperty(GLASS_PLATFORM_PROPERTY) == null) {
                System.setProperty(GLASS_PLATFORM_PROPERTY, "Headless");
                System.setProperty("prism.order", "sw");
            }
            HearthApplication.open(
                    new SimulatedAdaptersFactory(),
                    opened -> Thread.ofPlatform().name("self-check").start(() -> check.checkWindow(opened)));
        } else {
            check.checkCommands();
        }
        out.println(check.texts.get(check.failed ? "self-check.failed" : "self-check.passed"));
        out.flush();
        return check.failed ? ExitCodes.FAILED : ExitCodes.OK;
    }

    private String checkTexts() {
        for (ProblemCode code : ProblemCode.values()) {
            texts.get("problem." + code.id() + ".fix");
        }
        return ProblemCode.values().length + " problems";
    }

    /** A build from a checkout with CRLF line endings would fail on every node. */
    static String checkLineEndings(List<String> scripts) {
        if (scripts.stream().anyMatch(script -> script.contains("\r"))) {
            throw new IllegalStateException("the node scripts have CRLF line endings; build from a fresh Git clone");
        }
        return scripts.size() + " scripts";
    }

    private void checkWindow(MainWindow window) {
        try {
            UiSelfCheck inspection = new UiSelfCheck(window);
            runCheck("fonts", InstallationSelfCheck::checkFonts);
            runCheck("pages", () -> describePages(inspection.renderAllPages()));
            runCheck("practice", () -> checkPracticeBuild(inspection));
            checkCommands();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            UiThread.exit();
        }
    }

    private void checkCommands() {
        runCheck("commands", new CliSelfCheck(new SimulatedAdaptersFactory()::practice)::check);
        runCheck("memory", InstallationSelfCheck::describeMemory);
    }

    private static String checkFonts() {
        List<String> missing = Fonts.missingFamilies();
        if (!missing.isEmpty()) {
            throw new IllegalStateException(missing.toString());
        }
        return Fonts.TEXT + ", " + Fonts.MONO;
    }

    private static String describePages(Map<PageId, Duration> renderTimes) {
        Map.Entry<PageId, Duration> slowest = Collections.max(renderTimes.entrySet(), Map.Entry.comparingByValue());
        return renderTimes.size() + " pages, " + slowest.getKey().id() + " "
                + slowest.getValue().toMillis() + " ms";
    }

    private static String checkPracticeBuild(UiSelfCheck inspection) throws InterruptedException, ProblemException {
        inspection.startPractice();
        inspection.renderAllPages();
        RunState finalState =
                inspection.buildCluster().orElseThrow(() -> new IllegalStateException("the build timed out"));
        if (!finalState.outcome().equals(Optional.of(RunEvent.Outcome.READY))) {
            throw new IllegalStateException(finalState.outcome() + " " + collectProblems(finalState));
        }
        String renderTimes = describePages(inspection.renderAllPages());
        System.gc();
        return finalState.plan().size() + " steps, " + renderTimes;
    }

    /** Returns the resident memory of the process, if the system reports it (proc(5), VmRSS). */
    private static String describeMemory() throws IOException {
        Path status = Path.of("/proc/self/status");
        if (!Files.exists(status)) {
            return "not reported by this system";
        }
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .findFirst()
                    .orElse("?")
                    .replaceAll("\\s+", " ");
        }
    }

    private static List<Problem> collectProblems(RunState finalState) {
        return Stream.concat(
                        finalState.problem().stream(),
                        IntStream.range(0, finalState.plan().size())
                                .mapToObj(finalState::step)
                                .flatMap(step -> step.problem().stream()))
                .toList();
    }

    private void runCheck(String name, CheckAction action) {
        long startNanos = System.nanoTime();
        try {
            String result = action.check();
            String seconds = String.format(Locale.ROOT, "%.1f", (System.nanoTime() - startNanos) / 1e9);
            print("self-check.part", Map.of("part", name, "seen", result, "seconds", seconds));
        } catch (Exception | LinkageError e) {
            failed = true;
            Throwable cause = e.getCause() == null ? e : e.getCause();
            print("self-check.broken", Map.of("part", name, "found", cause.toString()));
        }
    }

    private void print(String key, Map<String, String> values) {
        out.println(texts.get(key, values));
        out.flush();
    }

    private interface CheckAction {
        String check() throws Exception;
    }

    /** Pins the host keys of the simulated nodes, because there is no user to confirm them. */
    private static void trustHostKeys(PracticeAdapters adapters) {
        try {
            for (NodeSpec node : Objects.requireNonNull(ClusterDraftValidator.validate(adapters.initialDraft())
                            .spec())
                    .nodes()) {
                adapters.hosts().pin(node.access(), adapters.hosts().fetchHostKey(node.access()));
            }
        } catch (ProblemException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Returns simulated adapters even where real ones are requested. */
    private record SimulatedAdaptersFactory() implements AdaptersFactory {
        @Override
        public PreferencesStore preferences() {
            return new InMemoryPreferencesStore();
        }

        @Override
        public Adapters real() {
            return practice();
        }

        @Override
        public Adapters practice() {
            PracticeAdapters adapters = PracticeAdapters.create(new FastForwardClock());
            trustHostKeys(adapters);
            return adapters;
        }
    }
}
