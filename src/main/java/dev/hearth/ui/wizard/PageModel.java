// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import java.util.List;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableValue;

/** What the wizard needs to know about a page, independent of its view. Each page's view model implements it. */
public interface PageModel {
    /** The value of {@link #primaryText} that hides the primary button. */
    String HIDDEN = "-";

    PageId id();

    /** Returns the page's current problems, in field order. A blocking problem prevents continuing. */
    ObservableValue<List<Problem>> problems();

    /**
     * Returns problems that are shown as errors but do not prevent continuing, such as a password that was just
     * rejected.
     */
    default ObservableValue<List<Problem>> nonBlockingErrors() {
        return new SimpleObjectProperty<>(List.of());
    }

    /** Returns whether the page holds credentials that have not been tested. The step list then shows no tick. */
    default ObservableValue<Boolean> untested() {
        return new SimpleBooleanProperty(false);
    }

    /** Returns a short summary for the step list, such as the subnet or the number of nodes. May be empty. */
    default ObservableValue<String> summary() {
        return new SimpleStringProperty("");
    }

    /**
     * Returns the values of the draft that this page depends on but does not edit. The page is marked as stale when
     * they change.
     */
    default Object upstreamInputs(ClusterDraft draft) {
        return "";
    }

    /** Returns whether the page currently applies. The wizard skips a page that does not, but keeps its input. */
    default ObservableValue<Boolean> applicable() {
        return new SimpleBooleanProperty(true);
    }

    /** Returns whether the page is shown with the step list and the progress. Asked whenever the page is entered. */
    default boolean isWizardStep() {
        return true;
    }

    /** Called when the page is shown. */
    default void onEnter() {}

    /** Called when the page is hidden. The page should cancel its slow checks. */
    default void onLeave() {}

    /** Called when a problem prevents continuing. The page should then also show the problems of untouched fields. */
    default void showProblems() {}

    /** Returns the localised label of the footer's primary button: empty for the default "Next", or {@link #HIDDEN}. */
    default ObservableValue<String> primaryText() {
        return new SimpleStringProperty("");
    }

    /**
     * Called when the primary button is pressed and nothing blocks.
     *
     * @return whether to go to the next page; false if the page has handled the action itself
     */
    default boolean onPrimaryAction() {
        return true;
    }

    /** Returns whether the page shows the current run, so that the user may switch to it during that run. */
    default ObservableValue<Boolean> showsRun() {
        return new SimpleBooleanProperty(false);
    }

    /** Returns whether the user may currently go back to an earlier page. */
    default ObservableValue<Boolean> mayGoBack() {
        return new SimpleBooleanProperty(true);
    }
}
