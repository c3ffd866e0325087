// SPDX-License-Identifier: Apache-2.0
package dev.hearth.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hearth.adapter.recoverykit.AgeRecoveryKits;
import dev.hearth.adapter.recoverykit.AgeSnapshotFiles;
import dev.hearth.adapter.storage.AppFolders;
import dev.hearth.adapter.storage.EventJson;
import dev.hearth.adapter.storage.FileJournal;
import dev.hearth.adapter.storage.YamlPlanFiles;
import dev.hearth.application.RestoreSnapshotFile;
import dev.hearth.bootstrap.RealAdapters;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.cluster.SnapshotDownload;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.state.UnfinishedRuns;
import dev.hearth.node.K3sPaths;
import dev.hearth.port.GitRemote;
import dev.hearth.port.PlanFileStore;
import dev.hearth.simulator.model.SimulatedNode;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens and uses the files under {@code v2/}, which the second release wrote or accepted. */
@Timeout(180)
class SecondReleaseFilesIT {
    private static final Secret PASSPHRASE = Secret.of(ReleasedFixtures.KIT_PASSPHRASE);

    @TempDir
    Path directory;

    @Test
    void readsPlanWithAcmeDnsAnchorsAndRoleAliases() throws Exception {
        ClusterDraft plan = readPlan("acme-dns");

        Map.of(
                        "certificates.acme-dns.server", "https://auth.example.com",
                        "certificates.acme-dns.username", "11111111-2222-3333-4444-555555555555",
                        "certificates.challenge-cname", "office.auth.example.com",
                        "certificates.dns-over-https", "true",
                        "argo-cd.high-availability", "yes",
                        "ssh.sudo", "none",
                        "nodes[2].ssh.user", "admin",
                        "nodes[2].ssh.login", "agent")
                .forEach((key, value) -> assertEquals(value, plan.text(key), key));
        assertEquals(new PreflightDecisions(Set.of("alpha/res.fsync"), Set.of("beta/time.sync")), plan.decisions());
        assertEquals(
                List.of(NodeRole.SERVER, NodeRole.SERVER, NodeRole.AGENT),
                validate(plan).nodes().stream().map(NodeSpec::role).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"cloudflare", "digitalocean"})
    void readsPlanWithTokenProvider(String provider) throws Exception {
        ClusterDraft plan = readPlan(provider);

        assertEquals(provider, plan.text("certificates.provider"));
        assertNotNull(validate(plan).platform());
    }

    @Test
    void opensDraftsAndClusterFolder() throws Exception {
        Path cluster = ReleasedFixtures.copy("v2/data", directory.resolve(".local/share/hearth"))
                .resolve("clusters/home");
        try (RealAdapters hearth = new RealAdapters(AppFolders.of("Linux", Map.of(), directory), Map.of(), directory)) {
            assertEquals(2, hearth.clusters().list().size());
            assertEquals(List.of(), hearth.clusters().loadProblems());
            assertEquals(readPlan("acme-dns"), hearth.clusters().load("office"));
            assertEquals(readPlan("private-ca"), hearth.clusters().load("home"));
            assertEquals(
                    Optional.of(new SnapshotDownload(
                            "hearth-20261122-100517-node1-1795341921",
                            Instant.parse("2026-11-22T10:05:23.852750Z"),
                            "/backups/home.age")),
                    hearth.useCases().downloadSnapshot().findLast(validate(readPlan("private-ca"))));
            assertEquals(
                    Optional.of(Secret.of(Files.readString(cluster.resolve("traefik-dashboard-password")))),
                    hearth.useCases().accessCluster().dashboardPassword("home"));
        }
    }

    @Test
    void readsUnfinishedJournalWithoutLoss() throws Exception {
        String fixture = "v2/data/clusters/home/journal.jsonl";
        FileJournal.JournalContents journal = FileJournal.readContents(ReleasedFixtures.path(fixture));

        EventJson json = new EventJson();
        List<JsonNode> rewritten = journal.entries().stream()
                .map(entry -> ReleasedJsonComparison.parse(json.toLine(entry)))
                .toList();
        assertEquals(
                ReleasedFixtures.lines(fixture).stream()
                        .map(ReleasedJsonComparison::parse)
                        .toList(),
                rewritten);
        assertEquals(
                Optional.of(Instant.parse("2026-11-22T10:05:46.110750Z")), UnfinishedRuns.findStart(journal.entries()));
    }

