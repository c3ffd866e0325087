// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.Quorum;
import dev.hearth.text.BudgetText;
import dev.hearth.text.QuorumText;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.review.ReviewViewModel.State;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/** What the cluster will bear, how long it takes, what it brings and may do, and what is left alone. */
final class FactsColumn extends Column {
    private final ReviewViewModel model;
    private final Texts texts;
    private final VBox quorum = new Column(4);
    private final VBox untouched = new Column(6);
    private final PlatformFacts facts;
    private final PlatformCard platform;
    // What is shown: a look tells a hundred times, and mostly nothing here changes.
    private Optional<Quorum> standing = Optional.empty();
    private List<String> left = List.of();

    FactsColumn(ReviewViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        facts = new PlatformFacts(texts);
        platform = new PlatformCard(texts);
        untouched.setId("review-untouched");
        setSpacing(16);
        getChildren()
                .addAll(
                        new Card(Icon.SHIELD, texts.get("review.quorum.title"), quorum),
                        new TimeCard(model, texts),
                        new DownloadsCard(model, texts),
                        new RightsCard(model, texts),
                        platform,
                        new Card(Icon.UNTOUCHED, texts.get("review.untouched.title"), untouched));
        model.stateProperty().subscribe(this::show);
    }

    private void show(State state) {
        if (!model.quorum().equals(standing)) {
            standing = model.quorum();
            quorum.getChildren().setAll(standing.stream().map(this::sentence).toList());
        }
        platform.show(model.spec()
                .map(spec -> facts.of(spec, state.dry().evidence(BudgetText.STEP)))
                .orElse(List.of()));
        List<String> lines = new Untouched(texts).of(model.spec(), state);
        if (!lines.equals(left)) {
            left = lines;
            untouched
                    .getChildren()
                    .setAll(lines.stream()
                            .map(line -> new Fact(Icon.UNTOUCHED, "h-muted", line, "h-small"))
                            .toList());
        }
    }

    private Node sentence(Quorum some) {
        boolean good = some.highlyAvailable();
        return new Fact(good ? Icon.OK : Icon.WARNING, good ? "h-done" : "h-warn", QuorumText.of(some, texts));
    }
}
