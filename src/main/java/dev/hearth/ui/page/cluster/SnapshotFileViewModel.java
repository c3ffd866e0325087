// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.CheckedPlan;
import dev.hearth.application.run.OperationType;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.SnapshotDownload;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.SecretStore;
import dev.hearth.support.UserPaths;
import dev.hearth.ui.dryrun.DryRunTask;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/** Holds the input for downloading or restoring a snapshot file, and the last download. Used only on the FX thread. */
final class SnapshotFileViewModel {
    private final PageContext context;
    private final MaintenanceUseCases useCases;
    private final SecretStore secrets;
    private final StringProperty path = new SimpleStringProperty("");
    private final StringProperty passphrase = new SimpleStringProperty("");
    private final StringProperty repeatedPassphrase = new SimpleStringProperty("");
    private final AsyncValue<Optional<SnapshotDownload>> lastDownload;
    private boolean download;

    SnapshotFileViewModel(PageContext context, MaintenanceUseCases useCases, SecretStore secrets, Runnable onInput) {
        this.context = context;
        this.useCases = useCases;
        this.secrets = secrets;
        this.lastDownload = new AsyncValue<>(context.background(), context.ui());
        Stream.of(path, passphrase, repeatedPassphrase).forEach(text -> text.subscribe(onInput));
    }

    void loadLastDownload() {
        context.draft()
                .spec()
                .ifPresent(spec ->
                        lastDownload.load(() -> useCases.downloadSnapshot().findLast(spec)));
    }

    /** Suggests the file of the last download, or else the default file. */
    void resetForm(OperationType operation, ClusterSpec spec) {
        download = operation == OperationType.DOWNLOAD;
        clearPassphrase();
        path.set(lastDownload
                .stateProperty()
                .getValue()
                .value()
                .flatMap(last -> last.map(SnapshotDownload::file))
                .orElseGet(() -> useCases.downloadSnapshot().defaultFile(spec).toString()));
    }

    void clearPassphrase() {
        passphrase.set("");
        repeatedPassphrase.set("");
    }

    /** A download needs the passphrase twice, because there may be no kit or earlier file that can verify it. */
    boolean isComplete() {
        return !path.get().isBlank() && (!download || passphrase.get().equals(repeatedPassphrase.get()));
    }

    DryRunTask.PlanSupplier downloadFactory(ClusterSpec spec) {
        String file = path.get();
        SecretRef ref = storePassphrase();
        return () -> useCases.downloadSnapshot().plan(spec, UserPaths.parseField(file), ref);
    }

    AsyncValue.Loader<CheckedPlan> restoreLoader(ClusterSpec spec) {
        String file = path.get();
        SecretRef ref = storePassphrase();
        return () -> useCases.restoreSnapshotFile().planAndCheck(spec, UserPaths.parseField(file), ref);
    }

    /** An entered passphrase is stored separately, so that a typo cannot replace the recovery kit's. */
    private SecretRef storePassphrase() {
        if (passphrase.get().isEmpty()) {
            return SecretRef.recoveryPassphrase();
        }
        secrets.put(SecretRef.checkPassphrase(), Secret.of(passphrase.get()));
        return SecretRef.checkPassphrase();
    }

    ObservableValue<AsyncValue.State<Optional<SnapshotDownload>>> lastDownloadProperty() {
        return lastDownload.stateProperty();
    }

    StringProperty pathProperty() {
        return path;
    }

    /** If empty, the known passphrase of the recovery kit is used. */
    StringProperty passphraseProperty() {
        return passphrase;
    }

    StringProperty repeatedPassphraseProperty() {
        return repeatedPassphrase;
    }
}
