// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.draft;

import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.SecretStore;
import java.util.Optional;

/** A secret of the cluster as a field: what is typed goes to the store at once and never into the draft. */
public final class SecretField {
    private final DraftModel model;
    private final SecretStore store;
    private final SecretRef ref;
    private final FieldModel field;
    private Optional<Secret> typed = Optional.empty();
    /** Empty when it is typed once. */
    private Optional<String> repeated = Optional.empty();

    /** @param path of the field where its problems are */
    public SecretField(DraftModel model, SecretStore store, SecretRef ref, String path) {
        this.model = model;
        this.store = store;
        this.ref = ref;
        this.field = FieldModel.at(
                model, path, draft -> typed.map(Secret::revealText).orElse(""), (draft, text) -> {
                    type(text);
                    return draft;
                });
    }

    public FieldModel field() {
        return field;
    }

    /**
     * The same once more: what was typed is stored when both are alike, so that nothing is locked with what nobody
     * knows.
     */
    public FieldModel repetition(String path) {
        repeated = Optional.of("");
        return FieldModel.at(model, path, draft -> repeated.orElse(""), (draft, text) -> {
            repeated = Optional.of(text);
            typed.ifPresent(this::store);
            return draft;
        });
    }

    /** What stands in the field, stored or not. */
    public Optional<Secret> typed() {
        return typed;
    }

    /** Whether the repetition says something else. */
    public boolean differs() {
        return typed.isPresent()
                && repeated.filter(again -> !again.equals(typed.get().revealText()))
                        .isPresent();
    }

    /** Another cluster is opened: it must not get this one's. */
    public void forget() {
        type("");
        repeated = repeated.map(any -> "");
        field.hide();
        field.reread();
    }

    /** What others put into the store stays while nothing was typed here. */
    private void type(String text) {
        boolean had = typed.isPresent();
        typed = text.isEmpty() ? Optional.empty() : Optional.of(Secret.of(text));
        if (typed.isPresent()) {
            store(typed.get());
        } else if (had) {
            store.forget(ref);
        }
    }

    private void store(Secret secret) {
        if (differs()) {
            store.forget(ref);
        } else {
            store.put(ref, secret);
        }
    }
}
