// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import dev.hearth.domain.net.AddressMap;
import dev.hearth.domain.net.AddressRange;
import dev.hearth.domain.net.Occupancy;
import dev.hearth.domain.net.Owner;
import dev.hearth.domain.net.Sighting;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Hint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.jspecify.annotations.Nullable;

/**
 * The map for whoever reads rather than sees: addresses that follow each other and are alike, a row each; and one for
 * each machine that answers.
 */
final class MapTable extends TableView<AddressMap.Run> {
    private final Texts texts;
    private final OwnerWords words;
    private @Nullable AddressMap map;
    private Occupancy seen = Occupancy.NONE;

    MapTable(Texts texts, OwnerWords words) {
        this.texts = texts;
        this.words = words;
        setId("map-table");
        setAccessibleText(texts.get("map.table"));
        getStyleClass().addAll(Styles.DENSE, Tweaks.EDGE_TO_EDGE);
        setPlaceholder(new Label(texts.get("map.none")));
        column("addresses", 158, "h-mono", this::addresses);
        column("owner", 126, "h-medium", this::owners);
        column("answers", 244, "", run -> answer(run).map(words::brief).orElse(""));
    }

    /** @param who was seen */
    void show(AddressMap shown, Occupancy who) {
        map = shown;
        seen = who;
        List<AddressMap.Run> rows =
                shown.runs().stream().flatMap(run -> apart(shown, run)).toList();
        if (!getItems().equals(rows)) {
            getItems().setAll(rows);
        }
        // A row may read as before and have other owners.
        refresh();
    }

    private Stream<AddressMap.Run> apart(AddressMap shown, AddressMap.Run run) {
        AddressRange range =
                new AddressRange(shown.address(run.start()), shown.address(run.start() + run.length() - 1));
        List<AddressMap.Run> parts = new ArrayList<>();
        int start = run.start();
        for (Sighting one : seen.in(range)) {
            int cell = shown.cell(one.address()).orElseThrow();
            if (start < cell) {
                parts.add(new AddressMap.Run(start, cell - start, run.owner(), run.conflict()));
            }
            parts.add(new AddressMap.Run(cell, 1, run.owner(), run.conflict()));
            start = cell + 1;
        }
        int end = run.start() + run.length();
        return start == end
                ? parts.stream()
                : Stream.concat(
                        parts.stream(), Stream.of(new AddressMap.Run(start, end - start, run.owner(), run.conflict())));
    }

    private Optional<Sighting> answer(AddressMap.Run run) {
        return map == null || run.length() > 1 ? Optional.empty() : seen.at(map.address(run.start()));
    }

    /** The last one only with what differs from the first. */
    private String addresses(AddressMap.Run run) {
        if (map == null) {
            return "";
        }
        String first = map.address(run.start()).toString();
        String last = map.address(run.start() + run.length() - 1).toString();
        int same = 0;
        for (int dot = first.indexOf('.');
                dot >= 0 && last.startsWith(first.substring(0, dot + 1));
                dot = first.indexOf('.', dot + 1)) {
            same = dot;
        }
        return run.length() == 1 ? first : first + "–" + last.substring(same);
    }

    /** All that are in each other's way, or the one that it is with its name. */
    private String owners(AddressMap.Run run) {
        if (run.conflict() && map != null) {
            return texts.get(
                    "map.table.conflict",
                    Map.of(
                            "owners",
                            map.owners(run.start()).stream().map(this::owner).collect(Collectors.joining(", "))));
        }
        return run.owner().map(this::owner).orElseGet(() -> words.nobodys(answer(run)));
    }

    /** Also what has no room in its cell. */
    private String whole(AddressMap.Run run, String cell) {
        return answer(run)
                .map(one -> words.cell(one.address(), map == null ? List.of() : map.owners(run.start())))
                .orElse(cell);
    }

    private String owner(Owner owner) {
        return owner.kind() == Owner.Kind.NODE ? owner.name() : words.kind(owner);
    }

    private void column(String key, double width, String style, Function<AddressMap.Run, String> text) {
        TableColumn<AddressMap.Run, String> column = new TableColumn<>(texts.get("map.table." + key));
        column.setId("map-table-" + key);
        column.setPrefWidth(width);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(row -> new SimpleStringProperty(text.apply(row.getValue())));
        column.setCellFactory(all -> new TableCell<>() {
            {
                getStyleClass().add(style);
            }

            @Override
            protected void updateItem(@Nullable String item, boolean empty) {
                super.updateItem(item, empty);
                setText(empty ? null : item);
                Hint.on(
                        this,
                        () -> empty
                                        || item == null
                                        || getTableRow() == null
                                        || getTableRow().getItem() == null
                                ? ""
                                : whole(getTableRow().getItem(), item));
            }
        });
        getColumns().add(column);
    }
}
