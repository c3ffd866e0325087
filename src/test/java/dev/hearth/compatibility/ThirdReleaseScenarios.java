// SPDX-License-Identifier: Apache-2.0
package dev.hearth.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.DownloadSources;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.domain.release.Releases;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * The command sequence whose output is stored under {@code v3/json/}. Changing it invalidates the recorded output; add
 * a new one instead.
 */
final class ThirdReleaseScenarios {
    static final String K3S_SETTINGS_PLAN = "v3/plans/k3s-settings.hearth.yaml";

    private ThirdReleaseScenarios() {}

    /** Pins the versions of the third release, because a new cluster would get the bundled ones. */
    static void pinReleasedVersions(SimulatedCli cli) {
        Releases bundled = cli.simulator.homelab().artifacts().loadReleases(DownloadSources.upstream());
        Map<String, Releases.Component> components = new HashMap<>(bundled.components());
        components.put(
                "traefik",
                new Releases.Component(
                        "v3.7.14",
                        "docker.io/library/traefik:v3.7.14",
                        bundled.component("traefik").files()));
        Releases.Component argoCd = bundled.component("argo-cd");
        Map<String, ReleaseFile> files = new HashMap<>(argoCd.files());
        files.replaceAll((_, file) -> new ReleaseFile(
                file.name().replace(argoCd.version(), "v3.5.5"),
                file.url().replace(argoCd.version(), "v3.5.5"),
                file.sha256(),
                file.checksums()));
        components.put("argo-cd", new Releases.Component("v3.5.5", null, files));
        Releases released =
                new Releases(bundled.k3s(), bundled.kubeVip(), components, bundled.exampleAppImage(), Map.of());
        cli.simulator.homelab().setBundledReleases(released);
        cli.simulator.homelab().pinReleases(released);
    }

    /** Builds the platform with k3s settings, deploys the example app, and restarts a node. */
    static void platform(SimulatedCli cli) {
        cli.capture("apply", 0, "apply $PLAN --accept-new-host-keys");
        cli.capture("example-app", 0, "example-app $PLAN");
        cli.capture("restart-node", 0, "restart-node $PLAN node2");
        cli.capture("status", 0, "status $PLAN");
    }

    /** Asserts that a repository has the released manifests, apart from the random ciphertext of SealedSecrets. */
    static void assertSameManifests(Map<String, String> repository) throws IOException {
        ReleasedFixtures.tree("v3/repository").forEach((path, released) -> {
            if (path.endsWith(".yaml") && !path.contains("/sealedsecret")) {
                assertEquals(released, repository.get(path), path);
            }
        });
    }
}
