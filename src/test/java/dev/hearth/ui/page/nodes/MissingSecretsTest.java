// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.page.nodes.GrowthViewModel.Step;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node for a cluster that was opened again: the passwords of the session that built it are gone. */
class MissingSecretsTest {
    private static final Problem SUDO =
            Problem.blocking(ProblemCode.SUDO_PASSWORD_MISSING, Map.of("host", "192.168.1.11", "user", "admin"));
    private final FakeWorkbench bench = new FakeWorkbench();
    private final PageContext context = new PageContext(
            bench,
            new DraftModel(bench::check, Samples.draft()),
            Texts.in(Locale.ENGLISH),
            Runnable::run,
            Runnable::run,
            () -> Samples.NOW);
    private final NodesViewModel main = new NodesViewModel(context);
    private final GrowthViewModel growth = new GrowthViewModel(context, main, main::field);
    private final List<Prepared> started = new ArrayList<>();

    MissingSecretsTest() {
        growth.draft().get().nodes().forEach(node -> bench.hosts.pinned.add(node.host()));
        growth.onStart(started::add);
    }

    private List<String> asked() {
        return growth.missing().fieldsProperty().getValue().stream()
                .map(field -> field.field().path())
                .toList();
    }

    private void type(String text) {
        growth.missing().fieldsProperty().getValue().getFirst().textProperty().set(text);
    }

    @Test
    void thePasswordOfTheOthersIsAskedForInTheChecks() {
        bench.preflight = spec -> new Report(
                Samples.NOW,
                spec.nodes().stream()
                        .map(node -> new Finding(
                                "ssh",
                                node.name(),
                                bench.secrets.containsKey(SecretRef.sudoPassword(node.name()))
                                        ? Status.OK
                                        : Status.BLOCKING,
                                "",
                                bench.secrets.containsKey(SecretRef.sudoPassword(node.name())) ? null : SUDO))
                        .toList());
        growth.nodes().field("nodes.ssh.sudo-password").textProperty().set("of node4 alone");
        growth.next();
        assertEquals(
                List.of("node1", "node2", "node3"),
                growth.nodes().preflight().open().stream().map(Finding::node).toList(),
                "the look at them would be refused later");
        assertEquals(List.of("ssh.sudo-password"), asked());
        assertEquals(
                Optional.of(ProblemCode.SUDO_PASSWORD_MISSING),
                growth.missing()
                        .fieldsProperty()
                        .getValue()
                        .getFirst()
                        .problemProperty()
                        .get()
                        .map(Problem::code));
        growth.next();
        assertEquals(Step.CHECKS, growth.stepProperty().getValue());
        type("of all");
        growth.next();
        assertEquals(List.of(), growth.nodes().preflight().open());
        assertEquals(Secret.of("of all"), bench.secrets.get(SecretRef.sudoPassword("node1")));
        assertEquals(Secret.of("of node4 alone"), bench.secrets.get(SecretRef.sudoPassword("node4")));
        growth.next();
        assertEquals(Step.REVIEW, growth.stepProperty().getValue());
        growth.giveUp();
        assertEquals("of all", main.field("ssh.sudo-password").textProperty().get(), "nobody has to type it again");
    }

    @Test
    void aLookThatSawLessIsTakenAgainBeforeAnythingIsBegun() {
        growth.next();
        bench.shut = Optional.of(SUDO);
        growth.next();
        assertEquals(List.of("ssh.sudo-password", KitPassphrase.PATH), asked());
        assertEquals(List.of(), growth.problemsProperty().getValue(), "a field stands for it");
        assertFalse(growth.mayGoOn());
        type("of all");
        assertTrue(growth.mayGoOn());
        bench.shut = Optional.empty();
        growth.next();
        assertFalse(growth.missing().lacking());
        assertEquals(
                List.of(ProblemCode.OTHERS_WOULD_CHANGE),
                growth.problemsProperty().getValue().stream().map(Problem::code).toList(),
                "it is seen now");
        assertEquals(List.of(), started);
    }
}
