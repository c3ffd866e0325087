// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.release.Download;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Past;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.run.Event;
import dev.hearth.port.Artifacts;
import dev.hearth.port.Supplies;
import dev.hearth.text.BudgetText;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.changes.Forecast.Span;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.Samples;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForecastTest {
    private static final StepId DOWNLOAD = StepId.of("desktop/download-k3s");
    private static final StepId START = StepId.of("cluster/start-server");
    private static final StepId CERTIFICATE = StepId.of(BudgetText.STEP);
    private static final long BYTES = 50_000_000;

    /** One after the other: a download, a server in 100 s, a certificate in 100 s. */
    private final Plan plan = Plan.of(
            List.of(
                    step(DOWNLOAD, "downloads", 10),
                    step(START, "k3s", 100, DOWNLOAD),
                    step(CERTIFICATE, "cert-manager", 100, START)),
            true);

    private record Told(StepInfo info) implements Step {
        @Override
        public Probe probe(StepContext context) {
            return Probe.satisfied("");
        }

        @Override
        public void act(StepContext context) {}
    }

    private static Step step(StepId id, String component, int usually, StepId... after) {
        return new Told(new StepInfo(
                id,
                component,
                null,
                Stream.of(after).map(earlier -> Edge.hard(earlier, "order")).toList(),
                Set.of(),
                Patience.upTo(Duration.ofMinutes(10), Duration.ofSeconds(usually), "")));
    }

    private static Prepared prepared(Plan plan, boolean acme) {
        ClusterDraft.Platform platform =
                ClusterDraft.Platform.empty().withRecovery(new ClusterDraft.Recovery("", "desk", ""));
        ClusterDraft draft = Samples.draft()
                .withPlatform(
                        acme
                                ? platform.withCertificates(new ClusterDraft.Certificates(
                                        "home.example.com",
                                        "",
                                        "route53",
                                        new ClusterDraft.Route53("AKIAIOSFODNN7EXAMPLE", "", ""),
                                        ClusterDraft.Rfc2136.empty()))
                                : platform);
        return new Prepared(Objects.requireNonNull(ClusterDrafts.check(draft).spec()), FakeWorkbench.releases(), plan);
    }

    private static Optional<Supplies> supplies(Optional<Long> size, Optional<Long> speed, Duration answer) {
        Download file = new Download("k3s", "https://github.com/k3s", null, null);
        return Optional.of(new Supplies(
                List.of(new Supplies.File(
                        file, new Artifacts.Expected(Optional.empty(), size, Artifacts.Provenance.PUBLISHED, false))),
                new TreeMap<>(),
                false,
                speed,
                Optional.of(answer)));
    }

    private static Span span(int least, int most) {
        return new Span(Duration.ofSeconds(least), Duration.ofSeconds(most));
    }

    @Test
    void whatIsNotMeasuredIsGivenRoom() {
        Forecast forecast = Forecast.of(prepared(plan, false), Dry.begin(), Optional.empty());
        assertEquals(new Forecast(span(105, 378), span(0, 0), 3, 0, 0), forecast);
    }

    @Test
    void theWaitForWhoeverSignsIsToldApart() {
        Forecast forecast = Forecast.of(prepared(plan, true), Dry.begin(), Optional.empty());
        assertEquals(span(105, 378), forecast.all());
        assertEquals(span(50, 180), forecast.outside());
    }

    @Test
    void earlierRunsAndWhatIsDoneNarrowIt() {
        Plan learned = plan.learned(id -> id.equals(START)
                ? Optional.of(new Past(Duration.ofSeconds(40), Duration.ofSeconds(45), Duration.ofSeconds(60), 3))
                : Optional.empty());
        Prepared prepared = prepared(learned, false);
        Dry dry = Dry.begin()
                .with(new Event.StepSatisfied(CERTIFICATE, "there"), prepared)
                .with(new Event.StepSatisfied(DOWNLOAD, "there"), prepared);
        assertEquals(new Forecast(span(40, 60), span(0, 0), 1, 1, 3), Forecast.of(prepared, dry, Optional.empty()));
    }

    @Test
    void filesTakeAsLongAsTheLineNeeds() {
        Prepared prepared = prepared(plan, false);
        Dry dry = Dry.begin()
                .with(new Event.StepSatisfied(START, "there"), prepared)
                .with(new Event.StepSatisfied(CERTIFICATE, "there"), prepared);
        assertEquals(
                span(8, 15),
                Forecast.of(prepared, dry, supplies(Optional.of(BYTES), Optional.of(BYTES / 10), Duration.ZERO))
                        .all(),
                "as the last one came");
        assertEquals(
                span((int) (BYTES / Forecast.QUICK), (int) (BYTES / Forecast.SLOW)),
                Forecast.of(prepared, dry, supplies(Optional.of(BYTES), Optional.empty(), Duration.ZERO))
                        .all());
        assertEquals(
                span(5, 18),
                Forecast.of(prepared, dry, supplies(Optional.empty(), Optional.of(BYTES), Duration.ZERO))
                        .all(),
                "nobody knows how long the file is");
    }

    @Test
    void aFirstBuildPullsImagesOverTheSameLine() {
        SortedMap<String, List<Supplies.Pull>> images = new TreeMap<>(Map.of(
                "docker.io",
                List.of(
                        new Supplies.Pull("traefik", 2, Optional.of(BYTES)),
                        new Supplies.Pull("other", 1, Optional.empty()))));
        Span alone = Forecast.of(
                        prepared(plan, false),
                        Dry.begin(),
                        Optional.of(
                                new Supplies(List.of(), new TreeMap<>(), false, Optional.empty(), Optional.empty())))
                .all();
        Span all = Forecast.of(
                        prepared(plan, false),
                        Dry.begin(),
                        Optional.of(new Supplies(List.of(), images, false, Optional.empty(), Optional.empty())))
                .all();
        assertEquals(new Span(alone.least(), alone.most().plusSeconds(2 * BYTES / Forecast.SLOW)), all);
        Plan learned = plan.learned(
                id -> Optional.of(new Past(Duration.ofSeconds(40), Duration.ofSeconds(45), Duration.ofSeconds(60), 3)));
        assertEquals(
                span(120, 180),
                Forecast.of(
                                prepared(learned, false),
                                Dry.begin(),
                                Optional.of(new Supplies(List.of(), images, false, Optional.empty(), Optional.empty())))
                        .all(),
                "earlier runs pulled too");
    }

    @Test
    void nodesFarAwayTakeLonger() {
        Prepared prepared = prepared(plan, false);
        Span near = Forecast.of(prepared, Dry.begin(), supplies(Optional.empty(), Optional.empty(), Duration.ZERO))
                .all();
        Span far = Forecast.of(
                        prepared, Dry.begin(), supplies(Optional.empty(), Optional.empty(), Duration.ofMillis(200)))
                .all();
        assertTrue(far.least().minus(near.least()).compareTo(Duration.ofSeconds(4)) >= 0, far::toString);
    }
}
