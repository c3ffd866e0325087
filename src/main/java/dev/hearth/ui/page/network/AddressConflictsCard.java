// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.network.AddressConflict;
import dev.hearth.domain.network.AddressConflictCode;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressPlan;
import dev.hearth.domain.network.DhcpRangeAdvice;
import dev.hearth.domain.network.DiscoveredDevice;
import dev.hearth.i18n.Texts;
import dev.hearth.support.OperatingSystem;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemViews;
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

/** Lists IP address conflicts with both owners, and the DHCP range to configure on the router. */
final class AddressConflictsCard extends VBox {
    private final NetworkViewModel model;
    private final Texts texts;
    private final AddressOwnerLabels labels;
    private final VBox rows = new VBox(8);
    /** The checkboxes of the devices that responded to a scan. Their labels say how long ago each device responded. */
    private final Map<CheckBox, DiscoveredDevice> deviceCheckBoxes = new HashMap<>();

    AddressConflictsCard(NetworkViewModel model, AddressOwnerLabels labels, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.labels = labels;
        rows.setId("conflicts");
        Card card = new Card(Icon.SHIELD, texts.get("network.check.title"), rows);
        VBox.setVgrow(card, Priority.ALWAYS);
        getChildren().add(card);
        model.claimsProperty().addListener((observable, oldValue, newValue) -> show());
        model.noFreeAddressesProperty().addListener((observable, oldValue, newValue) -> show());
        model.scan().addressesInUseProperty().addListener((observable, oldValue, newValue) -> show());
        model.offlineProperty().subscribe(this::show);
        model.scan().occupancy().subscribe(this::show);
        model.scan().stateProperty().addListener((observable, oldValue, newValue) -> {
            if (!oldValue.lastScan().equals(newValue.lastScan())) {
                show();
            }
        });
        model.scan().vendorsProperty().addListener((observable, oldValue, newValue) -> updateDeviceLabels());
        show();
    }

    /** Updates ages and vendors in place, which preserves the focus. */
    void updateDeviceLabels() {
        deviceCheckBoxes.forEach((checkBox, sighting) ->
                checkBox.setText(sighting.address() + " (" + labels.describeSighting(sighting) + ")"));
    }

    /** Rebuilds the rows and restores the focus, also when a keyboard shortcut has undone a checkbox change. */
    private void show() {
        Optional<String> focused = deviceCheckBoxes.keySet().stream()
                .filter(Node::isFocused)
                .map(Node::getId)
                .findFirst();
        rebuildRows();
        focused.map(id -> lookup("#" + id)).ifPresent(Node::requestFocus);
    }

    private void rebuildRows() {
        List<AddressConflict> conflicts = model.conflicts().getValue();
        rows.getChildren().clear();
        deviceCheckBoxes.clear();
        boolean unverified = model.offlineProperty().get() || model.scan().isScanInconclusive();
        if (unverified) {
            String noResponse = OperatingSystem.current() == OperatingSystem.MACOS
                    ? "network.no-response.macos"
                    : "network.no-response";
            String key = model.offlineProperty().get() ? "network.offline" : noResponse;
            rows.getChildren().add(problemRow("network", Icon.WARNING, "h-warn", texts.get(key)));
        }
        if (model.noFreeAddressesProperty().getValue()) {
            rows.getChildren().add(problemRow("no-free-ips", Icon.WARNING, "h-warn", texts.get("network.no-free-ips")));
        }
        for (AddressConflict conflict : conflicts) {
            boolean blocks = conflict.code() != AddressConflictCode.POOL_TOO_SMALL;
            rows.getChildren()
                    .add(problemRow(
                            "conflict-" + conflicts.indexOf(conflict),
                            blocks ? Icon.ERROR : Icon.WARNING,
                            blocks ? "h-failed" : "h-warn",
                            labels.describeConflict(conflict)));
        }
        model.scan()
                .addressesInUseProperty()
                .get()
                .forEach(usage -> rows.getChildren().add(inUseRow(usage)));
        boolean anyForeign =
                model.scan().addressesInUseProperty().get().stream().anyMatch(usage -> !usage.areAllOwned());
        if (conflicts.isEmpty() && model.plan().isPresent() && !anyForeign && !unverified) {
            rows.getChildren().add(row(Icon.OK, "h-done", texts.get("network.no-conflicts")));
        } else if (conflicts.isEmpty() && model.plan().isEmpty()) {
            rows.getChildren().add(row(Icon.PENDING, "h-muted", texts.get("network.incomplete")));
        }
        updateDeviceLabels();
        routerAdvice().ifPresent(advice -> rows.getChildren().add(row(Icon.INFO, "h-running", advice)));
    }

