// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.addnode;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.draft.MissingInputProblems;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/**
 * Provides input fields for the secrets whose absence made the preflight checks or the dry run fail. Input is written
 * through to the field on the secret's own page, so it is kept whether or not the node is added.
 */
final class MissingSecretFields {
    private static final String SOURCE = "missing";
    private final DraftModel draft;
    private final RecoveryPassphrasePrompt kitPassphrase;
    private final Function<String, FieldModel> fieldsByPath;
    private final Runnable onEdited;
    private final Map<String, FieldModel> requested = new LinkedHashMap<>();
    private final ObjectProperty<List<FieldModel>> fields = new SimpleObjectProperty<>(List.of());
    private boolean kitStageReached;
    private boolean blocked;
    private boolean edited;

    /**
     * Creates the fields.
     *
     * @param fieldsByPath looks up the fields of all pages by path
     * @param onEdited called after each edit
     */
    MissingSecretFields(
            DraftModel draft,
            RecoveryPassphrasePrompt kitPassphrase,
            Function<String, FieldModel> fieldsByPath,
            Runnable onEdited) {
        this.draft = draft;
        this.kitPassphrase = kitPassphrase;
        this.fieldsByPath = fieldsByPath;
        this.onEdited = onEdited;
        kitPassphrase.field().textProperty().addListener((observable, oldValue, newValue) -> edited |= blocked);
        kitPassphrase.onRejected(this::requestKitPassphrase);
    }

    /** Resets {@link #isBlocked} and {@link #wasEdited} for a new check, which uses everything entered so far. */
    void reset() {
        blocked = false;
        edited = false;
        draft.reportProblems(SOURCE, List.of());
    }

    /**
     * Adds a field for each secret that these problems report as missing. A field stays once it is added, because its
     * value may be wrong. Secrets of non-blocking problems are optional.
     */
    void request(List<Problem> failures) {
        List<Problem> reported = new ArrayList<>();
        for (Problem problem :
                failures.stream().filter(MissingSecretFields::isSecretProblem).toList()) {
            blocked |= problem.isBlocking();
            if (problem.code() != ProblemCode.KIT_PASSPHRASE_MISSING) {
                FieldPath field =
                        problem.field() == null ? MissingInputProblems.fieldFor(problem, true) : problem.field();
                requested.computeIfAbsent(field.path(), this::proxyField);
                reported.add(problem.withField(field));
            }
        }
        draft.reportProblems(SOURCE, reported);
        updateFields();
    }

    /**
     * Adds the recovery kit's passphrase once the dry run has finished, because the kit must be decrypted before the
     * run starts.
     */
    void requestKitPassphrase() {
        kitStageReached = true;
        updateFields();
    }

    private void updateFields() {
        List<FieldModel> visible = new ArrayList<>(requested.values());
        if (kitStageReached && kitPassphrase.isRequired()) {
            visible.add(kitPassphrase.field());
        }
        fields.set(List.copyOf(visible));
    }

    /**
     * Returns whether entering a secret resolves the problem. It does not if the plan says that no password is needed,
     * because then that setting must be corrected.
     */
    static boolean isSecretProblem(Problem problem) {
        return MissingInputProblems.isMissingSecret(problem) && !MissingInputProblems.isNotExpectedByPlan(problem);
    }

    /** Returns whether the last check was incomplete because of a missing secret. */
    boolean isBlocked() {
        return blocked;
    }

    /**
     * Returns whether a secret has been edited since the last check, so that another check could give a different
     * result.
     */
    boolean wasEdited() {
        return edited;
    }

    /** The fields, in the order in which they were requested. */
    ObservableValue<List<FieldModel>> fieldsProperty() {
        return fields;
    }

    private FieldModel proxyField(String path) {
        FieldModel pageField = fieldsByPath.apply(path);
        return FieldModel.at(draft, path, unchanged -> pageField.textProperty().get(), (unchanged, text) -> {
            pageField.textProperty().set(text);
            edited = true;
            onEdited.run();
            return unchanged;
        });
    }
}
