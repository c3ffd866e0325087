// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/** A card that lists the cluster's nodes and says whether the data is current. */
public final class MembersCard extends VBox {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

    private final Texts texts;
    private final Subscription subscription;

    /**
     * Creates the card.
     *
     * @param idPrefix the prefix of the ids of its controls
     * @param fallback the members to show until newer data is available
     */
    public MembersCard(
            String idPrefix,
            List<ClusterMember> fallback,
            ObservableValue<Optional<ClusterNodeWatch.State>> source,
            Texts texts) {
        this.texts = texts;
        MembersTable table = new MembersTable(idPrefix + "-members", fallback, texts);
        Label statusLabel = Labels.wrapping("", "h-muted", "h-small");
        statusLabel.setId(idPrefix + "-live");
        Card card = new Card(Icon.NODES, texts.get("members.title"), table).withHeaderControls(statusLabel);
        card.setSpacing(9);
        // Wrap the status note instead of truncating the title.
        card.title().setMinWidth(USE_PREF_SIZE);
        VBox.setVgrow(card, Priority.ALWAYS);
        getChildren().add(card);
        subscription = source.subscribe(state -> {
            table.setMembers(state.map(ClusterNodeWatch.State::members).orElse(fallback));
            statusLabel.setText(state.map(this::statusText)
                    .orElseGet(() -> fallback.isEmpty() ? "" : texts.get("members.live.not")));
            statusLabel.setGraphic(
                    state.filter(current -> current.unreachableSince().isEmpty())
                                    .isPresent()
                            ? Icon.OK.create("h-done")
                            : state.filter(current -> !current.needsSecret()).isPresent()
                                    ? Icon.WARNING.create("h-warn")
                                    : Icon.PENDING.create("h-waiting"));
        });
    }

    /** Stops updating the card and keeps its current content. */
    public void dispose() {
        subscription.unsubscribe();
    }

    private String statusText(ClusterNodeWatch.State state) {
        return state.needsSecret()
                ? texts.get("members.live.secret-needed")
                : state.unreachableSince()
                        .map(since -> texts.get("members.live.unreachable", Map.of("time", TIME.format(since))))
                        .orElseGet(() -> texts.get("members.live"));
    }
}
