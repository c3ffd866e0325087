// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.clusterimport;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.problem.Problem;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.control.ProblemView;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.hostkey.HostKeyDialog;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * Dialog for importing a cluster that is not yet stored on this computer. It asks for the source, shows what was found,
 * and opens the cluster.
 */
public final class ClusterImportDialog {
    private static final double WIDTH = 632;

    private final ClusterImportWorkflow clusterImport;
    private final ImportMethodView view;
    private final Texts texts;
    private final ScrollPane content = new UncachedScrollPane();
    private final VBox problems = new VBox(8);
    private final Label busyLabel = Labels.singleLine("", "h-muted");
    private final ObservableValue<Boolean> busyShown;
    private final Button cancelButton;
    private final Button backButton;
    private final Button nextButton;

    private ClusterImportDialog(
            ClusterImportWorkflow clusterImport, ImportMethodView view, Texts texts, Runnable cancel) {
        this.clusterImport = clusterImport;
        this.view = view;
        this.texts = texts;
        // Hide the busy indicator while the user is being asked a question.
        this.busyShown = DelayedBusyIndicator.visibility(view.viewModel()
                .busyProperty()
                .flatMap(running ->
                        clusterImport.hostKeyCheck().promptProperty().map(question -> running && question.isEmpty())));
        String prefix = view.keyPrefix();
        cancelButton = Buttons.of(prefix + "-cancel", Icon.CANCELLED, texts.get("maintenance.cancel"), cancel);
        backButton = Buttons.of(prefix + "-back", Icon.BACK, texts.get("add-node.back"), view.viewModel()::back);
        nextButton =
                Buttons.of(prefix + "-next", Icon.SEARCH, texts.get(prefix + ".ask"), this::advance, Styles.ACCENT);
        problems.setId(prefix + "-problems");
        content.setId(prefix + "-content");
        content.setFitToWidth(true);
        content.setPrefSize(WIDTH, view.height());
        content.setMinHeight(0);
        content.getStyleClass().addAll("edge-to-edge", "h-scroll");
    }

    /** @param cancel closes the dialog; nothing has been changed at that point */
    public static ModalDialog of(
            ClusterImportWorkflow clusterImport, ImportMethodView view, Texts texts, Runnable cancel) {
        Runnable close = () -> {
            view.viewModel().cancel();
            cancel.run();
        };
        return new ClusterImportDialog(clusterImport, view, texts, close).buildDialog(close);
    }

    private ModalDialog buildDialog(Runnable cancel) {
        HBox buttons = new HBox(8, busyLabel, Labels.spacer(), cancelButton, backButton, nextButton);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        VBox.setVgrow(content, Priority.ALWAYS);
        Card card = new Card(view.icon(), texts.get(view.keyPrefix() + ".title"), content, problems, buttons);
        card.setSpacing(12);
        ModalDialog dialog = new ModalDialog(view.keyPrefix() + "-dialog", card, view.initialFocus(), cancel);
        HostKeyDialog.install(dialog.overlay(), clusterImport.hostKeyCheck().promptProperty(), texts);
        view.viewModel().busyProperty().subscribe(value -> refresh());
        busyShown.subscribe(value -> refresh());
        view.viewModel().problemProperty().subscribe(value -> refresh());
        clusterImport.problemProperty().subscribe(value -> refresh());
        return dialog;
    }

    private void advance() {
        if (view.result().isPresent()) {
            view.viewModel().open();
        } else {
            view.viewModel().lookUp();
        }
    }

    private void refresh() {
        boolean isBusy = view.viewModel().busyProperty().getValue();
        if (busyShown.getValue() && !isBusy) {
            // Do not show the result yet. It is shown when the busy indicator disappears.
            return;
        }
        Optional<Region> found = view.result();
        Stream<Problem> currentProblems = Stream.of(
                        view.viewModel().problemProperty().getValue(),
                        clusterImport.problemProperty().getValue())
                .flatMap(Optional::stream);
        problems.getChildren()
                .setAll(currentProblems
                        .map(problem -> ProblemView.of(problem, texts))
                        .toList());
        problems.setManaged(!problems.getChildren().isEmpty());
        content.setContent(found.orElseGet(view::form));
        content.setFocusTraversable(found.isPresent());
        content.setAccessibleText(texts.get(view.keyPrefix() + (found.isPresent() ? ".found" : ".title")));
        busyLabel.setText(busyShown.getValue() ? texts.get(view.keyPrefix() + ".asking") : "");
        backButton.setVisible(found.isPresent());
        backButton.setManaged(found.isPresent());
        nextButton.setText(texts.get(view.keyPrefix() + (found.isPresent() ? ".open" : ".ask")));
        nextButton.setGraphic((found.isPresent() ? Icon.NEXT : Icon.SEARCH).create());
        // A disabled or hidden control cannot keep the focus.
        if (isBusy && (nextButton.isFocused() || backButton.isFocused())) {
            cancelButton.requestFocus();
        }
        view.form().setDisable(isBusy);
        nextButton.setDisable(isBusy);
        if (!isBusy && cancelButton.isFocused()) {
            nextButton.requestFocus();
        }
    }
}