    /**
     * Creates the row for planned addresses that are in use. The user can mark the device as their own, for example if
     * they are going to remove it.
     */
    private Node inUseRow(NetworkScanViewModel.AddressesInUse usage) {
        String message = texts.get("network.in-use", Map.of("owner", labels.ownerLabel(usage.owner())));
        VBox box = new VBox(
                4,
                ProblemViews.withCopyButton(
                        row(
                                usage.areAllOwned() ? Icon.INFO : Icon.WARNING,
                                usage.areAllOwned() ? "h-running" : "h-warn",
                                message),
                        "problem-in-use-" + usage.owner().kind().id() + "-copy",
                        () -> (message + "\n" + usage.describeForeignDevices()).strip(),
                        texts));
        usage.devices()
                .forEach(sighting -> box.getChildren().add(indented(ownDeviceCheckBox(usage, sighting, message))));
        return box;
    }

    private CheckBox ownDeviceCheckBox(
            NetworkScanViewModel.AddressesInUse usage, DiscoveredDevice sighting, String message) {
        String id = "in-use-" + sighting.address().toString().replace('.', '-');
        CheckBox checkBox = new CheckBox();
        checkBox.setId(id);
        checkBox.setWrapText(true);
        checkBox.setMinHeight(USE_PREF_SIZE);
        checkBox.setSelected(usage.ownAddresses().contains(sighting.address()));
        checkBox.accessibleTextProperty().bind(checkBox.textProperty().map(text -> message + " " + text));
        checkBox.setOnAction(event -> model.scan().setOwnDevice(sighting, checkBox.isSelected()));
        Buttons.withHelp(
                checkBox, texts.get(usage.owner().equals(AddressOwner.VIP) ? "help.in-use.vip" : "help.in-use"));
        deviceCheckBoxes.put(checkBox, sighting);
        return checkBox;
    }

    private static Node indented(Node node) {
        HBox box = new HBox(node);
        box.getStyleClass().add("h-finding-detail");
        return box;
    }

    private Optional<String> routerAdvice() {
        if (model.plan().filter(plan -> plan.lan().dhcp() == null).isPresent()) {
            return Optional.of(texts.get("network.router.unknown"));
        }
        return model.plan()
                .flatMap(plan -> DhcpRangeAdvice.of(plan)
                        .map(advice -> texts.get(
                                "network.router." + adviceKey(plan, advice),
                                Map.of(
                                        "first",
                                        advice.recommended().first().toString(),
                                        "last",
                                        advice.recommended().last().toString()))));
    }

    /**
     * Selects the advice. A node may stay in the DHCP range if it has a reservation; the VIP and the MetalLB pool may
     * not.
     */
    private String adviceKey(AddressPlan plan, DhcpRangeAdvice advice) {
        boolean nodesInRange = model.conflicts().getValue().isEmpty()
                && plan.lan().nodes().values().stream().anyMatch(advice.current()::contains);
        return !advice.requiresChange() ? "keep" : nodesInRange ? "nodes" : "change";
    }

    private Node problemRow(String id, Icon icon, String style, String text) {
        return ProblemViews.withCopyButton(row(icon, style, text), "problem-" + id + "-copy", () -> text, texts);
    }

    private static HBox row(Icon icon, String style, String text) {
        var label = Labels.wrapping(text);
        HBox.setHgrow(label, Priority.ALWAYS);
        HBox row = new HBox(10, icon.create(style), label);
        row.setAlignment(Pos.TOP_LEFT);
        row.setAccessibleText(text);
        return row;
    }
}
