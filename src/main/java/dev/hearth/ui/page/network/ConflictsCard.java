// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.net.AddressPlan;
import dev.hearth.domain.net.Conflict;
import dev.hearth.domain.net.ConflictCode;
import dev.hearth.domain.net.DhcpAdvice;
import dev.hearth.domain.net.Owner;
import dev.hearth.domain.net.Sighting;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Which addresses collide, with both owners; and what to enter at the router. */
final class ConflictsCard extends Column {
    private final NetworkViewModel model;
    private final Texts texts;
    private final OwnerWords words;
    private final VBox rows = new Column(8);
    /** What is said of machines that answer, with their ages. */
    private final Map<CheckBox, Sighting> machines = new HashMap<>();

    ConflictsCard(NetworkViewModel model, OwnerWords words, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.words = words;
        rows.setId("conflicts");
        Card card = new Card(Icon.SHIELD, texts.get("network.check.title"), rows);
        VBox.setVgrow(card, Priority.ALWAYS);
        getChildren().add(card);
        model.claimsProperty().addListener((all, was, is) -> show());
        model.noRoom().addListener((all, was, is) -> show());
        model.look().busyProperty().addListener((all, was, is) -> show());
        model.look().vendorsProperty().addListener((all, was, is) -> tick());
        show();
    }

    /** Says ages and makers anew; who has the focus keeps it. */
    void tick() {
        machines.forEach((tick, one) -> tick.setText(one.address() + " (" + words.seen(one) + ")"));
    }

    /** The rows are made anew; who has the focus keeps it, also when a key took back what was ticked. */
    private void show() {
        Optional<String> focused = machines.keySet().stream()
                .filter(Node::isFocused)
                .map(Node::getId)
                .findFirst();
        rows();
        focused.map(id -> lookup("#" + id)).ifPresent(Node::requestFocus);
    }

    private void rows() {
        List<Conflict> conflicts = model.conflicts().getValue();
        rows.getChildren().clear();
        machines.clear();
        if (model.noRoom().getValue()) {
            rows.getChildren().add(row(Icon.WARNING, "h-warn", texts.get("network.no-room")));
        }
        for (Conflict conflict : conflicts) {
            boolean blocks = conflict.code() != ConflictCode.POOL_TOO_SMALL;
            rows.getChildren()
                    .add(row(
                            blocks ? Icon.ERROR : Icon.WARNING,
                            blocks ? "h-failed" : "h-warn",
                            words.conflict(conflict)));
        }
        model.look().busyProperty().get().forEach(some -> rows.getChildren().add(busy(some)));
        boolean busy = model.look().busyProperty().get().stream().anyMatch(some -> !some.mine());
        if (conflicts.isEmpty() && model.plan().isPresent() && !busy) {
            rows.getChildren().add(row(Icon.OK, "h-done", texts.get("network.no-conflicts")));
        } else if (conflicts.isEmpty() && model.plan().isEmpty()) {
            rows.getChildren().add(row(Icon.PENDING, "h-muted", texts.get("network.incomplete")));
        }
        tick();
        recipe().ifPresent(recipe -> rows.getChildren().add(row(Icon.INFO, "h-running", recipe)));
    }

    /** Somebody answers at planned addresses; it may be a machine of the user's that will be gone. */
    private Node busy(LookViewModel.Busy some) {
        String said = texts.get("network.busy", Map.of("owner", words.kind(some.owner())));
        VBox all =
                new Column(4, row(some.mine() ? Icon.INFO : Icon.WARNING, some.mine() ? "h-running" : "h-warn", said));
        some.by().forEach(one -> all.getChildren().add(indented(mine(some, one, said))));
        return all;
    }

    private CheckBox mine(LookViewModel.Busy some, Sighting one, String said) {
        String id = "busy-" + one.address().toString().replace('.', '-');
        CheckBox mine = new CheckBox();
        mine.setId(id);
        mine.setWrapText(true);
        mine.setMinHeight(USE_PREF_SIZE);
        mine.setSelected(some.own().contains(one.address()));
        mine.accessibleTextProperty().bind(mine.textProperty().map(text -> said + " " + text));
        mine.setOnAction(event -> model.look().mine(one, mine.isSelected()));
        Buttons.says(mine, texts.get(some.owner().equals(Owner.VIP) ? "help.busy.vip" : "help.busy"));
        machines.put(mine, one);
        return mine;
    }

    private static Node indented(Node node) {
        HBox box = new HBox(node);
        box.getStyleClass().add("h-finding-detail");
        return box;
    }

    private Optional<String> recipe() {
        if (model.plan().filter(plan -> plan.lan().dhcp() == null).isPresent()) {
            return Optional.of(texts.get("network.router.unknown"));
        }
        return model.plan()
                .flatMap(plan -> DhcpAdvice.of(plan)
                        .map(advice -> texts.get(
                                "network.router." + change(plan, advice),
                                Map.of(
                                        "first",
                                        advice.enter().first().toString(),
                                        "last",
                                        advice.enter().last().toString()))));
    }

    /** A node may stay in the range where its address is reserved; the shared address and the pool may not. */
    private String change(AddressPlan plan, DhcpAdvice advice) {
        boolean nodes = model.conflicts().getValue().isEmpty()
                && plan.lan().nodes().values().stream().anyMatch(advice.present()::contains);
        return !advice.changes() ? "keep" : nodes ? "nodes" : "change";
    }

    private static Node row(Icon icon, String style, String text) {
        var label = Words.of(text);
        HBox.setHgrow(label, Priority.ALWAYS);
        HBox row = new HBox(10, icon.picture(style), label);
        row.setAlignment(Pos.TOP_LEFT);
        row.setAccessibleText(text);
        return row;
    }
}
