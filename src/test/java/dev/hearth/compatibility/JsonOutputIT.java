// SPDX-License-Identifier: Apache-2.0
package dev.hearth.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hearth.port.GitRemote;
import dev.hearth.simulator.model.KubeVipPods;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays command sequences that were recorded with earlier releases, and compares exit codes, step ids and
 * {@code --json} output.
 */
@Timeout(180)
class JsonOutputIT {
    @TempDir
    Path directory;

    @Test
    void buildsPlatformWithReleasedOutputAndManifests() throws Exception {
        try (SimulatedCli cli = new SimulatedCli(directory, ReleasedCliScenarios.PLATFORM_PLAN)) {
            ReleasedCliScenarios.platform(cli);

            assertReleasedOutput("json/platform", cli);
            try (GitRemote repository = cli.repository()) {
                assertReleasedManifests(repository.files("main"));
            }
        }
    }

    @Test
    void rebuildsClusterFromReleasedKitAndRepository() throws Exception {
        try (SimulatedCli cli = new SimulatedCli(directory, ReleasedCliScenarios.PLATFORM_PLAN)) {
            ReleasedCliScenarios.recovery(cli);

            assertReleasedOutput("json/recovery", cli);
            try (GitRemote repository = cli.repository()) {
                Set<String> paths = repository.files("main").keySet();
                assertEquals(
                        List.of(),
                        ReleasedFixtures.tree("repository").keySet().stream()
                                .filter(path -> !paths.contains(path))
                                .toList(),
                        "files that were removed from the repository");
            }
        }
    }

    @Test
    void runsPracticeWithReleasedOutput() throws Exception {
        try (SimulatedCli cli = new SimulatedCli(directory, ReleasedCliScenarios.CONTROL_PLANE_PLAN)) {
            ReleasedCliScenarios.practice(cli);

            assertReleasedOutput("json/practice", cli);
        }
    }

    @Test
    void maintainsClusterWithReleasedOutput() throws Exception {
        try (SimulatedCli cli = new SimulatedCli(directory, ReleasedCliScenarios.CONTROL_PLANE_PLAN)) {
            ReleasedCliScenarios.maintenance(cli);

            assertReleasedOutput("json/maintenance", cli);
        }
    }

    @Test
    void reportsOutageWithReleasedOutput() throws Exception {
        try (SimulatedCli cli = new SimulatedCli(directory, ReleasedCliScenarios.CONTROL_PLANE_PLAN)) {
            ReleasedCliScenarios.outage(cli);

            assertReleasedOutput("json/outage", cli);
        }
    }

    @Test
    void reportsExpiringCertificatesWithReleasedOutput() throws Exception {
        try (SimulatedCli cli = new SimulatedCli(directory, ReleasedCliScenarios.CONTROL_PLANE_PLAN)) {
            ReleasedCliScenarios.expiry(cli);

            assertReleasedOutput("json/expiry", cli);
        }
    }

    @Test
    void reportsFailuresWithReleasedOutput() throws Exception {
        try (SimulatedCli cli = new SimulatedCli(directory, ReleasedCliScenarios.CONTROL_PLANE_PLAN)) {
            ReleasedCliScenarios.failures(cli);

            assertReleasedOutput("json/failures", cli);
        }
    }

    @Test
    void usesPlatformWithOutputOfSecondRelease() throws Exception {
        try (SimulatedCli cli = new SimulatedCli(directory, SecondReleaseScenarios.PRIVATE_CA_PLAN)) {
            SecondReleaseScenarios.platform(cli);

            assertReleasedOutput("v2/json/platform", cli);
        }
    }

    @Test
    void backsUpAndUpgradesWithOutputOfSecondRelease() throws Exception {
        try (SimulatedCli cli = new SimulatedCli(directory, ReleasedCliScenarios.CONTROL_PLANE_PLAN)) {
            // In the recorded upgrade, the final check had to wait for the last server's kube-vip pod.
            cli.onOutput = line -> {
                if (line.contains("\"event\":\"step-done\",\"step\":\"node3/upgrade\"")) {
                    KubeVipPods.restart(cli.simulator.homelab().world(), "node3");
                }
            };
            SecondReleaseScenarios.backup(cli);

            assertReleasedOutput("v2/json/backup", cli);
        }
    }

    @Test
    void usesPlatformWithOutputAndManifestsOfThirdRelease() throws Exception {
        try (SimulatedCli cli = new SimulatedCli(directory, ThirdReleaseScenarios.K3S_SETTINGS_PLAN)) {
            ThirdReleaseScenarios.pinReleasedVersions(cli);
            ThirdReleaseScenarios.platform(cli);

            assertReleasedOutput("v3/json/platform", cli);
            try (GitRemote repository = cli.repository()) {
                ThirdReleaseScenarios.assertSameManifests(repository.files("main"));
            }
        }
    }

    /** SealedSecrets are compared by path only, because their ciphertext is random. */
    private static void assertReleasedManifests(Map<String, String> current) throws IOException {
        YAMLMapper yaml = new YAMLMapper();
        for (var file : ReleasedFixtures.tree("repository").entrySet()) {
            String path = file.getKey();
            String content = current.get(path);
            assertNotNull(content, path);
            if (path.endsWith(".yaml") && !path.contains("/sealedsecret-")) {
                assertTrue(
                        ReleasedJsonComparison.matches(
                                yaml.readTree(withIntendedChanges(path, file.getValue())), yaml.readTree(content)),
                        path + " differs:\n" + content);
            }
        }
    }

    /** Returns a released manifest with the changes that a new cluster gets on purpose. */
    private static String withIntendedChanges(String path, String released) {
        String tls = "        - \"--entrypoints.websecure.http.tls=true\"\n";
        String chain = "    - name: \"private\"\n";
        String updated = released.replace("frameDeny: true", "customFrameOptionsValue: SAMEORIGIN")
                .replaceAll("(?m)^ *priority: 1[01]\n", "")
                .replace(tls, tls + "        - --entrypoints.websecure.transport.respondingtimeouts.readtimeout=12h\n");
        return path.endsWith("ingressroute-traefik-dashboard.yaml")
                ? updated.replace(chain, chain + "    - name: dashboard-login\n")
                : updated;
    }

    private static void assertReleasedOutput(String scenario, SimulatedCli cli) throws IOException {
        assertEquals(
                ReleasedFixtures.tree(scenario).keySet(),
                cli.recorded().keySet().stream().map(name -> name + ".jsonl").collect(Collectors.toSet()));
        List<String> differences = new ArrayList<>();
        for (var output : cli.recorded().entrySet()) {
            String fixture = scenario + "/" + output.getKey() + ".jsonl";
            ReleasedJsonComparison.findMissing(ReleasedFixtures.lines(fixture), output.getValue())
                    .forEach(line -> differences.add(fixture + line));
        }
        assertTrue(differences.isEmpty(), () -> String.join("\n", differences));
    }
}
