// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.StepId;
import dev.hearth.manifest.ArgoCd;
import dev.hearth.manifest.Documents;
import dev.hearth.port.ClusterApi.Applied;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster that another computer upgraded, looked at with the older list of this one. */
class UpgradedTest {
    private static final Manifest SERVER = workload("server", "quay.io/argoproj/argocd:v3.1.9");
    private static final Manifest CONTROLLER = workload("controller", "quay.io/argoproj/argocd:v3.1.9");
    private static final Manifest REDIS = workload("redis", "redis:8.2.1-alpine");
    private static final Manifest SETTINGS =
            new Manifest(new ObjectRef("v1", "ConfigMap", "argocd", "settings"), "x\n");
    private final PlayedApi world = new PlayedApi();

    private static Manifest workload(String name, String image) {
        return Documents.manifest(Documents.parse("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %s, namespace: argocd}
                spec: {template: {spec: {containers: [{name: x, image: "%s"}]}}}
                """.formatted(name, image)).getFirst());
    }

    private ApplyStep step(Manifest... applied) {
        return new ApplyStep(
                NodeStepInfo.onCluster(
                        StepId.of("argo-cd"),
                        "argo-cd",
                        Patience.upTo(Duration.ofMinutes(1), Duration.ofSeconds(1), "pods"),
                        List.of()),
                context -> List.of(applied),
                context -> List.of(REDIS, SERVER, CONTROLLER),
                PlayedApi.spec(),
                world.ports());
    }

    private void runs(String argo, String redis) {
        Stream.of(workload("server", argo), workload("controller", argo), workload("redis", redis))
                .forEach(each -> world.live(each.ref(), Documents.content(each)));
    }

    @Test
    void nothingOfANewerVersionIsTakenBackNorWhatItHasNoLongerPutBack() throws Exception {
        runs("quay.io/argoproj/argocd:v3.1.10", "redis:8.2.1-alpine");
        world.compared.put(SERVER.ref(), Applied.DIFFERENT);
        world.compared.put(SETTINGS.ref(), Applied.ABSENT);
        assertEquals(
                "runs v3.1.10, planned v3.1.9",
                assertInstanceOf(Probe.Satisfied.class, step(SERVER, SETTINGS).probe(world))
                        .evidence());
        assertInstanceOf(Probe.Satisfied.class, step(SETTINGS).probe(world));
        world.compared.put(SETTINGS.ref(), Applied.FOREIGN);
        assertInstanceOf(Probe.Impossible.class, step(SERVER, SETTINGS).probe(world));
    }

    /** As Renovate does: the rest of the component still follows the plan. */
    @Test
    void anImageThatItsOwnerRaisedInGitHoldsNothingElseUp() throws Exception {
        Stream.of(
                        workload("server", "quay.io/argoproj/argocd:v3.1.10"),
                        workload("controller", "quay.io/argoproj/argocd:v3.1.10"))
                .forEach(each -> {
                    Map<String, Object> followed = Documents.content(each);
                    Documents.at(followed, "metadata", "annotations")
                            .put("argocd.argoproj.io/tracking-id", "argocd:apps/Deployment");
                    world.live(each.ref(), followed);
                    world.compared.put(each.ref(), Applied.DIFFERENT);
                });
        world.live(
                ArgoCd.application("argocd"),
                Map.of("spec", Map.of("syncPolicy", Map.of("automated", Map.of("prune", "false")))));
        world.compared.put(SETTINGS.ref(), Applied.ABSENT);
        assertInstanceOf(Probe.Needed.class, step(SERVER, SETTINGS).probe(world));
    }

    /** Older, equal, of another registry, beyond comparison, or only what runs beside it upgraded. */
    @ParameterizedTest
    @CsvSource({
        "quay.io/argoproj/argocd:v3.1.9,redis:8.2.1-alpine",
        "quay.io/argoproj/argocd:v3.1.8,redis:9.0.0",
        "ghcr.io/argoproj/argocd:v4.0.0,redis:8.2.1-alpine",
        "quay.io/argoproj/argocd:latest,redis:8.2.1-alpine",
        "quay.io/argoproj/argocd:v4.0.0@sha256:99aa,redis:8.2.1-alpine"
    })
    void whatIsNoNewerIsRepaired(String argo, String redis) throws Exception {
        runs(argo, redis);
        world.compared.put(SETTINGS.ref(), Applied.ABSENT);
        assertInstanceOf(Probe.Needed.class, step(SERVER, SETTINGS).probe(world));
    }
}
