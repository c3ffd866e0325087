// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.git;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.git.GitConnectionTestViewModel.Phase;
import dev.hearth.ui.page.git.GitConnectionTestViewModel.State;
import java.time.InstantSource;
import java.util.Map;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Tests the connection to the repository and describes its contents. */
final class GitConnectionTestCard extends VBox {
    private final GitViewModel page;
    private final GitConnectionTestViewModel model;
    private final Texts texts;
    private final InstantSource clock;
    private final Runnable onChooseOtherRepository;
    private final Button runButton;
    private final ObservableValue<State> displayedState;
    private final Label age = Labels.singleLine("", "h-muted", "h-small");
    private final VBox result = new VBox(8);

    /**
     * Creates the card.
     *
     * @param onChooseOtherRepository called when the user chooses to enter another repository
     */
    GitConnectionTestCard(GitViewModel page, Texts texts, InstantSource clock, Runnable onChooseOtherRepository) {
        this.onChooseOtherRepository = onChooseOtherRepository;
        this.page = page;
        this.model = page.connectionTest();
        this.texts = texts;
        this.clock = clock;
        runButton = Buttons.of("git-test", Icon.KEY, texts.get("git.test"), page::toggleConnectionTest);
        Buttons.withHelp(runButton, texts.get("help.git-test"));
        age.setId("git-test-age");
        age.setMinWidth(USE_PREF_SIZE);
        result.setId("git-test-result");
        getChildren()
                .add(new Card(Icon.VERIFYING, texts.get("git.test.title"), result).withHeaderControls(age, runButton));
        visibleProperty().bind(page.kind().map(kind -> kind != RepositoryKind.NONE));
        managedProperty().bind(visibleProperty());
        displayedState =
                DelayedBusyIndicator.of(model.stateProperty(), state -> state.phase() == Phase.TESTING, State.notRun());
        displayedState.addListener((observable, oldValue, newValue) -> show());
        model.stateProperty().subscribe(this::updateButton);
        page.gitProperty().addListener((observable, oldValue, newValue) -> show());
        page.field(GitViewModel.TOKEN).textProperty().addListener((observable, oldValue, newValue) -> show());
        show();
    }

    void updateAge() {
        age.setText(displayedState
                .getValue()
                .contents()
                .map(contents -> texts.get(
                        "dns-test.age",
                        Map.of("age", RelativeTime.format(contents.checkedAt(), clock.instant(), texts))))
                .orElse(""));
    }

    /**
     * Updates the button immediately, without the busy indicator's delay, so that its label always matches its action.
     */
    private void updateButton(State state) {
        boolean testing = state.phase() == Phase.TESTING;
        runButton.setText(texts.get(testing ? "git.test.stop" : "git.test"));
        runButton.setGraphic((testing ? Icon.CANCELLED : Icon.KEY).create());
    }

    private void show() {
        State state = displayedState.getValue();
        result.getChildren().clear();
        switch (state.phase()) {
            case NOT_RUN, READING_KEY ->
                addStatus(
                        Icon.NOT_CHECKED,
                        "h-muted",
                        texts.get(
                                page.kind().getValue() == RepositoryKind.FOLDER
                                        ? "git.test.not-run.folder"
                                        : "git.test.not-run"));
            case TESTING -> addStatus(Icon.RUNNING, "h-running", texts.get("git.test.running"));
            case SUCCEEDED ->
                addStatus(
                        model.isResultCurrent() ? Icon.OK : Icon.STALE,
                        model.isResultCurrent() ? "h-done" : "h-warn",
                        texts.get(model.isResultCurrent() ? "git.test.reached" : "git.test.stale"));
            case FAILED ->
                addStatus(
                        model.isResultCurrent() ? Icon.ERROR : Icon.STALE,
                        model.isResultCurrent() ? "h-failed" : "h-warn",
                        texts.get(model.isResultCurrent() ? "git.test.failed" : "git.test.stale"));
        }
        state.contents().ifPresent(this::addContents);
        state.problem().ifPresent(problem -> result.getChildren().add(new ProblemRow(problem, texts)));
        updateAge();
    }

    private void addContents(RepositoryContents contents) {
        String key = "git.contents." + EnumIds.of(contents.ownership(page.clusterName()));
        boolean needsDecision = contents.needsUserDecision(page.clusterName());
        Map<String, String> values = Map.of(
                "branch",
                contents.branch(),
                "count",
                String.valueOf(contents.files().size()),
                "files",
                RepositoryContents.abbreviate(contents.files()),
                "owner",
                contents.writtenFor().orElse(""));
        result.getChildren()
                .add(new IconText(
                        needsDecision ? Icon.WARNING : Icon.INFO,
                        needsDecision ? "h-warn" : "h-muted",
                        texts.get(key, values)));
        if (!contents.heads().isEmpty()) {
            result.getChildren()
                    .add(new IconText(
                            Icon.GIT,
                            "h-muted",
                            texts.get(
                                    "git.branches",
                                    Map.of(
                                            "branches",
                                            RepositoryContents.abbreviate(
                                                    contents.heads().keySet())))));
        }
        if (needsDecision && model.isResultCurrent()) {
            result.getChildren().addAll(Labels.wrapping(texts.get("git.choice"), "h-strong"), choiceButtons());
        }
    }

    /**
     * Creates the buttons offered for a repository with unrelated content. No branch can be selected for a local
     * folder, so there the only choice is another folder.
     */
    private HBox choiceButtons() {
        Button otherRepository = Buttons.withHelp(
                Buttons.of("git-choice-other", Icon.WOULD_CHANGE, texts.get("git.choice.other"), () -> {
                    page.clearRepository();
                    onChooseOtherRepository.run();
                }),
                texts.get("help.git-choice-other"));
        Button dedicatedBranch = Buttons.withHelp(
                Buttons.of(
                        "git-choice-branch",
                        Icon.GIT,
                        texts.get("git.choice.branch", Map.of("branch", model.dedicatedBranch())),
                        page::useDedicatedBranch,
                        Styles.ACCENT),
                texts.get("help.git-choice-branch"));
        return page.kind().getValue() == RepositoryKind.FOLDER
                ? new HBox(8, otherRepository)
                : new HBox(8, dedicatedBranch, otherRepository);
    }

    private void addStatus(Icon icon, String style, String text) {
        result.getChildren().add(new IconText(icon, style, text, style));
    }
}
