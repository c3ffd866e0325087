// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.addnode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.page.nodes.addnode.AddNodeViewModel.Step;
import dev.hearth.ui.page.nodes.editor.NodesViewModel;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.SimulatedCluster;
import dev.hearth.ui.testing.UiSamples;
import dev.hearth.ui.window.ViewModelFactory;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Adds a node to a reopened cluster, for which the passwords of the original session are gone. */
class MissingSecretFieldsTest {
    private static final Problem SUDO =
            Problem.blocking(ProblemCode.SUDO_PASSWORD_MISSING, Map.of("host", "192.168.5.11", "user", "admin"));
    /** Adds the platform components, and an API server name that the existing servers do not have yet. */
    private static final ClusterDraft PLAN = UiSamples.simulatedDraft()
            .withName("practice")
            .withNetwork(new ClusterDraft.Network(
                    "192.168.5.0/24",
                    "192.168.5.1",
                    "192.168.5.1",
                    "192.168.5.100-192.168.5.150",
                    "192.168.5.200",
                    "192.168.5.201-192.168.5.220",
                    "192.168.5.201",
                    "k8s.home.arpa"));

    private final InstrumentedAdapters adapters = new InstrumentedAdapters(SimulatedCluster.shared(3));
    private final PageContext context = new PageContext(
            new DraftModel(ClusterDraftValidator::validate, PLAN),
            Texts.forLocale(Locale.ENGLISH),
            Runnable::run,
            Runnable::run,
            () -> UiSamples.NOW);
    private final NodesViewModel clusterNodes = new ViewModelFactory(adapters).nodes(context);
    private final AddNodeViewModel model =
            new ViewModelFactory(adapters).addNode(context, clusterNodes, clusterNodes::field);
    private final List<PreparedPlan> started = new ArrayList<>();

    MissingSecretFieldsTest() {
        adapters.hosts.trust(model.draft().get());
        model.onStart(started::add);
    }

    private List<String> requestedFields() {
        return model.missingSecrets().fieldsProperty().getValue().stream()
                .map(field -> field.field().path())
                .toList();
    }

    private void type(String text) {
        model.missingSecrets()
                .fieldsProperty()
                .getValue()
                .getFirst()
                .textProperty()
                .set(text);
    }

    @Test
    void promptsForPasswordOfExistingNodesDuringChecks() {
        adapters.preflight = spec -> new Report(
                UiSamples.NOW,
                spec.nodes().stream()
                        .map(node -> new Finding(
                                "ssh",
                                node.name(),
                                adapters.secrets.snapshot().containsKey(SecretRef.sudoPassword(node.name()))
                                        ? Status.OK
                                        : Status.BLOCKING,
                                "",
                                adapters.secrets.snapshot().containsKey(SecretRef.sudoPassword(node.name()))
                                        ? null
                                        : SUDO))
                        .toList());
        model.nodes().field("nodes.ssh.sudo-password").textProperty().set("of node4 alone");
        model.next();
        assertEquals(
                List.of("node1", "node2", "node3"),
                model.nodes().preflight().unresolvedFindings().stream()
                        .map(Finding::node)
                        .toList(),
                "the existing nodes are reported now, because the dry run would later fail to access them");
        assertEquals(List.of("ssh.sudo-password"), requestedFields());
        assertEquals(
                Optional.of(ProblemCode.SUDO_PASSWORD_MISSING),
                model.missingSecrets()
                        .fieldsProperty()
                        .getValue()
                        .getFirst()
                        .problemProperty()
                        .get()
                        .map(Problem::code));
        model.next();
        assertEquals(Step.CHECKS, model.stepProperty().getValue());
        type("of all");
        model.next();
        assertEquals(
                Optional.empty(),
                model.missingSecrets()
                        .fieldsProperty()
                        .getValue()
                        .getFirst()
                        .problemProperty()
                        .get());
        assertEquals(List.of(), model.nodes().preflight().unresolvedFindings());
        assertEquals(Secret.of("of all"), adapters.secrets.snapshot().get(SecretRef.sudoPassword("node1")));
        assertEquals(Secret.of("of node4 alone"), adapters.secrets.snapshot().get(SecretRef.sudoPassword("node4")));
        model.next();
        assertEquals(Step.REVIEW, model.stepProperty().getValue());
        model.cancel();
        assertEquals(
                "of all",
                clusterNodes.field("ssh.sudo-password").textProperty().get(),
                "the password is kept, so the user need not enter it again");
    }

    @Test
    void repeatsIncompleteDryRunBeforeStarting() {
        model.next();
        adapters.hosts.failLogins(PLAN, SUDO);
        model.next();
        assertEquals(List.of("ssh.sudo-password", RecoveryPassphrasePrompt.PATH), requestedFields());
        assertEquals(List.of(), model.problemsProperty().getValue(), "an input field is shown instead of the problem");
        assertFalse(model.canContinue());
        type("of all");
        assertTrue(model.canContinue());
        adapters.hosts.problems.clear();
        model.kitPassphrase().field().textProperty().set("four words of mine");
        model.next();
        assertFalse(model.missingSecrets().isBlocked());
        assertEquals(
                List.of(ProblemCode.OTHERS_WOULD_CHANGE),
                model.problemsProperty().getValue().stream().map(Problem::code).toList(),
                "the repeated dry run finds the changes to other nodes");
        assertEquals(List.of(), started);
    }
}
