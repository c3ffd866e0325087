// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.domain.problem.FieldPath;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.Pane;

/** The view of a wizard page. Its state is in a {@link PageModel}. */
public interface WizardPage {

    /** Returns the view, which is created once. Call on the FX thread. */
    Node view();

    /** Focuses the control of a field. Does nothing if the page has no such control. */
    default void focus(FieldPath field) {}

    /** Focuses the control where work on this page begins. */
    default void focusFirst() {}

    /** Returns what the page shows on the left of the footer, such as a link or a note. Asked when it is entered. */
    default Optional<Node> footerStart() {
        return Optional.empty();
    }

    /** Returns the page's own buttons on the right of the footer. They replace Back. Asked when it is entered. */
    default Optional<Node> footerEnd() {
        return Optional.empty();
    }

    /** Returns the page's own sidebar, which takes the Practice guide in place of the step list. */
    default Optional<Pane> sidebar() {
        return Optional.empty();
    }
}
