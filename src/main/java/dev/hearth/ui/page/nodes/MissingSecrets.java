// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.draft.Withheld;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/**
 * Secrets that the checks or a look were refused for want of, as fields where they are asked for. What is typed goes
 * into the field of the page that has it otherwise: it is known there too, whatever becomes of the node.
 */
final class MissingSecrets {
    private static final String SOURCE = "missing";
    private final DraftModel draft;
    private final KitPassphrase kit;
    private final Function<String, FieldModel> pages;
    private final Runnable typed;
    private final Map<String, FieldModel> asked = new LinkedHashMap<>();
    private final ObjectProperty<List<FieldModel>> fields = new SimpleObjectProperty<>(List.of());
    private boolean beginning;
    private boolean lacking;
    private boolean answered;

    /**
     * @param pages the fields of all pages by their paths
     * @param typed hears that something was typed
     */
    MissingSecrets(DraftModel draft, KitPassphrase kit, Function<String, FieldModel> pages, Runnable typed) {
        this.draft = draft;
        this.kit = kit;
        this.pages = pages;
        this.typed = typed;
        kit.field().textProperty().addListener((all, was, is) -> answered |= lacking);
    }

    /** Another look begins, with all that was typed. */
    void begin() {
        lacking = false;
        answered = false;
        draft.tell(SOURCE, List.of());
    }

    /**
     * Asks for what a look was refused for want of; once asked for it stays a question, because it may be wrong. What
     * does not block can do without.
     */
    void ask(List<Problem> refusals) {
        List<Problem> told = new ArrayList<>();
        for (Problem problem : refusals.stream().filter(MissingSecrets::asks).toList()) {
            lacking |= problem.blocks();
            if (problem.code() != ProblemCode.KIT_PASSPHRASE_MISSING) {
                Field field = problem.field() == null ? Withheld.field(problem, true) : problem.field();
                asked.computeIfAbsent(field.path(), this::lens);
                told.add(problem.at(field));
            }
        }
        draft.tell(SOURCE, told);
        show();
    }

    /** It was looked at everything: the kit has to open before anything is begun. */
    void askForKit() {
        beginning = true;
        show();
    }

    private void show() {
        List<FieldModel> all = new ArrayList<>(asked.values());
        if (beginning && kit.wanted()) {
            all.add(kit.field());
        }
        fields.set(List.copyOf(all));
    }

    /**
     * Whether a field here is the answer to a problem; where the plan says that nobody asks for a password, the plan is
     * wrong.
     */
    static boolean asks(Problem problem) {
        return Withheld.secret(problem) && !Withheld.unasked(problem);
    }

    /** Whether the last look saw less for want of one of them. */
    boolean lacking() {
        return lacking;
    }

    /** Whether another look would see more, or something else: one of them was typed since. */
    boolean answered() {
        return answered;
    }

    /** In the order in which they were asked for. */
    ObservableValue<List<FieldModel>> fieldsProperty() {
        return fields;
    }

    private FieldModel lens(String path) {
        FieldModel page = pages.apply(path);
        return FieldModel.at(draft, path, any -> page.textProperty().get(), (any, text) -> {
            page.textProperty().set(text);
            answered = true;
            typed.run();
            return any;
        });
    }
}
