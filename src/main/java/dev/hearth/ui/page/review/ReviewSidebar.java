// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.cluster.WellKnownStepIds;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.i18n.QuorumText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.review.ReviewViewModel.State;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/**
 * The sidebar of the Review page: fault tolerance, duration, downloads, permissions, platform settings and what stays
 * unchanged.
 */
final class ReviewSidebar extends VBox {
    private final ReviewViewModel model;
    private final Texts texts;
    private final VBox quorum = new VBox(4);
    private final VBox unchanged = new VBox(6);
    private final PlatformSummary facts;
    private final SummaryGrid platform;
    // The displayed values are cached, because a dry run sends about a hundred updates and most change nothing here.
    private Optional<Quorum> shownQuorum = Optional.empty();
    private List<String> shownUnchanged = List.of();

    ReviewSidebar(ReviewViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        facts = new PlatformSummary(texts);
        platform = new SummaryGrid("review.platform.", texts);
        Card platformCard = new Card(Icon.CLUSTER, texts.get("review.platform.title"), platform);
        platformCard.visibleProperty().bind(platform.visibleProperty());
        platformCard.managedProperty().bind(platform.visibleProperty());
        unchanged.setId("review-untouched");
        setSpacing(16);
        getChildren()
                .addAll(
                        new Card(Icon.SHIELD, texts.get("review.quorum.title"), quorum),
                        new DurationEstimateCard(model, texts),
                        new DownloadsCard(model, texts),
                        new PermissionsCard(model, texts),
                        platformCard,
                        new Card(Icon.UNTOUCHED, texts.get("review.untouched.title"), unchanged));
        model.stateProperty().subscribe(this::show);
    }

    private void show(State state) {
        if (!model.quorum().equals(shownQuorum)) {
            shownQuorum = model.quorum();
            quorum.getChildren()
                    .setAll(shownQuorum.stream().map(this::quorumRow).toList());
        }
        platform.show(model
                .spec()
                .map(spec -> facts.rows(
                        spec,
                        state.dryRun().evidence(WellKnownStepIds.CERTIFICATE).map(StepObservation::message)))
                .orElse(List.of())
                .stream()
                .filter(PlatformSummary.Row::isDetail)
                .toList());
        List<String> lines = new UnchangedItemsText(texts).lines(model.spec(), state);
        if (!lines.equals(shownUnchanged)) {
            shownUnchanged = lines;
            unchanged
                    .getChildren()
                    .setAll(lines.stream()
                            .map(line -> new IconText(Icon.UNTOUCHED, "h-muted", line, "h-small"))
                            .toList());
        }
    }

    private Node quorumRow(Quorum current) {
        boolean good = current.isHighlyAvailable();
        return new IconText(good ? Icon.OK : Icon.WARNING, good ? "h-done" : "h-warn", QuorumText.of(current, texts));
    }
}
