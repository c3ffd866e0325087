// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.draft;

import dev.hearth.domain.cluster.Passwords;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.run.Event;
import dev.hearth.engine.run.RunState;
import dev.hearth.port.Keychain;
import dev.hearth.port.SecretStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Keeps the passwords of the open cluster in the keychain as long as the user wants it, and reads them when the cluster
 * is opened: what was typed counts more. One thing after the other, in the background; used on the window's thread
 * alone.
 */
public final class Keeping {
    /** A locked keychain does not hold the window open. */
    private static final int LAST_SECONDS = 3;

    private final Keychain keychain;
    private final SecretStore secrets;
    private final DraftModel draft;
    private final Autosave place;
    private final Executor ui;
    private final Executor background;
    /** What came from the keychain, and not from the user. */
    private final Set<SecretRef> brought = new HashSet<>();

    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    /** Empty when it is to be written whatever it is. */
    private Optional<Map<SecretRef, Secret>> written = Optional.empty();
    /** What is kept is not known yet: writing over it would lose what was not typed again. */
    private boolean unread;

    private boolean stands;
    private boolean saying;
    private int visit;

    @FunctionalInterface
    private interface Use {
        /** @return what follows on the window's thread */
        Runnable of(String cluster) throws ProblemException, InterruptedException;
    }

    public Keeping(
            Keychain keychain,
            SecretStore secrets,
            DraftModel draft,
            Autosave place,
            Executor ui,
            Executor background) {
        this.keychain = keychain;
        this.secrets = secrets;
        this.draft = draft;
        this.place = place;
        this.ui = ui;
        this.background = background;
        draft.keptProperty().addListener((all, was, is) -> {
            if (was.wanted() != is.wanted() && !saying) {
                wished(is.wanted());
            }
        });
        draft.ranProperty()
                .addListener((all, was, is) -> is.flatMap(RunState::outcome)
                        .filter(Event.Outcome.READY::equals)
                        .ifPresent(any -> delivered()));
    }

    /**
     * Another cluster is open: nothing that was read for the one before may reach its machines.
     *
     * @param built whether it stands
     */
    public void opened(boolean built) {
        visit++;
        stands = built;
        brought.forEach(secrets::forget);
        brought.clear();
        written = Optional.empty();
        unread = false;
        say(any -> Kept.NOT);
        then(cluster -> keychain.keeps(cluster) ? this::wanted : () -> {});
    }

    /** Keeps what was typed since the last time; for whenever a page is left. */
    public void settle() {
        Map<SecretRef, Secret> given = new HashMap<>(secrets.given());
        if (stands && secrets.typed(SecretRef.dnsCredential()).isPresent()) {
            // Recalled another day, it would not be forced on the cluster, which still has the one before.
            given.remove(SecretRef.dnsCredential());
        }
        Map<SecretRef, Secret> now = Passwords.toKeep(given, draft.get());
        if (draft.keptProperty().get().wanted() && !unread && !written.equals(Optional.of(now))) {
            written = Optional.of(now);
            then(cluster -> {
                keychain.keep(cluster, now);
                return () -> say(kept -> kept.said(Optional.empty()));
            });
        }
    }

    /** The cluster has all that was typed. */
    private void delivered() {
        stands = true;
        secrets.typed(SecretRef.dnsCredential())
                .ifPresent(credential -> secrets.recall(SecretRef.dnsCredential(), credential));
        settle();
    }

    /** Waits for what is being written, a moment at most. Not on the window's thread. */
    public void finish() {
        last.copy().completeOnTimeout(null, LAST_SECONDS, TimeUnit.SECONDS).join();
    }

    private void wanted() {
        unread = true;
        say(kept -> kept.wish(true));
        then(cluster -> {
            Map<SecretRef, Secret> kept = keychain.read(cluster).orElse(Map.of());
            return () -> bring(kept);
        });
    }

    private void bring(Map<SecretRef, Secret> kept) {
        Map<SecretRef, Secret> missing = Passwords.recalled(kept, draft.get());
        missing.keySet().removeAll(secrets.given().keySet());
        missing.forEach(secrets::recall);
        brought.addAll(missing.keySet());
        written = Optional.of(kept);
        unread = false;
        say(Kept::arrived);
    }

    private void wished(boolean wanted) {
        written = Optional.empty();
        unread = false;
        if (wanted) {
            settle();
        } else {
            then(cluster -> {
                keychain.remove(cluster);
                return () -> {};
            });
        }
    }

    private void then(Use use) {
        int mine = visit;
        // A keychain may take its time, and another cluster may be open by then.
        Supplier<Optional<String>> asked = place.keptAs();
        last = last.thenRunAsync(
                () -> {
                    Runnable next = () -> {};
                    try {
                        Optional<String> cluster = asked.get();
                        if (cluster.isPresent()) {
                            next = use.of(cluster.get());
                        }
                    } catch (ProblemException e) {
                        next = () -> say(kept -> kept.said(Optional.of(e.problem())));
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    Runnable follows = next;
                    ui.execute(() -> {
                        if (mine == visit) {
                            follows.run();
                        }
                    });
                },
                background);
    }

    private void say(UnaryOperator<Kept> change) {
        saying = true;
        try {
            draft.keptProperty().set(change.apply(draft.keptProperty().get()));
        } finally {
            saying = false;
        }
    }
}
