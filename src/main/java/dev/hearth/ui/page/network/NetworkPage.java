// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.problem.Field;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Columns;
import dev.hearth.ui.component.PageScroll;
import dev.hearth.ui.component.TextRow;
import dev.hearth.ui.component.UndoButtons;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.Ticker;
import dev.hearth.ui.wizard.Page;
import dev.hearth.ui.wizard.PageLogic;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Addresses as fields at the left and as a map at the right. */
public final class NetworkPage implements Page {
    private static final List<String> KEYS = List.of(
            "name",
            "network.subnet",
            "network.gateway",
            "network.dns",
            "network.dhcp",
            "network.reserved",
            "network.vip",
            "network.pool",
            "network.traefik",
            "network.api-name");

    /** Form and map side by side, in pixels. */
    private static final double BOTH = 740;

    /** Ages are in minutes. */
    private static final Duration TICK = Duration.ofSeconds(10);

    private final NetworkViewModel model;
    private final List<TextRow> rows = new ArrayList<>();
    private final LookLine looking;
    private final Node view;

    public NetworkPage(NetworkViewModel model, Texts texts, InstantSource clock) {
        this.model = model;
        Card form = new Card(Icon.CLUSTER, texts.get("network.form.title"))
                .withTools(Buttons.says(
                        Buttons.of("propose", Icon.PROPOSE, texts.get("network.propose"), model::propose),
                        texts.get("help.propose")));
        form.setSpacing(7);
        for (String key : KEYS) {
            TextRow row = new TextRow(model.field(key), key, texts, key.equals("name") ? "h-name" : "h-mono");
            if (key.equals("network.vip")) {
                row.saying(model.apiNode()
                        .map(node -> node.isEmpty() ? "" : texts.get("input.network.vip.own", Map.of("node", node))));
            }
            if (key.startsWith("network.") && !key.equals("network.subnet")) {
                String usual = row.input().getPromptText();
                row.over(model.claimsProperty()
                        .map(claims ->
                                claims.map(some -> Example.of(key, usual, some)).orElse("")));
            }
            rows.add(row);
            form.getChildren().add(row);
        }
        // As high as its fields, however long the other side is.
        VBox left = new Column(form);
        left.setPrefWidth(424);
        left.setMinWidth(384);
        UndoButtons undo = new UndoButtons("network", model.history(), texts);
        OwnerWords words = new OwnerWords(texts, model.look(), clock);
        looking = new LookLine(model.look(), texts, clock);
        MapCard map = new MapCard(model, words, undo, looking, texts);
        ConflictsCard conflicts = new ConflictsCard(model, words, texts);
        RouterCard router = new RouterCard(model, texts, clock);
        VBox right = new Column(16, map, conflicts, router);
        right.setPrefWidth(576);
        VBox.setVgrow(map, Priority.ALWAYS);
        HBox.setHgrow(right, Priority.ALWAYS);
        view = PageScroll.around(new Columns(left, right, BOTH));
        view.setId("network-scroll");
        Ticker.whileShown(view, TICK, () -> {
            looking.tick();
            map.tick();
            conflicts.tick();
            router.tick();
        });
        undo.listen(view);
    }

    @Override
    public PageLogic logic() {
        return model;
    }

    @Override
    public Node view() {
        looking.tick();
        return view;
    }

    @Override
    public void focus(Field field) {
        rows.stream()
                .filter(row -> row.model().field().equals(field))
                .findFirst()
                .ifPresent(row -> row.input().requestFocus());
    }

    @Override
    public void focusFirst() {
        rows.getFirst().input().requestFocus();
    }
}
