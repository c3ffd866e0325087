// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.Decisions;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.text.Texts;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.page.certificates.CertificatesViewModel;
import dev.hearth.ui.page.network.NetworkViewModel;
import dev.hearth.ui.page.nodes.NodesViewModel;
import dev.hearth.ui.page.recovery.RecoveryViewModel;
import dev.hearth.ui.page.review.ReviewViewModel;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.WizardViewModel;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What one page says and another has to know. */
class BetweenPagesTest {
    private static final String GOOD = "lantern-orbit-mussel-thirteen";
    private final FakeWorkbench bench = new FakeWorkbench();
    private final DraftModel draft = new DraftModel(bench::check, ClusterDraft.empty());
    private final PageContext context =
            new PageContext(bench, draft, Texts.in(Locale.ENGLISH), Runnable::run, Runnable::run, () -> Samples.NOW);
    private final NetworkViewModel network = new NetworkViewModel(context);
    private final NodesViewModel nodes = new NodesViewModel(context);
    private final CertificatesViewModel certificates = new CertificatesViewModel(context);
    private final RecoveryViewModel recovery = new RecoveryViewModel(context);
    private final ReviewViewModel review = new ReviewViewModel(context);
    private final WizardViewModel wizard =
            new WizardViewModel(draft, List.of(network, nodes, certificates, recovery, review));

    BetweenPagesTest() {
        nodes.onReady(wizard::advance);
        nodes.onLead(wizard::lead);
        review.onChecks(nodes.preflight()::hindrance);
        review.onDoubt(recovery::doubt);
        bench.hosts.pinned.addAll(List.of("192.168.1.11", "192.168.1.12", "192.168.1.13", "192.168.1.77"));
        bench.preflight = spec -> Samples.fine();
    }

    @Test
    void theMachinesAreCheckedWhileTheDomainIsStillMissing() {
        draft.open(Samples.draft()
                .withPlatform(ClusterDraft.Platform.empty()
                        .withCertificates(new ClusterDraft.Certificates(
                                "", "", "cloudflare", ClusterDraft.Route53.empty(), ClusterDraft.Rfc2136.empty()))));
        wizard.carryOn();
        assertEquals(PageId.NODES, wizard.currentProperty().get());
        wizard.next();
        assertEquals(PageId.CERTIFICATES, wizard.currentProperty().get());
        assertTrue(nodes.preflight().current());
    }

    @Test
    void nothingIsBuiltOnMachinesThatWereNotCheckedOrFailed() {
        toReview();
        assertEquals(List.of(), hindrances());

        wizard.go(PageId.NODES);
        nodes.select(2);
        nodes.field("nodes.host").textProperty().set("192.168.1.77");
        wizard.go(PageId.REVIEW);
        assertEquals(List.of(""), hindrances(), "another machine");
        wizard.next();
        assertEquals(PageId.NODES, wizard.currentProperty().get(), "where that is mended");

        bench.preflight = spec -> Samples.findings();
        nodes.check(() -> {});
        wizard.go(PageId.REVIEW);
        assertEquals(List.of("found"), hindrances());
    }

    @Test
    void aPassphraseThatIsNotTheSameTwiceLocksNothing() {
        bench.past.put("home", Samples.cutOff(Samples.NOW));
        toReview();
        wizard.go(PageId.RECOVERY);
        passphrase("lantern-orbit-mussel-thirtene", GOOD);
        wizard.go(PageId.REVIEW);
        assertTrue(review.primaryText().getValue().startsWith("C_ontinue"), "also what goes on");
        assertEquals(Optional.empty(), bench.find(SecretRef.recoveryPassphrase()), "neither kit nor keychain gets it");
        wizard.next();
        assertEquals(PageId.RECOVERY, wizard.currentProperty().get());
        assertEquals(
                Optional.of(ProblemCode.PASSPHRASE_DIFFERS),
                recovery.field("recovery.repeat").problemProperty().get().map(Problem::code));
        passphrase(GOOD, GOOD);
        wizard.go(PageId.REVIEW);
        wizard.next();
        assertTrue(draft.preparedProperty().get().isPresent());
    }

    private void toReview() {
        draft.set(Samples.draft());
        passphrase(GOOD, GOOD);
        for (int page = 0; page < 4; page++) {
            wizard.next();
        }
        assertEquals(PageId.REVIEW, wizard.currentProperty().get());
    }

    private void passphrase(String typed, String again) {
        recovery.field("recovery.passphrase").textProperty().set(typed);
        recovery.field("recovery.repeat").textProperty().set(again);
    }

    private List<String> hindrances() {
        return review.problems().getValue().stream()
                .filter(problem -> problem.code() == ProblemCode.CHECKS_OPEN)
                .map(problem -> problem.args().getOrDefault("code", ""))
                .toList();
    }

    @Test
    void whatWasDecidedAboutAMachineIsNotAboutTheNextOneOfItsName() {
        Decisions decided =
                new Decisions(Set.of("node3/res.mem", "node1/res.mem", "lan/192.168.1.200"), Set.of("node3/net.fw"));
        Decisions others = new Decisions(Set.of("node1/res.mem", "lan/192.168.1.200"), Set.of());
        draft.open(Samples.draft().withDecisions(decided));
        nodes.entered();
        nodes.select(2);
        nodes.remove();
        assertEquals(others, draft.get().decisions());
        nodes.history().undo();
        assertEquals(decided, draft.get().decisions(), "with the machine it comes back");

        nodes.select(2);
        nodes.field("nodes.host").textProperty().set("192.168.1.7");
        assertEquals(decided, draft.get().decisions(), "while it is typed nothing is lost");
        nodes.field("nodes.host").textProperty().set("192.168.1.77");
        nodes.field("nodes.host").show();
        assertEquals(others, draft.get().decisions());
    }

    @Test
    void aKeyThatNobodyUsesAnyMoreIsNoProblem() {
        draft.open(Samples.draft());
        wizard.next();
        Map<String, String> gone = Map.of("path", "~/.ssh/gone");
        bench.hosts.problems.put("~/.ssh/gone", Problem.blocking(ProblemCode.SSH_KEY_UNREADABLE, gone));
        nodes.field("ssh.key").textProperty().set("~/.ssh/gone");
        nodes.field("ssh.key").show();
        assertEquals(List.of(Field.of("ssh.key")), keyProblems());
        nodes.field("ssh.login").textProperty().set("agent");
        assertEquals(List.of(), keyProblems());

        nodes.select(1);
        nodes.useOwn(true);
        nodes.field("nodes.ssh.login").textProperty().set("key");
        nodes.field("nodes.ssh.key").textProperty().set("~/.ssh/gone");
        nodes.field("nodes.ssh.key").show();
        assertEquals(List.of(Field.node(1, "ssh.key")), keyProblems());
        nodes.remove();
        assertEquals(List.of(), keyProblems(), "the next node has its place now");
    }

    private List<Field> keyProblems() {
        return draft.toldProperty().get().stream()
                .filter(problem -> problem.code() == ProblemCode.SSH_KEY_UNREADABLE)
                .map(Problem::field)
                .toList();
    }

    @Test
    void aProposalKeepsClearOfWhoeverAnswers() {
        draft.set(Samples.draft());
        draft.seenProperty().set(Samples.seen());
        assertFalse(network.look().busyProperty().get().isEmpty());
        network.propose();
        assertEquals(List.of(), network.look().busyProperty().get());
        assertFalse(draft.seenProperty()
                .get()
                .at(Ipv4.of(draft.get().network().vip()))
                .isPresent());
    }
}
