// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.git;

import dev.hearth.domain.message.EnumIds;
import dev.hearth.domain.problem.Severity;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.ProblemView;
import dev.hearth.ui.control.TestResultPane;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.git.GitConnectionTestViewModel.Phase;
import dev.hearth.ui.page.git.GitConnectionTestViewModel.State;
import java.util.Map;
import javafx.beans.value.ObservableValue;

/** Tests the connection to the repository and describes its contents. */
final class GitConnectionTestPane extends TestResultPane {

    private final GitViewModel page;
    private final GitConnectionTestViewModel model;
    private final Texts texts;
    private final Runnable onChooseOtherRepository;
    private final ObservableValue<State> displayedState;

    GitConnectionTestPane(GitViewModel page, Texts texts, Runnable onChooseOtherRepository) {
        super(
                "git-test",
                Buttons.withHelp(Buttons.of("git-test", "", page::toggleConnectionTest), texts.get("help.git-test")));
        this.onChooseOtherRepository = onChooseOtherRepository;
        this.page = page;
        this.model = page.connectionTest();
        this.texts = texts;
        visibleProperty().bind(page.kind().map(kind -> kind != RepositoryKind.NONE));
        // The label follows the undelayed state, so that it always matches the button's action.
        button().textProperty()
                .bind(model.stateProperty()
                        .map(state -> texts.get(state.phase() == Phase.TESTING ? "git.test.stop" : "git.test")));
        displayedState =
                DelayedBusyIndicator.of(model.stateProperty(), state -> state.phase() == Phase.TESTING, State.notRun());
        displayedState.subscribe(_ -> show());
        page.gitProperty().subscribe(this::show);
        page.field(GitViewModel.TOKEN).textProperty().subscribe(this::show);
    }

    private void show() {
        State state = displayedState.getValue();
        if (state.phase() == Phase.NOT_RUN || state.phase() == Phase.READING_KEY) {
            showStatus(
                    Icon.NOT_CHECKED,
                    "h-muted",
                    texts.get(isFolder() ? "git.test.not-run.folder" : "git.test.not-run"));
        } else if (state.phase() == Phase.TESTING) {
            showStatus(Icon.RUNNING, "h-running", texts.get("git.test.running"));
        } else if (!model.isResultCurrent()) {
            showStatus(Icon.STALE, "h-warn", texts.get("git.test.stale"));
        } else if (state.contents().isPresent()) {
            showContents(state.contents().get());
        } else {
            showStatus(Icon.ERROR, "h-failed", texts.get("git.test.failed"));
            state.problem().ifPresent(problem -> getChildren().add(ProblemView.of(problem, texts)));
        }
    }

    private void showContents(RepositoryContents contents) {
        String found = texts.get(
                "git.contents." + EnumIds.of(contents.ownership(page.clusterName())),
                Map.of(
                        "branch", contents.branch(),
                        "count", contents.files().size(),
                        "files", RepositoryContents.abbreviate(contents.files()),
                        "owner", contents.writtenFor().orElse("")));
        if (!contents.needsUserDecision(page.clusterName())) {
            showStatus(Icon.OK, "h-done", texts.get("git.test.reached") + " " + found);
            return;
        }
        showStatus(
                Icon.INFO,
                "h-muted",
                texts.get("git.test.reached") + " "
                        + texts.get(
                                "git.branches",
                                Map.of(
                                        "branches",
                                        RepositoryContents.abbreviate(
                                                contents.heads().keySet()))));
        ProblemView choice = new ProblemView(
                        Severity.BLOCKING, texts.get(isFolder() ? "git.choice.folder" : "git.choice"), found, texts)
                .withLinks(Buttons.withHelp(
                        Buttons.link("git-choice-other", texts.get("git.choice.other"), () -> {
                            page.clearRepository();
                            onChooseOtherRepository.run();
                        }),
                        texts.get("help.git-choice-other")));
        // No branch can be selected for a local folder.
        if (!isFolder()) {
            choice.withAction(Buttons.withHelp(
                    Buttons.of(
                            "git-choice-branch",
                            texts.get("git.choice.branch", Map.of("branch", model.dedicatedBranch())),
                            page::useDedicatedBranch),
                    texts.get("help.git-choice-branch")));
        }
        getChildren().add(choice);
    }

    private boolean isFolder() {
        return page.kind().getValue() == RepositoryKind.FOLDER;
    }
}
