// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.CheckedPlan;
import dev.hearth.application.RestoreSnapshotFile;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.i18n.Texts;
import dev.hearth.support.UserPaths;
import dev.hearth.ui.control.ProblemView;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.AsyncValue;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.StringProperty;

/** Restores a downloaded snapshot onto machines without a cluster. */
final class RestoreFileOperation extends Operation {
    static final MaintenanceAction ACTION =
            new MaintenanceAction("restore-file", Icon.STALE, RestoreFileOperation::new);

    final BooleanProperty accepted;
    private final StringProperty file;
    private final PassphraseInput passphrase;
    private final AsyncValue<RestoreSnapshotFile.Preview> preview;
    private Runnable startPlanning = () -> {};

    private RestoreFileOperation(OperationContext context) {
        super(context);
        file = context.newInput(DownloadOperation.suggestFile(context));
        passphrase = new PassphraseInput(context);
        accepted = context.newConsent();
        preview = context.newQuery();
        file.subscribe((_, _) -> close());
        preview.stateProperty().subscribe((_, state) -> {
            if (state.value().filter(found -> !needsConsent(found)).isPresent()) {
                startPlanning.run();
            }
        });
    }

    private static boolean needsConsent(RestoreSnapshotFile.Preview found) {
        return !found.noticeKeys().isEmpty()
                || found.volumes()
                        .filter(volumes -> volumes.entries().isEmpty())
                        .isEmpty();
    }

    /** The first confirmation decrypts the file, and stops if the user has to read something about it. */
    @Override
    void beforePlanning(Runnable next) {
        if (preview.stateProperty().getValue().value().isPresent()) {
            next.run();
            return;
        }
        String path = file.get();
        SecretRef secret = passphrase.store();
        startPlanning = next;
        preview.load(() -> useCases.restoreSnapshotFile().preview(spec, UserPaths.parseField(path), secret));
    }

    @Override
    void close() {
        preview.reset();
        accepted.set(false);
    }

    @Override
    AsyncValue.Loader<CheckedPlan> planner() {
        String path = file.get();
        SecretRef secret = passphrase.store();
        return () -> useCases.restoreSnapshotFile().planAndCheck(spec, UserPaths.parseField(path), secret);
    }

    @Override
    void addFields(OperationForm form) {
        Texts texts = context.page().texts();
        form.fileToOpen("file", file);
        passphrase.addFields(form);
        form.section(preview.stateProperty(), (rows, state) -> {
            if (state.loading()) {
                rows.note("reading", false, text(".reading"));
                return;
            }
            state.problem().ifPresent(problem -> rows.add(ProblemView.of(problem, texts)));
            state.value().filter(RestoreFileOperation::needsConsent).ifPresent(found -> {
                rows.volumes(found.volumes(), texts.get("health.volumes.empty"));
                found.noticeKeys().forEach(key -> rows.note("notice", true, texts.get(key)));
                rows.checkBox("restore-notes", accepted);
            });
        });
    }

    @Override
    List<Problem> findBlockers() {
        return useCases.restoreSnapshotFile().findBlocker(spec).stream().toList();
    }

    @Override
    boolean isInputComplete() {
        AsyncValue.State<RestoreSnapshotFile.Preview> state =
                preview.stateProperty().getValue();
        return !file.get().isBlank()
                && passphrase.isComplete()
                && !state.loading()
                && (accepted.get()
                        || state.value()
                                .filter(RestoreFileOperation::needsConsent)
                                .isEmpty());
    }

    @Override
    Optional<String> nameToConfirm() {
        return Optional.of(spec.name());
    }

    @Override
    boolean takesOverPage() {
        return true;
    }
}
