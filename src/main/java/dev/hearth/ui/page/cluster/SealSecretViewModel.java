// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.SealSecret;
import dev.hearth.domain.secret.Secret;
import dev.hearth.support.UserFileWriter;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import java.nio.file.Path;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/** Seals a pasted Secret or a file for the open cluster. Used only on the FX thread. */
public final class SealSecretViewModel {
    private final PageContext context;
    private final SealSecret sealSecret;
    private final StringProperty manifest = new SimpleStringProperty("");
    private final ObjectProperty<Optional<SealSecret.Scope>> scope = new SimpleObjectProperty<>(Optional.empty());
    private final AsyncValue<String> sealed;
    private final AsyncValue<Path> saved;

    public SealSecretViewModel(PageContext context, SealSecret sealSecret) {
        this.context = context;
        this.sealSecret = sealSecret;
        this.sealed = new AsyncValue<>(context.background(), context.ui());
        this.saved = new AsyncValue<>(context.background(), context.ui());
        // A result must not outlive the input that it was made from.
        manifest.subscribe((oldText, newText) -> discardResult());
        scope.subscribe((oldScope, newScope) -> discardResult());
    }

    void sealManifest() {
        Secret input = Secret.of(manifest.get());
        seal(() -> input);
    }

    /** Seals a file without showing its content. */
    void sealFile(Path file) {
        seal(() -> SealSecret.read(file));
    }

    private void seal(AsyncValue.Loader<Secret> input) {
        Optional<SealSecret.Scope> selected = scope.get();
        saved.reset();
        context.draft()
                .spec()
                .ifPresent(spec -> sealed.load(() -> sealSecret.seal(spec, input.load(), selected, Optional.empty())));
    }

    void save(Path file) {
        sealed.stateProperty()
                .getValue()
                .value()
                .ifPresent(yaml -> saved.load(() -> {
                    UserFileWriter.writeText(file, yaml);
                    return file;
                }));
    }

    /** Forgets the plaintext and the result. */
    void clear() {
        manifest.set("");
        scope.set(Optional.empty());
        discardResult();
    }

    private void discardResult() {
        sealed.reset();
        saved.reset();
    }

    StringProperty manifestProperty() {
        return manifest;
    }

    /** The selected scope; empty to use the Secret's annotations. */
    ObjectProperty<Optional<SealSecret.Scope>> scopeProperty() {
        return scope;
    }

    ObservableValue<AsyncValue.State<String>> sealedProperty() {
        return sealed.stateProperty();
    }

    ObservableValue<AsyncValue.State<Path>> savedProperty() {
        return saved.stateProperty();
    }
}
