// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.clusterimport;

import dev.hearth.domain.problem.Problem;
import dev.hearth.ui.wizard.AsyncValue;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/** One method of importing a cluster: the user enters a source, reviews what was found, and opens it. */
public interface ImportMethodViewModel {
    ObservableValue<? extends AsyncValue.State<?>> lookupProperty();

    /** Returns the reason why the lookup failed. */
    default ObservableValue<Optional<Problem>> problemProperty() {
        return lookupProperty().map(AsyncValue.State::problem);
    }

    /** Returns whether work is in progress. */
    ObservableValue<Boolean> busyProperty();

    void lookUp();

    /** Discards the result and returns to the form. */
    void back();

    void open();

    /** Cancels any work in progress. */
    void cancel();
}
