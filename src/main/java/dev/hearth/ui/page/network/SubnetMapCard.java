// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressMap;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.i18n.Texts;
import dev.hearth.support.OperatingSystem;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.SegmentedControl;
import dev.hearth.ui.control.UndoButtons;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.subnetmap.AddressBar;
import dev.hearth.ui.subnetmap.SubnetMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * The subnet map with its address bar, its legend and a description of the address under the pointer or keyboard
 * cursor.
 */
final class SubnetMapCard extends VBox {
    /** The height in pixels below which the numbers no longer fit their cells. */
    private static final double MIN_MAP_HEIGHT = 216;

    private final NetworkViewModel model;
    private final Texts texts;
    private final Card card;
    private final AddressBar bar;
    private final SubnetMap map;
    private final SubnetTable table;
    private final SubnetMapLegend legend;
    private final Label placeholder = Labels.wrapping("", "h-muted");
    private boolean tableMode;

    SubnetMapCard(NetworkViewModel model, AddressOwnerLabels labels, UndoButtons undo, Label scanStatus, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.map = new SubnetMap(labels);
        this.legend = new SubnetMapLegend(texts);
        map.setId("subnet-map");
        map.onMoved(model::move);
        map.onDropped(model.history()::commit);
        map.setMinSize(300, MIN_MAP_HEIGHT);
        map.setPrefSize(300, MIN_MAP_HEIGHT);
        bar = new AddressBar(kind -> texts.get("legend." + kind.id()));
        bar.setId("address-bar");
        bar.onMoved(model::move);
        bar.onDropped(model.history()::commit);
        String hint = texts.get(OperatingSystem.current() == OperatingSystem.MACOS ? "map.hint.macos" : "map.hint");
        Label cursorLabel = Labels.wrapping("", "h-small", "h-muted");
        cursorLabel.setId("map-cursor");
        cursorLabel
                .textProperty()
                .bind(Bindings.when(map.descriptionProperty().isEmpty())
                        .then(hint)
                        .otherwise(map.descriptionProperty()));
        // Reserve the hint's space, so that the layout does not shift when an address replaces it.
        Label spacer = Labels.wrapping(hint, "h-small");
        spacer.setVisible(false);
        StackPane cursorArea = new StackPane(spacer, cursorLabel);
        cursorArea.setAlignment(Pos.TOP_LEFT);
        HBox tools = new HBox(8, scanStatus, Labels.spacer(), undo, zoomButtons());
        tools.setAlignment(Pos.CENTER_LEFT);
        undo.setMinWidth(USE_PREF_SIZE);
        undo.setAlignment(Pos.CENTER);
        table = new SubnetTable(texts, labels);
        table.setVisible(false);
        StackPane stack = new StackPane(map, table, placeholder);
        table.setPrefHeight(MIN_MAP_HEIGHT);
        VBox.setVgrow(stack, Priority.ALWAYS);
        // These parts explain the map. The table needs their space.
        for (Node part : List.of(bar, cursorArea, legend)) {
            part.visibleProperty().bind(map.visibleProperty());
            part.managedProperty().bind(part.visibleProperty());
        }
        SegmentedControl viewSwitch = new SegmentedControl(
                        "map-as",
                        texts.get("map.as"),
                        List.of("map", "table"),
                        List.of(texts.get("map.as.map"), texts.get("map.as.table")))
                .compact();
        viewSwitch.onSelected(index -> {
            tableMode = index == 1;
            show(model.claimsProperty().get());
        });
        card = new Card(Icon.NETWORK, "", bar, stack, legend, cursorArea, tools).withHeaderControls(viewSwitch);
        card.setSpacing(6);
        card.getStyleClass().add("h-map-card");
        VBox.setVgrow(card, Priority.ALWAYS);
        getChildren().add(card);
        model.claimsProperty().addListener((observable, oldValue, newValue) -> show(newValue));
        model.scan()
                .occupancy()
                .addListener((observable, oldValue, newValue) ->
                        show(model.claimsProperty().get()));
        model.scan()
                .addressesInUseProperty()
                .subscribe(() -> show(model.claimsProperty().get()));
        model.scan().vendorsProperty().addListener((observable, oldValue, newValue) -> updateSightings());
        show(model.claimsProperty().get());
    }

    /** Updates the displayed ages and vendors of the devices that responded. */
    void updateSightings() {
        map.updateDescription();
        table.refresh();
    }

    /** Creates the zoom buttons, for subnets with too many addresses to label every cell. */
    private HBox zoomButtons() {
        var out = Buttons.iconOnly("map-zoom-out", Icon.ZOOM_OUT, texts.get("map.zoom.out"), () -> map.zoom(false));
        var in = Buttons.iconOnly("map-zoom-in", Icon.ZOOM_IN, texts.get("map.zoom.in"), () -> map.zoom(true));
        var fit = Buttons.iconOnly("map-whole", Icon.FIT, texts.get("map.zoom.whole"), map::showWholeSubnet);
        in.disableProperty().bind(map.zoomProperty().map(value -> !value.canZoomIn()));
        out.disableProperty().bind(map.zoomProperty().map(value -> !value.canZoomOut()));
        fit.disableProperty().bind(out.disableProperty());
        HBox buttons = new HBox(2, out, in, fit);
        buttons.setMinWidth(USE_PREF_SIZE);
        buttons.visibleProperty().bind(map.zoomProperty().map(SubnetMap.ZoomState::isZoomable));
        buttons.managedProperty().bind(buttons.visibleProperty());
        return buttons;
    }

    private void show(Optional<AddressClaims> claims) {
        NetworkScanResult occupancy = model.scan().occupancy().getValue();
        Set<Ipv4> responding = occupancy.devices().keySet();
        Set<Ipv4> occupied = model.scan().occupiedAddresses();
        map.show(claims, responding, occupied);
        claims.ifPresent(current -> bar.show(current, occupied));
        legend.show(claims, !responding.isEmpty());
        card.title()
                .setText(claims.map(value -> texts.get("map.title", Map.of("subnet", value.subnet())))
                        .orElse(texts.get("map.title.none")));
        boolean tooLarge = claims.isPresent() && claims.get().subnet().prefix() < AddressMap.MIN_PREFIX;
        placeholder.setText(claims.isEmpty() ? texts.get("map.none") : tooLarge ? texts.get("map.large") : "");
        map.setVisible(placeholder.getText().isEmpty() && !tableMode);
        table.setVisible(placeholder.getText().isEmpty() && tableMode);
        if (table.isVisible()) {
            claims.map(current -> AddressMap.of(current, occupied)).ifPresent(value -> table.show(value, occupancy));
        }
    }
}
