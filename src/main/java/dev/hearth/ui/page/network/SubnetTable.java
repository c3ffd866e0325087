// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import dev.hearth.domain.network.AddressMap;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.DiscoveredDevice;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.LazyTooltip;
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
 * A textual alternative to the subnet map, with one row per range of similar consecutive addresses and one per
 * responding device.
 */
final class SubnetTable extends TableView<AddressMap.Segment> {
    private final Texts texts;
    private final AddressOwnerLabels labels;
    private @Nullable AddressMap map;
    private NetworkScanResult occupancy = NetworkScanResult.NONE;

    SubnetTable(Texts texts, AddressOwnerLabels labels) {
        this.texts = texts;
        this.labels = labels;
        setId("map-table");
        setAccessibleText(texts.get("map.table"));
        getStyleClass().addAll(Styles.DENSE, Tweaks.EDGE_TO_EDGE);
        setPlaceholder(new Label(texts.get("map.none")));
        addColumn("addresses", 158, "h-mono", this::addressText);
        addColumn("owner", 126, "h-medium", this::ownersText);
        addColumn(
                "in-use",
                244,
                "",
                run -> findSighting(run).map(labels::describeSightingBriefly).orElse(""));
    }

    /**
     * Updates the rows.
     *
     * @param newOccupancy the devices that were found
     */
    void show(AddressMap addressMap, NetworkScanResult newOccupancy) {
        map = addressMap;
        occupancy = newOccupancy;
        List<AddressMap.Segment> rows = addressMap.segments().stream()
                .flatMap(run -> splitAtDevices(addressMap, run))
                .toList();
        if (!getItems().equals(rows)) {
            getItems().setAll(rows);
        }
        // Refresh even if the rows are equal, because their owners may have changed.
        refresh();
    }

    private Stream<AddressMap.Segment> splitAtDevices(AddressMap addressMap, AddressMap.Segment run) {
        AddressRange range =
                new AddressRange(addressMap.address(run.start()), addressMap.address(run.start() + run.length() - 1));
        List<AddressMap.Segment> parts = new ArrayList<>();
        int start = run.start();
        for (DiscoveredDevice sighting : occupancy.devicesIn(range)) {
            int cell = addressMap.cell(sighting.address()).orElseThrow();
            if (start < cell) {
                parts.add(new AddressMap.Segment(start, cell - start, run.owner(), run.conflict()));
            }
            parts.add(new AddressMap.Segment(cell, 1, run.owner(), run.conflict()));
            start = cell + 1;
        }
        int end = run.start() + run.length();
        return start == end
                ? parts.stream()
                : Stream.concat(
                        parts.stream(),
                        Stream.of(new AddressMap.Segment(start, end - start, run.owner(), run.conflict())));
    }

    private Optional<DiscoveredDevice> findSighting(AddressMap.Segment run) {
        return map == null || run.length() > 1 ? Optional.empty() : occupancy.findDevice(map.address(run.start()));
    }

    /** Formats the range, showing only the differing part of the last address. */
    private String addressText(AddressMap.Segment run) {
        if (map == null) {
            return "";
        }
        String first = map.address(run.start()).toString();
        String last = map.address(run.start() + run.length() - 1).toString();
        int commonPrefix = 0;
        for (int dot = first.indexOf('.');
                dot >= 0 && last.startsWith(first.substring(0, dot + 1));
                dot = first.indexOf('.', dot + 1)) {
            commonPrefix = dot;
        }
        return run.length() == 1 ? first : first + "–" + last.substring(commonPrefix);
    }

    /** Returns all conflicting owners, or the name of the single owner. */
    private String ownersText(AddressMap.Segment run) {
        if (run.conflict() && map != null) {
            return texts.get(
                    "map.table.conflict",
                    Map.of(
                            "owners",
                            map.owners(run.start()).stream()
                                    .map(this::ownerName)
                                    .collect(Collectors.joining(", "))));
        }
        return run.owner().map(this::ownerName).orElseGet(() -> labels.unownedLabel(findSighting(run)));
    }

    /** Returns the full description, including what does not fit into the cell. */
    private String tooltipText(AddressMap.Segment run, String cell) {
        return findSighting(run)
                .map(sighting -> labels.describe(sighting.address(), map == null ? List.of() : map.owners(run.start())))
                .orElse(cell);
    }

    private String ownerName(AddressOwner owner) {
        return owner.kind() == AddressOwner.Kind.NODE ? owner.name() : labels.ownerLabel(owner);
    }

    private void addColumn(String key, double width, String style, Function<AddressMap.Segment, String> text) {
        TableColumn<AddressMap.Segment, String> column = new TableColumn<>(texts.get("map.table." + key));
        column.setId("map-table-" + key);
        column.setPrefWidth(width);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(row -> new SimpleStringProperty(text.apply(row.getValue())));
        column.setCellFactory(ignored -> new TableCell<>() {
            {
                getStyleClass().add(style);
            }

            @Override
            protected void updateItem(@Nullable String item, boolean empty) {
                super.updateItem(item, empty);
                setText(empty ? null : item);
                LazyTooltip.install(
                        this,
                        () -> empty
                                        || item == null
                                        || getTableRow() == null
                                        || getTableRow().getItem() == null
                                ? ""
                                : tooltipText(getTableRow().getItem(), item));
            }
        });
        getColumns().add(column);
    }
}
