// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Passwords;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.run.Event;
import dev.hearth.manifest.SealedSecrets;
import dev.hearth.sealing.TestKeys;
import dev.hearth.ui.Workbench;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whether a kit would bring the cluster back, asked of the practice homelab. */
@Timeout(180)
class KitCheckTest extends TypedCommands {
    @Test
    void aKitIsComparedWithTheClusterThatItIsFor() throws Exception {
        build(3, "platform");
        Path kit = Path.of(bench.check(bench.planFiles().read(Path.of(plan)).draft())
                .spec()
                .platform()
                .recovery()
                .file());
        Secret passphrase = bench.secrets().find(SecretRef.recoveryPassphrase()).orElseThrow();
        assertEquals(ExitCodes.OK, run("kit", "check", kit.toString(), plan), this::all);
        assertTrue(out.toString().contains("1/1 sealing keys open a test value"), this::all);

        assertEquals(ExitCodes.OK, run("kit", "check", kit.toString(), plan, "--json"), this::all);
        assertTrue(out.toString().contains("\"mode\":\"dry-run\""), "it goes on beside a run");

        Map<String, Secret> files = bench.kits().read(kit, passphrase).orElseThrow();
        Map<String, Secret> older = new TreeMap<>(files);
        older.remove("sealing-keys.yaml");
        bench.kits().write(folder.resolve("older.age"), passphrase, older);
        assertEquals(
                ExitCodes.CHANGES,
                run("kit", "check", folder.resolve("older.age").toString(), plan),
                this::all);
        assertTrue(err.toString().contains("sealing keys 0/1"), err::toString);

        Path draft =
                Files.copy(Path.of(plan), bench.clusters().folder("practice").resolve("draft.yaml"));
        String now = Files.readString(draft);
        Map<String, Integer> plans = Map.of(
                now + "accepted: [node1/res.mem]\n",
                ExitCodes.OK,
                now.replace("192.168.5.13", "192.168.5.14"),
                ExitCodes.CHANGES,
                "[",
                ExitCodes.CHANGES);
        for (Map.Entry<String, Integer> each : plans.entrySet()) {
            older.putAll(files);
            older.put("plan.yaml", Secret.of(each.getKey()));
            bench.kits().write(folder.resolve("older.age"), passphrase, older);
            assertEquals(
                    each.getValue(),
                    run("kit", "check", folder.resolve("older.age").toString(), plan),
                    this::all);
            assertEquals(
                    each.getValue() == ExitCodes.CHANGES,
                    err.toString().contains("has older: plan.yaml"),
                    err::toString);
        }
        Files.delete(draft);

        Map<String, Secret> others = new TreeMap<>(files);
        others.put("server-token", Secret.of("K10" + "ab".repeat(32) + "::server:x"));
        bench.kits().write(folder.resolve("others.age"), passphrase, others);
        assertEquals(
                ExitCodes.FAILED,
                run("kit", "check", folder.resolve("others.age").toString(), plan),
                this::all);
        assertTrue(err.toString().contains("belongs to another cluster"), err::toString);

        bench.kits().write(folder.resolve("locked.age"), Secret.of("another"), files);
        assertEquals(
                ExitCodes.FAILED,
                run("kit", "check", folder.resolve("locked.age").toString(), plan),
                this::all);
        assertTrue(err.toString().contains("passphrase does not open"), err::toString);
        assertEquals(
                ExitCodes.FAILED, run("kit", "check", folder.resolve("none.age").toString(), plan), this::all);

        bench.secrets().put(SecretRef.checkPassphrase(), Secret.of("another"));
        ClusterSpec spec = Objects.requireNonNull(
                bench.check(bench.planFiles().read(Path.of(plan)).draft()).spec());
        Workbench.Prepared check =
                bench.operations().checkKit(spec, folder.resolve("locked.age"), SecretRef.checkPassphrase());
        assertEquals(
                Event.Outcome.READY,
                bench.start(check, check.errand().mode(), entry -> {}, line -> {})
                        .await(),
                "the window hands over what was typed for this check alone");

        bench.homelab().power("node3", false);
        assertEquals(ExitCodes.OK, run("kit", "check", kit.toString(), plan), this::all);
        bench.secrets().put(SecretRef.recoveryPassphrase(), Secret.of(""));
        assertEquals(ExitCodes.FINDINGS, run("kit", "check", kit.toString(), plan), this::all);
        bench.secrets().put(SecretRef.recoveryPassphrase(), passphrase);
        for (String server : List.of("node1", "node2")) {
            bench.homelab().power(server, false);
        }
        assertEquals(ExitCodes.FINDINGS, run("kit", "check", kit.toString(), plan), this::all);
    }

