// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.RunState;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Status;
import dev.hearth.ui.draft.Autosave;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.page.nodes.preflight.PreflightViewModel;
import dev.hearth.ui.page.nodes.ssh.NodeConnectionStatus;
import dev.hearth.ui.page.nodes.ssh.SshKeyFileCheck;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.UiSamples;
import dev.hearth.ui.window.ViewModelFactory;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodesViewModelIT {
    private static final String ADDRESS = "192.168.1.12";

    private final InstrumentedAdapters adapters = new InstrumentedAdapters();
    private final DraftModel draft = new DraftModel(ClusterDraftValidator::validate, ClusterDraft.empty());
    private final NodesViewModel nodes = new ViewModelFactory(adapters)
            .nodes(new PageContext(
                    draft, Texts.forLocale(Locale.ENGLISH), Runnable::run, Runnable::run, () -> UiSamples.NOW));

    @BeforeEach
    void open() {
        adapters.hosts.trust("192.168.1.11", ADDRESS, "192.168.1.13");
        draft.set(UiSamples.draft().withSsh(new Ssh("admin", "", "", "", "password", "")));
        nodes.onEnter();
        nodes.select(1);
    }

    @Test
    void nodeUsesDefaultsUntilOverridden() {
        assertFalse(nodes.overridingProperty().getValue());
        nodes.setOverriding(true);
        nodes.field("nodes.ssh.user").textProperty().set("pi");
        nodes.field("nodes.ssh.jump").textProperty().set("gate@10.0.0.1:2222");
        nodes.field("nodes.ssh.login").textProperty().set("password");
        assertEquals(
                new Ssh("pi", "", "password", "", "", "gate@10.0.0.1:2222"),
                draft.get().nodes().get(1).ssh());
        assertEquals(
                "gate@10.0.0.1:2222",
                draft.spec().orElseThrow().nodes().get(1).access().jump().destination());
        assertEquals("admin", draft.spec().orElseThrow().nodes().get(0).access().user());
    }

    @Test
    void undoRestoresNodePasswords() {
        nodes.setOverriding(true);
        nodes.field("nodes.ssh.user").textProperty().set("pi");
        nodes.field("nodes.ssh.sudo-password").textProperty().set("raspberry");
        nodes.field("nodes.ssh.user").markTouched();
        ClusterDraft original = draft.get();
        nodes.select(0);
        nodes.remove();
        nodes.remove();
        assertEquals(1, draft.get().nodes().size());
        assertEquals("", nodes.field("nodes.ssh.sudo-password").textProperty().get());
        nodes.history().undo();
        nodes.history().undo();
        assertEquals(original, draft.get());
        nodes.select(1);
        assertTrue(nodes.overridingProperty().getValue());
        assertEquals(
                "raspberry",
                nodes.field("nodes.ssh.sudo-password").textProperty().get());
        nodes.setOverriding(false);
        assertEquals("", nodes.field("nodes.ssh.sudo-password").textProperty().get());
        nodes.history().undo();
        assertTrue(nodes.overridingProperty().getValue());
        assertEquals(
                "raspberry",
                nodes.field("nodes.ssh.sudo-password").textProperty().get());
        nodes.select(0);
        assertFalse(nodes.overridingProperty().getValue());
    }

    @Test
    void undoDoesNotRestoreNodeRemovedFromCluster() throws Exception {
        Autosave autosave = new Autosave(adapters.store, draft, Runnable::run, (wait, task) -> () -> {}, problem -> {});
        autosave.open(draft.get(), Optional.of(draft.get()));
        adapters.store.save(draft.get());
        nodes.select(2);
        nodes.setOverriding(true);
        nodes.field("nodes.ssh.sudo-password").textProperty().set("raspberry");
        nodes.select(1);
        adapters.store.save(draft.get().withoutNode("node1"));
        assertTrue(draft.syncWithStore());
        ClusterDraft reloaded = draft.get();
        nodes.history().undo();
        assertEquals(reloaded, draft.get());
        assertEquals("node3", nodes.field("nodes.name").textProperty().get());
        assertEquals(
                "raspberry",
                nodes.field("nodes.ssh.sudo-password").textProperty().get(),
                "the password stays with its node");
    }

    @Test
    void advancesAfterSuccessfulChecksIfNextWasPressedMeanwhile() {
        List<String> navigations = new ArrayList<>();
        nodes.onReady(() -> navigations.add("next"));
        adapters.preflight = spec -> {
            assertFalse(nodes.onPrimaryAction());
            assertFalse(nodes.onPrimaryAction());
            return UiSamples.passingReport();
        };
        nodes.runPreflight(() -> {});
        assertEquals(List.of("next"), navigations);
        draft.edit(current -> current.withName("other"));
        adapters.preflight = spec -> {
            assertFalse(nodes.onPrimaryAction());
            return UiSamples.reportWithFindings();
        };
        nodes.runPreflight(() -> {});
        assertEquals(List.of("next"), navigations);
        nodes.runPreflight(() -> {});
        assertFalse(nodes.onPrimaryAction());
        assertEquals(List.of("next"), navigations);
    }

    @Test
    void testsConnectionWithIncompleteDraft() {
        draft.set(ClusterDraft.empty()
                .withSsh(new Ssh("admin", "", "", "", "none", ""))
                .withNodes(List.of(UiSamples.node("node1", "192.168.1.11")))
                .withPlatform(ClusterDraft.Platform.empty().withScope("castle")));
        nodes.select(0);
        nodes.testConnection();
        assertEquals(
                NodeConnectionStatus.State.CONNECTED,
                nodes.connections().statusOf(draft.get().nodes().getFirst()).state());
    }

    @Test
    void keepsOverridesWhileDefaultsApply() {
        nodes.setOverriding(true);
        nodes.field("nodes.ssh.user").textProperty().set("pi");
        nodes.field("nodes.ssh.sudo-password").textProperty().set("canary-own");
        nodes.setOverriding(false);
        assertEquals(Ssh.empty(), draft.get().nodes().get(1).ssh());
        nodes.testConnection();
        assertFalse(adapters.secrets.snapshot().containsValue(Secret.of("canary-own")));
        nodes.setOverriding(true);
        assertEquals("pi", draft.get().nodes().get(1).ssh().user());
        assertEquals(
                "canary-own",
                nodes.field("nodes.ssh.sudo-password").textProperty().get());
        nodes.select(0);
        assertFalse(nodes.overridingProperty().getValue());
        assertEquals("", nodes.field("nodes.ssh.sudo-password").textProperty().get());
    }

    @Test
    void nodeSecretsOverrideDefaultsAndStayOutOfDraft() {
        nodes.field("ssh.sudo-password").textProperty().set("canary-all");
        nodes.setOverriding(true);
        nodes.field("nodes.ssh.sudo-password").textProperty().set("canary-two");
        nodes.onLeave();
        assertEquals(Secret.of("canary-all"), adapters.secrets.snapshot().get(SecretRef.sudoPassword("node1")));
        assertEquals(Secret.of("canary-two"), adapters.secrets.snapshot().get(SecretRef.sudoPassword("node2")));
        assertFalse(draft.get().toString().contains("canary"));
        nodes.select(0);
        nodes.remove();
        nodes.onLeave();
        assertEquals(Optional.empty(), adapters.secrets.find(SecretRef.sudoPassword("node1")));
        assertEquals(Secret.of("canary-two"), adapters.secrets.snapshot().get(SecretRef.sudoPassword("node2")));
        nodes.field("ssh.sudo-password").textProperty().set("");
        nodes.onLeave();
        assertEquals(Optional.empty(), adapters.secrets.find(SecretRef.sudoPassword("node3")));
    }

    @Test
    void discardsSecretsWhenAnotherClusterIsOpened() {
        nodes.field("ssh.sudo-password").textProperty().set("canary-all");
        nodes.testConnection();
        nodes.reset();
        draft.set(UiSamples.draft().withName("other"));
        nodes.onEnter();
        nodes.testConnection();
        assertEquals(Map.of(), adapters.secrets.snapshot());
        assertEquals("", nodes.field("ssh.sudo-password").textProperty().get());
    }

    /** Each case pairs an SSH failure with the field in which the user would look for the mistake. */
    @ParameterizedTest
    @CsvSource({
        "SSH_NAME_UNKNOWN, nodes.host",
        "SSH_UNREACHABLE, nodes.host",
        "SSH_HOST_KEY_CHANGED, nodes.host",
        "SSH_REFUSED, ssh.port",
        "SSH_NOT_SSH, ssh.port",
        "SSH_AUTH_FAILED, ssh.user",
        "SSH_AUTH_FAILED, ssh.key",
        "SSH_KEY_UNREADABLE, ssh.key",
        "SSH_PASSPHRASE_MISSING, ssh.passphrase",
        "SSH_PASSPHRASE_WRONG, ssh.passphrase",
        "SSH_PASSWORD_MISSING, ssh.password",
        "SSH_AGENT_EMPTY, ssh.login",
        "SUDO_PASSWORD_WRONG, ssh.sudo-password",
        "SUDO_PASSWORD_MISSING, ssh.sudo-password",
        "SUDO_NOT_ALLOWED, ssh.user",
        "SSH_JUMP_REFUSED, ssh.jump",
    })
    void reportsSshFailureAtRelevantField(ProblemCode code, String key) {
        adapters.hosts.problems.put(
                ADDRESS, Problem.blocking(code, Map.of("host", ADDRESS, "port", "22", "path", "/k", "user", "admin")));
        ClusterDraft before = draft.get();
        nodes.testConnection();
        FieldModel field = nodes.field(key);
        assertEquals(Optional.of(code), field.problemProperty().get().map(Problem::code));
        assertEquals(before, draft.get());
        assertTrue(draft.spec().isPresent());
        field.textProperty().set(field.textProperty().get() + "x");
        assertEquals(Optional.empty(), field.problemProperty().get().filter(problem -> problem.code() == code));
    }

    @Test
    void reportsSshFailureAtOverrideField() {
        adapters.hosts.problems.put(ADDRESS, Problem.blocking(ProblemCode.SSH_AUTH_FAILED, Map.of("host", ADDRESS)));
        nodes.setOverriding(true);
        nodes.field("nodes.ssh.login").textProperty().set("password");
        nodes.field("nodes.ssh.password").textProperty().set("wrong");
        nodes.testConnection();
        assertEquals(
                Optional.of(ProblemCode.SSH_AUTH_FAILED),
                nodes.field("nodes.ssh.password").problemProperty().get().map(Problem::code));
        assertEquals(
                Optional.of(ProblemCode.SSH_AUTH_FAILED),
                nodes.field("ssh.user").problemProperty().get().map(Problem::code));
        assertEquals(Optional.empty(), nodes.field("ssh.key").problemProperty().get());
    }

    @Test
    void connectsAfterChangedHostKeyIsConfirmed() {
        adapters.hosts.changeKey(ADDRESS);
        nodes.testConnection();
        nodes.hostKeyCheck().promptProperty().get().orElseThrow().answer().accept(false);
        assertEquals(
                Optional.of(ProblemCode.SSH_HOST_KEY_CHANGED),
                nodes.field("nodes.host").problemProperty().get().map(Problem::code));
        nodes.testConnection();
        nodes.hostKeyCheck().promptProperty().get().orElseThrow().answer().accept(true);
        assertEquals(
                NodeConnectionStatus.State.CONNECTED,
                nodes.connections().statusOf(draft.get().nodes().get(1)).state());
        assertEquals(
                Optional.empty(), nodes.field("nodes.host").problemProperty().get());
    }

    @Test
    void confirmsJumpHostKeyFirst() {
        nodes.field("ssh.jump").textProperty().set("gate@10.0.0.1");
        nodes.testConnection();
        var question = nodes.hostKeyCheck().promptProperty().get().orElseThrow();
        assertEquals(
                List.of("10.0.0.1"),
                question.keys().stream().map(key -> key.access().host()).toList());
        question.answer().accept(true);
        assertTrue(adapters.hosts.pinned().contains("10.0.0.1"));
        assertEquals(
                NodeConnectionStatus.State.CONNECTED,
                nodes.connections().statusOf(draft.get().nodes().get(1)).state());
        adapters.hosts.problems.put(
                ADDRESS, Problem.blocking(ProblemCode.SSH_UNREACHABLE, Map.of("host", "10.0.0.1", "port", "22")));
        nodes.testConnection();
        assertEquals(
                Optional.of(ProblemCode.SSH_UNREACHABLE),
                nodes.field("ssh.jump").problemProperty().get().map(Problem::code));
        assertEquals(
                Optional.empty(), nodes.field("nodes.host").problemProperty().get());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"missing", "denied", "folder", "empty", "public", "certificate", "token", "lock", "dsa", "format"
            })
    void checksKeyFileWhenFieldIsLeft(String defect) {
        adapters.hosts.problems.put(
                "/k", Problem.blocking(ProblemCode.SSH_KEY_UNREADABLE, Map.of("path", "/k", "code", defect)));
        nodes.field("ssh.key").textProperty().set("/k");
        assertEquals(Optional.empty(), nodes.field("ssh.key").problemProperty().get());
        nodes.field("ssh.key").markTouched();
        assertEquals(
                defect,
                nodes.field("ssh.key")
                        .problemProperty()
                        .get()
                        .orElseThrow()
                        .args()
                        .get("code"));
        nodes.field("ssh.key").textProperty().set("/good");
        nodes.field("ssh.key").markTouched();
        assertEquals(Optional.empty(), nodes.field("ssh.key").problemProperty().get());
    }

    @Test
    void detectsPassphraseProtectedKey() {
        adapters.hosts.encryptedKeys.add("/locked");
        nodes.field("ssh.key").textProperty().set("/locked");
        assertFalse(SshKeyFileCheck.isPassphraseProtected(
                nodes.protectedKeysProperty().get(), "/locked"));
        nodes.field("ssh.key").markTouched();
        assertTrue(SshKeyFileCheck.isPassphraseProtected(
                nodes.protectedKeysProperty().get(), "/locked"));
    }

    /**
     * Marking a device as the user's own on the subnet map and accepting its IP conflict in the preflight findings
     * record the same decision.
     */
    @Test
    void ipConflictAcceptedOnSubnetMapIsAcceptedInPreflight() {
        Finding taken = new Finding(
                "ip.vip.free",
                "",
                Status.SHOULD_FIX,
                "x",
                Problem.warning(ProblemCode.PREFLIGHT_VIP_TAKEN, Map.of("found", "x")),
                List.of(),
                List.of(Ipv4.of("192.168.1.200")));
        adapters.preflight = spec -> new Preflight.Report(UiSamples.NOW, List.of(taken));
        nodes.runPreflight(() -> {});
        assertEquals(List.of(taken), nodes.preflight().unresolvedFindings());
        draft.edit(current ->
                current.withDecisions(PreflightDecisions.NONE.withKnownDevices(Set.of("lan/192.168.1.200"))));
        assertEquals(List.of(), nodes.preflight().unresolvedFindings());
        assertTrue(nodes.preflight().isAccepted(taken));
        nodes.preflight().accept(List.of(taken), false);
        assertEquals(Set.of(), draft.get().decisions().knownDeviceIds());
    }

    @Test
    void reportsFindingsAtRelevantFields() {
        adapters.preflight = spec -> new Preflight.Report(
                UiSamples.NOW,
                List.of(
                        finding("ip.vip.free", "", ProblemCode.PREFLIGHT_VIP_TAKEN),
                        finding("id.hostname", "node2", ProblemCode.PREFLIGHT_HOSTNAME_TWICE),
                        finding("id.machineid", "node2", ProblemCode.PREFLIGHT_MACHINE_ID_TWICE),
                        finding("ssh", "node1", ProblemCode.SUDO_PASSWORD_WRONG),
                        finding("res.mem", "node3", ProblemCode.PREFLIGHT_MEMORY)));
        FieldModel vip = FieldModel.at(
                draft,
                "network.vip",
                current -> current.network().vip(),
                (current, text) -> current.withNetwork(new ClusterDraft.Network(
                        current.network().subnet(),
                        current.network().gateway(),
                        "",
                        "",
                        text,
                        current.network().pool(),
                        "",
                        "")));
        nodes.runPreflight(() -> {});
        assertEquals(
                Optional.of(ProblemCode.PREFLIGHT_VIP_TAKEN),
                vip.problemProperty().get().map(Problem::code));
        assertEquals(
                Optional.of(ProblemCode.PREFLIGHT_HOSTNAME_TWICE),
                nodes.field("nodes.host").problemProperty().get().map(Problem::code));
        assertEquals(
                Optional.of(ProblemCode.SUDO_PASSWORD_WRONG),
                nodes.field("ssh.sudo-password").problemProperty().get().map(Problem::code));
        assertEquals(
                List.of("checks", "nodes[1].host", "nodes[1].host", "ssh.sudo-password", "checks"),
                nodes.problems().getValue().stream()
                        .map(problem -> problem.field().path())
                        .toList());
        vip.textProperty().set("192.168.1.230");
        assertEquals(Optional.empty(), vip.problemProperty().get());
        assertEquals(
                Optional.empty(), nodes.field("nodes.host").problemProperty().get());
    }

    @Test
    void invalidatesFindingsAfterRun() {
        adapters.preflight = spec -> UiSamples.reportWithFindings();
        nodes.runPreflight(() -> {});
        assertFalse(nodes.problems().getValue().isEmpty());
        draft.lastRunProperty().set(Optional.of(RunState.of(Plan.of(List.of(), true))));
        assertFalse(nodes.preflight().isResultCurrent());
        assertEquals(List.of(), nodes.problems().getValue());
        List<String> navigations = new ArrayList<>();
        nodes.onReady(() -> navigations.add("next"));
        adapters.preflight = spec -> UiSamples.passingReport();
        assertFalse(nodes.onPrimaryAction());
        assertEquals(List.of("next"), navigations, "the preflight checks ran again");
    }

    @Test
    void groupsNodesWithSameResult() {
        List<Finding> findings =
                List.of(passed("node1", "7.6 GiB"), passed("node2", "7.7 GiB"), passed("node3", "15.4 GiB"));
        var healthy = new PreflightViewModel.Group("res.mem", findings);
        assertEquals(List.of(findings), healthy.groupByResult(PreflightDecisions.NONE));
        assertTrue(healthy.hasHiddenValues());
        Finding low = new Finding(
                "res.mem",
                "node2",
                Status.SHOULD_FIX,
                "1.0 GiB",
                Problem.warning(ProblemCode.PREFLIGHT_MEMORY, Map.of("node", "node2", "found", "1.0 GiB")));
        Finding lower = new Finding(
                "res.mem",
                "node3",
                Status.SHOULD_FIX,
                "0.5 GiB",
                Problem.warning(ProblemCode.PREFLIGHT_MEMORY, Map.of("node", "node3", "found", "0.5 GiB")));
        var mixed = new PreflightViewModel.Group("res.mem", List.of(findings.getFirst(), low, lower));
        assertEquals(
                List.of(List.of(low), List.of(lower), List.of(findings.getFirst())),
                mixed.groupByResult(PreflightDecisions.NONE));
        var same = new PreflightViewModel.Group(
                "res.mem", List.of(low, new Finding("res.mem", "node3", Status.SHOULD_FIX, "1.0 GiB", low.problem())));
        assertEquals(1, same.groupByResult(PreflightDecisions.NONE).size());
        assertEquals(
                2,
                same.groupByResult(PreflightDecisions.NONE.toggleAccepted(List.of("node3/res.mem"), true))
                        .size(),
                "an accepted and an unaccepted finding are not grouped");
        assertEquals(List.of(List.of(low, lower)), mixed.groupByProblem());
        assertFalse(mixed.hasHiddenValues());
        assertEquals(
                "node2, node3",
                PreflightViewModel.mergedProblem(List.of(low, lower))
                        .orElseThrow()
                        .args()
                        .get("node"));
    }

    private static Finding passed(String node, String found) {
        return new Finding("res.mem", node, Status.OK, found, null);
    }

    private static Finding finding(String check, String node, ProblemCode code) {
        return new Finding(
                check,
                node,
                Status.BLOCKING,
                "x",
                Problem.blocking(code, Map.of("node", node, "found", "x", "user", "admin")));
    }
}