    @Test
    void rebuildsFromKitAndRepositoryAndKeepsCaExampleAppAndUserEdits() throws Exception {
        Map<String, Secret> kit = new AgeRecoveryKits(directory)
                .readFiles(ReleasedFixtures.path("v2/hearth-home.kit.age"), PASSPHRASE)
                .orElseThrow();
        Map<String, String> released = ReleasedFixtures.tree("v2/repository");
        try (SimulatedCli cli = new SimulatedCli(directory, SecondReleaseScenarios.PRIVATE_CA_PLAN);
                GitRemote repository = cli.repository()) {
            repository.commit("main", released, List.of(), "Import the released repository");
            String edited = "apps/traefik/deployment-traefik-traefik.yaml";
            repository.commit(
                    "main",
                    Map.of(edited, released.get(edited).replace("    spec:\n", "    spec:\n      hostname: edited\n")),
                    List.of(),
                    "Edit Traefik");
            cli.simulator.recoveryKits().write(Path.of("~/previous.kit.age"), PASSPHRASE, kit);
            Files.writeString(cli.planFile(), "recovery: {restore: ~/previous.kit.age}\n", StandardOpenOption.APPEND);

            cli.capture("apply", 0, "apply $PLAN --accept-new-host-keys");

            Map<String, String> after = repository.files("main");
            released.forEach((path, content) -> {
                assertNotNull(after.get(path), path);
                if (path.contains("hearth-example")) {
                    assertEquals(content, after.get(path), path);
                }
            });
            assertTrue(after.get(edited).contains("hostname: edited"), after.get(edited));
            assertTrue(after.get(edited).contains("Prune=false"), "the new defaults are merged into the edited file");
            assertFalse(after.get("apps/cert-manager/certificate-cert-manager-hearth-ca.yaml")
                    .contains("nameConstraints"));
            Map<String, Secret> newKit = cli.simulator
                    .recoveryKits()
                    .readFiles(Path.of("~/hearth-home.kit.age"), PASSPHRASE)
                    .orElseThrow();
            assertEquals(kit.keySet(), newKit.keySet());
            for (String file : List.of("sealing-keys.yaml", "issuers.yaml")) {
                assertEquals(kit.get(file).revealText(), newKit.get(file).revealText(), file);
            }
            cli.capture("plan", 0, "plan $PLAN");
        }
    }

    @Test
    void restoresDownloadedSnapshotWithItsPlanAndWithoutEncryptingSecrets() throws Exception {
        Path released = ReleasedFixtures.path("v2/home-etcd-snapshot.age");
        AgeSnapshotFiles store = new AgeSnapshotFiles(directory);
        Map<String, Secret> files = store.readFiles(released, PASSPHRASE);
        try (SimulatedCli cli = new SimulatedCli(directory, ReleasedCliScenarios.CONTROL_PLANE_PLAN);
                InputStream snapshot = store.openSnapshot(released, PASSPHRASE)) {
            // A simulated snapshot only refers to state in the simulator's memory, so that state is created again.
            cli.capture("build", 0, "apply $PLAN --accept-new-host-keys");
            cli.simulator.homelab().world().cluster().setSecretsEncrypted(false);
            cli.capture("take", 0, "snapshot take $PLAN");
            SecondReleaseScenarios.reinstallNodes(cli);
            Files.delete(cli.planFile());
            cli.simulator
                    .snapshotFiles()
                    .write(Path.of(SecondReleaseScenarios.SNAPSHOT_FILE), PASSPHRASE, files, snapshot::transferTo);

            assertEquals(
                    new RestoreSnapshotFile.Preview(Optional.empty(), List.of("health.restore.timing-unknown")),
                    cli.simulator
                            .useCases()
                            .restoreSnapshotFile()
                            .preview(
                                    ClusterDraftValidator.validate(cli.simulator
                                                    .planFiles()
                                                    .parse(
                                                            files.get("plan.yaml")
                                                                    .revealText(),
                                                            "plan.yaml")
                                                    .draft())
                                            .spec(),
                                    Path.of(SecondReleaseScenarios.SNAPSHOT_FILE),
                                    SecretRef.recoveryPassphrase()));
            cli.capture(
                    "restore",
                    0,
                    "snapshot restore $PLAN --confirm home --from " + SecondReleaseScenarios.SNAPSHOT_FILE);

            for (SimulatedNode server : cli.simulator.homelab().world().nodes().subList(0, 3)) {
                String config = server.file(K3sPaths.CONFIG).orElseThrow().text();
                assertFalse(config.contains("secrets-encryption"), server.name());
            }
            SimulatedNode first = cli.simulator.homelab().world().nodes().getFirst();
            assertTrue(first.file(K3sPaths.CONFIG)
                    .orElseThrow()
                    .text()
                    .contains(files.get("agent-token").revealText()));
            cli.capture("plan", 0, "plan $PLAN");
        }
    }

    private static ClusterDraft readPlan(String name) throws Exception {
        PlanFileStore.ReadResult read =
                new YamlPlanFiles().read(ReleasedFixtures.path("v2/plans/" + name + ".hearth.yaml"));
        assertEquals(List.of(), read.problems());
        return read.draft();
    }

    private static ClusterSpec validate(ClusterDraft plan) {
        var checked = ClusterDraftValidator.validate(plan);
        assertNotNull(checked.spec(), () -> checked.problems().toString());
        return checked.spec();
    }
}