    @Test
    void aNewSealingKeyComesWithANewKitAndAnOldCopyIsStaleThen() throws Exception {
        build(3, "platform");
        Path kit = Path.of(bench.check(bench.planFiles().read(Path.of(plan)).draft())
                .spec()
                .platform()
                .recovery()
                .file());
        Secret passphrase = bench.secrets().find(SecretRef.recoveryPassphrase()).orElseThrow();
        bench.kits()
                .write(
                        folder.resolve("copy.age"),
                        passphrase,
                        bench.kits().read(kit, passphrase).orElseThrow());
        assertEquals(ExitCodes.CHANGES, run("repair", plan, "--new-sealing-key", "--dry-run"), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan, "--new-sealing-key"), this::all);
        assertTrue(
                out.toString().contains("Repaired: cluster/sealing-key (another key is asked for)")
                        && out.toString().contains("Replace your copies of the kit"),
                this::all);
        assertEquals(ExitCodes.OK, run("kit", "check", kit.toString(), plan), this::all);
        assertTrue(out.toString().contains("2/2 sealing keys open a test value"), this::all);
        assertEquals(
                ExitCodes.CHANGES,
                run("kit", "check", folder.resolve("copy.age").toString(), plan),
                this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(out.toString().contains("Nothing had drifted."), this::all);
    }

    /** The kit is written with the new plan once the nodes have joined: what would fail then is refused before. */
    @Test
    void aPlanThatChangesNeedsTheKitBeforeAnythingElse() throws Exception {
        build(2, "platform");
        String before = Files.readString(Path.of(plan));
        ClusterDraft three =
                bench.firstDraft().withNodes(bench.firstDraft().nodes().subList(0, 3));
        bench.secrets().put(SecretRef.recoveryPassphrase(), Secret.of(""));
        assertEquals(
                ExitCodes.FINDINGS,
                run("add-node", plan, "--name", "node3", "--host", "192.168.5.13", "--accept-new-host-keys"),
                this::all);
        assertTrue(err.toString().contains("The passphrase of the recovery kit is missing"), this::all);
        assertEquals(before, Files.readString(Path.of(plan)));
        bench.secrets().put(SecretRef.recoveryPassphrase(), Secret.of("another"));
        bench.planFiles().write(three, Path.of(plan));
        assertEquals(ExitCodes.FINDINGS, run("apply", plan), this::all);
        assertTrue(err.toString().contains("The passphrase does not open the recovery kit"), this::all);
        assertEquals(List.of("node1", "node2"), members());
    }

    /** The plan's other steps would have changed every node by the time that the kit is opened. */
    @Test
    void aKitThatCannotBeWrittenAnewStopsEveryChange() throws Exception {
        build(2, "platform");
        ClusterDraft built = bench.planFiles().read(Path.of(plan)).draft();
        Path kit = Path.of(bench.check(built).spec().platform().recovery().file());
        Secret passphrase = bench.secrets().find(SecretRef.recoveryPassphrase()).orElseThrow();
        bench.keychain().keep("practice", Passwords.toKeep(Map.of(), built));
        bench.secrets().put(SecretRef.recoveryPassphrase(), Secret.of("another"));
        assertEquals(ExitCodes.FINDINGS, run("apply", plan), "nothing is to be done, and it would be kept");
        assertEquals(Optional.empty(), keptPassphrase());

        bench.planFiles()
                .write(
                        built.withAdvanced(built.advanced()
                                .withRegistries(
                                        new TreeMap<>(Map.of("docker.io", List.of("https://mirror.example.com"))))),
                        Path.of(plan));
        for (String command : List.of("apply", "repair")) {
            assertEquals(ExitCodes.FINDINGS, run(command, plan), this::all);
            assertTrue(err.toString().contains("The passphrase does not open the recovery kit"), this::all);
        }
        bench.secrets().put(SecretRef.recoveryPassphrase(), passphrase);
        Map<String, Secret> files = bench.kits().read(kit, passphrase).orElseThrow();
        Map<String, Secret> others = new TreeMap<>(files);
        others.put("server-token", Secret.of("K10" + "ab".repeat(32) + "::server:x"));
        others.put(
                "sealing-keys.yaml",
                Secret.of(SealedSecrets.key(TestKeys.newer()).yaml()));
        bench.kits().write(kit, passphrase, others);
        assertEquals(ExitCodes.FINDINGS, run("apply", plan), this::all);
        assertTrue(err.toString().contains("belongs to another cluster"), this::all);
        assertEquals(built, bench.clusters().load("practice"));

        bench.kits().write(kit, passphrase, files);
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertEquals(Optional.of(passphrase), keptPassphrase());
    }

    private Optional<Secret> keptPassphrase() throws Exception {
        return Optional.ofNullable(
                bench.keychain().read("practice").orElseThrow().get(SecretRef.recoveryPassphrase()));
    }

    @Test
    void aPlanWithoutAKitGetsNoSealingKey() throws Exception {
        build(1, "control-plane");
        assertEquals(ExitCodes.FINDINGS, run("repair", plan, "--new-sealing-key"), this::all);
        assertTrue(err.toString().contains("This plan has no sealing keys"), this::all);
    }
}
