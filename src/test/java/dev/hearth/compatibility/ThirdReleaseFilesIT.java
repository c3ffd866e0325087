// SPDX-License-Identifier: Apache-2.0
package dev.hearth.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.Exhaustive;
import dev.hearth.adapter.recoverykit.AgeRecoveryKits;
import dev.hearth.adapter.recoverykit.AgeSnapshotFiles;
import dev.hearth.adapter.storage.AppFolders;
import dev.hearth.adapter.storage.EventJson;
import dev.hearth.adapter.storage.FileJournal;
import dev.hearth.adapter.storage.YamlPlanFiles;
import dev.hearth.bootstrap.RealAdapters;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.SnapshotDownload;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.GitRemote;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Opens and uses the files under {@code v3/}, which the third release wrote or accepted. */
@Timeout(180)
class ThirdReleaseFilesIT {
    private static final Secret PASSPHRASE = Secret.of(ReleasedFixtures.KIT_PASSPHRASE);
    private static final Path DIAGNOSTICS = ReleasedFixtures.path("v3/diagnostics.zip");

    @TempDir
    Path directory;

    @Test
    void opensClusterFolder() throws Exception {
        ReleasedFixtures.copy("v3/data", directory.resolve(".local/share/hearth"));
        try (RealAdapters hearth = new RealAdapters(AppFolders.of("Linux", Map.of(), directory), Map.of(), directory)) {
            ClusterDraft stored = hearth.clusters().load("home");

            assertEquals(List.of(), hearth.clusters().loadProblems());
            assertEquals(releasedPlan(), stored);
            assertEquals("172.20.0.0/16", stored.text("k3s.cluster-cidr"));
            assertEquals(
                    Optional.of("hearth-20261122-100518-node1-1795341922"),
                    hearth.useCases()
                            .downloadSnapshot()
                            .findLast(ClusterDraftValidator.validate(stored).spec())
                            .map(SnapshotDownload::name));
        }
    }

    @Test
    void readsJournalWithoutLoss() throws Exception {
        assertReadsWithoutLoss(ReleasedFixtures.path("v3/data/clusters/home/journal.jsonl"));
    }

    @Test
    void opensPlanAndJournalOfDiagnosticsArchive() throws Exception {
        try (FileSystem archive = FileSystems.newFileSystem(DIAGNOSTICS)) {
            assertEquals(releasedPlan(), parsePlan(Files.readString(archive.getPath("plan.yaml"))));
            assertReadsWithoutLoss(Files.copy(archive.getPath("journal.jsonl"), directory.resolve("journal.jsonl")));
        }
    }

    @Test
    void opensDownloadedSnapshot() throws Exception {
        Path released = ReleasedFixtures.path("v3/home-etcd-snapshot.age");
        AgeSnapshotFiles store = new AgeSnapshotFiles(directory);

        assertEquals(
                releasedPlan(),
                parsePlan(store.readFiles(released, PASSPHRASE).get("plan.yaml").revealText()));
        try (InputStream snapshot = store.openSnapshot(released, PASSPHRASE)) {
            assertTrue(snapshot.readAllBytes().length > 0);
        }
    }

    @Test
    @Exhaustive
    void rebuildsFromKitAndRepositoryWithoutChangingManifestsAndSavesSameDiagnostics() throws Exception {
        Map<String, Secret> kit = new AgeRecoveryKits(directory)
                .readFiles(ReleasedFixtures.path("v3/hearth-home.kit.age"), PASSPHRASE)
                .orElseThrow();
        try (SimulatedCli cli = new SimulatedCli(directory, ThirdReleaseScenarios.K3S_SETTINGS_PLAN);
                GitRemote repository = cli.repository()) {
            ThirdReleaseScenarios.pinReleasedVersions(cli);
            repository.commit(
                    "main", ReleasedFixtures.tree("v3/repository"), List.of(), "Import the released repository");
            cli.simulator.recoveryKits().write(Path.of("~/previous.kit.age"), PASSPHRASE, kit);
            Files.writeString(cli.planFile(), "recovery: {restore: ~/previous.kit.age}\n", StandardOpenOption.APPEND);

            cli.capture("apply", 0, "apply $PLAN --accept-new-host-keys");
            cli.capture("plan", 0, "plan $PLAN");
            cli.run(0, "diagnostics $PLAN --secrets $DIR/secrets.yaml --to $DIR/diagnostics.zip");

            ThirdReleaseScenarios.assertSameManifests(repository.files("main"));
            List<String> saved = entriesOf(directory.resolve("diagnostics.zip"));
            assertTrue(saved.containsAll(entriesOf(DIAGNOSTICS)), saved::toString);
        }
    }

    private static void assertReadsWithoutLoss(Path journal) throws Exception {
        EventJson json = new EventJson();
        List<String> lines = Files.readAllLines(journal);

        assertFalse(lines.isEmpty());
        assertEquals(
                lines.stream().map(ReleasedJsonComparison::parse).toList(),
                FileJournal.readContents(journal).entries().stream()
                        .map(entry -> ReleasedJsonComparison.parse(json.toLine(entry)))
                        .toList());
    }

    private static List<String> entriesOf(Path archive) throws Exception {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }

    private static ClusterDraft releasedPlan() throws Exception {
        return parsePlan(Files.readString(ReleasedFixtures.path(ThirdReleaseScenarios.K3S_SETTINGS_PLAN)));
    }

    private static ClusterDraft parsePlan(String yaml) throws Exception {
        var read = new YamlPlanFiles().parse(yaml, "plan.yaml");
        assertEquals(List.of(), read.problems());
        return read.draft();
    }
}
