// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.draft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.adapter.store.MemorySecretStore;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.Passwords;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.engine.run.RunState;
import dev.hearth.ui.kit.FakeKeychain;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.Samples;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeepingTest {
    private static final SecretRef SUDO = new SecretRef("sudo-password");
    private static final Problem LOCKED = Problem.warning(ProblemCode.KEYCHAIN_SILENT, Map.of());
    private Consumer<Runnable> background = Runnable::run;
    private final FakeWorkbench bench = new FakeWorkbench();
    private final FakeKeychain keychain = new FakeKeychain();
    private final DraftModel draft = new DraftModel(bench::check, ClusterDraft.empty());
    private final Autosave autosave =
            new Autosave(bench, draft, Runnable::run, (after, task) -> () -> {}, problem -> {});
    private final Keeping keeping =
            new Keeping(keychain, bench, draft, autosave, Runnable::run, task -> background.accept(task));

    @BeforeEach
    void open() {
        open(Samples.draft());
    }

    private void open(ClusterDraft some) {
        autosave.open(some, Optional.of(some));
        keeping.opened(false);
    }

    /** As the keychain has it for that plan. */
    private static Map<SecretRef, Secret> entry(ClusterDraft plan, Map<SecretRef, Secret> secrets) {
        return Passwords.toKeep(secrets, plan);
    }

    private void tick(boolean wanted) {
        draft.keptProperty().set(draft.keptProperty().get().wish(wanted));
    }

    private void typeForAll(String password) {
        draft.get().nodes().forEach(node -> bench.put(SecretRef.sudoPassword(node.name()), Secret.of(password)));
    }

    @Test
    void nobodyAsksTheKeychainBeforeTheUserWantsIt() {
        typeForAll("one");
        keeping.settle();
        assertFalse(draft.keptProperty().get().wanted());
        assertEquals(0, keychain.asked);
    }

    @Test
    void whatIsTypedIsKeptFromTheTickOnAndRemovedWithIt() {
        typeForAll("one");
        bench.put(SecretRef.dnsCredential(), Secret.of("key"));
        bench.put(SecretRef.restorePassphrase(), Secret.of("once"));
        bench.put(SecretRef.checkPassphrase(), Secret.of("of an old copy"));
        tick(true);
        String name = draft.get().name();
        assertEquals(
                Map.of(
                        name,
                        entry(
                                draft.get(),
                                Map.of(SUDO, Secret.of("one"), SecretRef.dnsCredential(), Secret.of("key")))),
                keychain.entries,
                "the nodes' once, for all");
        int asked = keychain.asked;
        keeping.settle();
        assertEquals(asked, keychain.asked, "nothing new");
        typeForAll("two");
        keeping.settle();
        assertEquals(Secret.of("two"), keychain.entries.get(name).get(SUDO));
        tick(false);
        assertEquals(Map.of(), keychain.entries);
        assertEquals(
                Secret.of("key"),
                bench.find(SecretRef.dnsCredential()).orElseThrow(),
                "Hearth still has it until it is closed");
    }

    @Test
    void theTickHoldsBeforeAnythingIsTyped() {
        tick(true);
        open(Samples.draft());
        assertTrue(draft.keptProperty().get().wanted());
    }

    @Test
    void anOpenedClusterHasItsPasswordsAndTheNextOneHasNot() {
        String name = Samples.draft().name();
        keychain.entries.put(
                name, entry(Samples.draft(), Map.of(SUDO, Secret.of("kept"), SecretRef.gitToken(), Secret.of("old"))));
        bench.put(SecretRef.gitToken(), Secret.of("typed"));
        open(Samples.draft());
        assertTrue(draft.keptProperty().get().wanted());
        assertEquals(1, draft.keptProperty().get().read(), "pages judge anew");
        assertEquals(Optional.of(Secret.of("kept")), bench.find(SUDO));
        assertEquals(Optional.of(Secret.of("typed")), bench.find(SecretRef.gitToken()), "what was typed counts more");
        keeping.settle();
        assertEquals(
                entry(Samples.draft(), Map.of(SUDO, Secret.of("kept"), SecretRef.gitToken(), Secret.of("typed"))),
                keychain.entries.get(name));
        open(Samples.draft().withName("cabin"));
        assertFalse(draft.keptProperty().get().wanted());
        assertEquals(Optional.empty(), bench.find(SUDO));
        assertEquals(1, keychain.entries.size(), "opening another one removes nothing");
    }

    @Test
    void anEditedPlanFileGetsNothingForPlacesThatItAloneNames() {
        ClusterDraft kept = Samples.draft();
        keychain.entries.put(
                kept.name(),
                entry(
                        kept,
                        Map.of(
                                SUDO,
                                Secret.of("kept"),
                                SecretRef.gitToken(),
                                Secret.of("kept"),
                                SecretRef.dnsCredential(),
                                Secret.of("kept"))));
        ClusterDraft edited = kept.withPlatform(kept.platform()
                .withGit(new ClusterDraft.Git("https", "https://git.elsewhere.example/home.git", "", "", "")));
        autosave.open(edited, Optional.of(kept));
        keeping.opened(false);
        assertEquals(Optional.of(Secret.of("kept")), bench.find(SUDO));
        assertEquals(Optional.of(Secret.of("kept")), bench.find(SecretRef.dnsCredential()));
        assertEquals(Optional.empty(), bench.find(SecretRef.gitToken()));
    }

    /** Recalled, it is not forced on a cluster that has another: the one that was typed would never get there. */
    @Test
    void aDnsCredentialForAClusterThatStandsIsKeptOnceARunHasBroughtIt() {
        SecretRef credential = SecretRef.dnsCredential();
        MemorySecretStore secrets = new MemorySecretStore();
        DraftModel draft = new DraftModel(bench::check, ClusterDraft.empty());
        Autosave autosave = new Autosave(bench, draft, Runnable::run, (after, task) -> () -> {}, problem -> {});
        Keeping keeping = new Keeping(keychain, secrets, draft, autosave, Runnable::run, Runnable::run);
        autosave.open(Samples.draft(), Optional.of(Samples.draft()));
        String name = draft.get().name();
        keychain.entries.put(name, entry(draft.get(), Map.of(credential, Secret.of("old"))));
        keeping.opened(true);
        keeping.settle();
        assertEquals(Secret.of("old"), keychain.entries.get(name).get(credential));
        secrets.put(credential, Secret.of("new"));
        secrets.put(SecretRef.gitToken(), Secret.of("token"));
        keeping.settle();
        assertEquals(
                entry(draft.get(), Map.of(SecretRef.gitToken(), Secret.of("token"))),
                keychain.entries.get(name),
                "it is asked for again");
        for (Event.Outcome outcome : List.of(Event.Outcome.FAILED, Event.Outcome.READY)) {
            assertEquals(Optional.of(Secret.of("new")), secrets.typed(credential));
            draft.ranProperty()
                    .set(Optional.of(RunState.of(Plan.of(List.of(), true))
                            .on(new Entry(1, Samples.NOW, new Event.RunEnded(outcome, Duration.ZERO)))));
        }
        assertEquals(Secret.of("new"), keychain.entries.get(name).get(credential));
        assertEquals(Optional.empty(), secrets.typed(credential), "the cluster may get another one from now on");
    }

    @Test
    void aSlowKeychainGivesNothingOfOneClusterToTheNext() {
        List<Runnable> slow = new ArrayList<>();
        background = slow::add;
        Map<SecretRef, Secret> cabin = entry(Samples.draft(), Map.of(SUDO, Secret.of("cabin's")));
        keychain.entries.put("cabin", cabin);
        tick(true);
        bench.put(SUDO, Secret.of("home's"));
        keeping.settle();
        draft.edit(some -> some.withName("house"));
        bench.forget(SUDO);
        open(Samples.draft().withName("cabin"));
        work(slow);
        assertEquals(
                Map.of("house", entry(Samples.draft(), Map.of(SUDO, Secret.of("home's"))), "cabin", cabin),
                keychain.entries);
        assertEquals(Optional.of(Secret.of("cabin's")), bench.find(SUDO));

        tick(false);
        open(Samples.draft().withName("house"));
        work(slow);
        assertEquals(Set.of("house"), keychain.entries.keySet());
    }

    private static void work(List<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.removeFirst().run();
        }
    }

    @Test
    void aLockedKeychainIsNamedOnceAndLosesNothing() {
        String name = Samples.draft().name();
        Map<SecretRef, Secret> kept = Map.of(SUDO, Secret.of("kept"));
        keychain.entries.put(name, kept);
        keychain.locked = Optional.of(LOCKED);
        open(Samples.draft());
        assertEquals(Optional.of(LOCKED), draft.keptProperty().get().problem());
        assertTrue(draft.keptProperty().get().wanted());
        int asked = keychain.asked;
        keychain.locked = Optional.empty();
        bench.put(SecretRef.dnsCredential(), Secret.of("key"));
        keeping.settle();
        assertEquals(asked, keychain.asked, "nobody is asked to unlock it at every page");
        assertEquals(kept, keychain.entries.get(name), "nothing is written over what was not read");
    }
}
