// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.AddressRanges;
import dev.hearth.domain.network.DhcpLease;
import dev.hearth.domain.network.DhcpRangeAdvice;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.CopyableTextArea;
import dev.hearth.ui.control.Dropdown;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.fx.Icon;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Shows the router settings to copy, and whether the nodes' DHCP leases agree with them. */
final class RouterSettingsDialog {
    /** The number of characters that fit on a line before it wraps. */
    private static final int LINE_WIDTH = 66;

    private final NetworkViewModel model;
    private final Texts texts;
    private final RouterInstructions instructions;
    private final ComboBox<RouterType> router;
    private final CopyableTextArea area;
    private final Label placeholder = Labels.wrapping("", "h-muted");
    private final VBox leases = new VBox(6);
    private final Label checkStatus = Labels.wrapping("", "h-small", "h-muted");
    private final HBox checkLine;
    private final InstantSource clock;

    RouterSettingsDialog(NetworkViewModel model, Texts texts, InstantSource clock) {
        this.clock = clock;
        this.model = model;
        this.texts = texts;
        this.instructions = new RouterInstructions(texts);
        area = new CopyableTextArea("router-instructions", texts.get("router.instructions"), texts);
        area.enableWrapping();
        area.managedProperty().bind(area.visibleProperty());
        router = new Dropdown<>(
                "router",
                texts.get("router.title"),
                texts.get("help.router"),
                type -> texts.get("router." + type.id()));
        router.getItems().setAll(RouterType.values());
        router.getSelectionModel().selectFirst();
        router.valueProperty().addListener((observable, oldValue, newValue) -> show());
        placeholder.setText(texts.get("router.none"));
        placeholder.visibleProperty().bind(area.visibleProperty().not());
        placeholder.managedProperty().bind(placeholder.visibleProperty());
        leases.setId("router-leases");
        leases.managedProperty().bind(leases.visibleProperty());
        Button check = Buttons.withHelp(
                Buttons.of("router-check", Icon.RETRY, texts.get("router.check"), model.router()::toggle, Styles.SMALL),
                texts.get("help.router-check"));
        check.textProperty()
                .bind(model.router()
                        .runningProperty()
                        .map(running -> texts.get(running ? "router.check.stop" : "router.check")));
        check.setMinWidth(Button.USE_PREF_SIZE);
        checkStatus.setId("router-checked");
        HBox.setHgrow(checkStatus, Priority.ALWAYS);
        checkLine = new HBox(10, check, checkStatus);
        checkLine.setAlignment(Pos.CENTER_LEFT);
        checkLine.visibleProperty().bind(leases.visibleProperty());
        checkLine.managedProperty().bind(checkLine.visibleProperty());
        model.claimsProperty().addListener((observable, oldValue, newValue) -> show());
        model.scan().occupancy().addListener((observable, oldValue, newValue) -> show());
        show();
    }

    ModalDialog create(Runnable close) {
        HBox buttons =
                new HBox(Labels.spacer(), Buttons.of("router-close", texts.get("router.close"), close, Styles.ACCENT));
        Card card = new Card(Icon.NETWORK, texts.get("router.title"), placeholder, area, leases, checkLine, buttons)
                .withHeaderControls(router);
        return new ModalDialog("router-dialog", card, router, close);
    }

    private void show() {
        Optional<DhcpRangeAdvice> advice = model.plan().flatMap(DhcpRangeAdvice::of);
        area.setVisible(advice.isPresent());
        leases.setVisible(advice.isPresent());
        NetworkScanResult occupancy = model.scan().occupancy().getValue();
        advice.ifPresent(found -> {
            String text = model.claimsProperty()
                    .get()
                    .map(claims -> instructions.format(router.getValue(), found.recommended(), claims, occupancy))
                    .orElse("");
            area.setContent(
                    text,
                    text.lines()
                            .mapToInt(line -> 1 + line.length() / LINE_WIDTH)
                            .sum());
            showLeaseHints(occupancy, found.recommended());
        });
        updateCheckStatus();
    }

    /** Updates the text that says which hosts were queried and when, and what cannot be determined. */
    void updateCheckStatus() {
        Map<String, List<String>> byAge = new LinkedHashMap<>();
        model.scan()
                .occupancy()
                .getValue()
                .leaseCheckedAt()
                .forEach((hosts, at) -> byAge.computeIfAbsent(
                                RelativeTime.format(at, clock.instant(), texts), age -> new ArrayList<>())
                        .add(hostName(hosts)));
        List<String> sentences = new ArrayList<>();
        byAge.forEach((age, hosts) -> sentences.add(texts.get("router.checked", Map.of("age", age, "who", hosts))));
        List<String> unreported =
                model.router().unreportedHosts().stream().map(this::hostName).toList();
        if (!sentences.isEmpty() && !unreported.isEmpty()) {
            sentences.add(texts.get("router.no-data", Map.of("who", unreported)));
        }
        sentences.add(texts.get("router.limits"));
        checkStatus.setText(String.join(" ", sentences));
    }

    private String hostName(String host) {
        return host.equals(NetworkScanResult.WORKSTATION) ? texts.get("owner.desktop") : host;
    }

    /** Shows hints derived from the leases, which reveal the router's actual DHCP range. */
    private void showLeaseHints(NetworkScanResult occupancy, AddressRanges range) {
        SortedMap<String, DhcpLease> outside = occupancy.leasesOutside(range);
        SortedMap<String, DhcpLease> inside = new TreeMap<>(occupancy.leases());
        inside.keySet().removeAll(outside.keySet());
        String workstation = Optional.ofNullable(inside.remove(NetworkScanResult.WORKSTATION))
                .map(lease -> lease.address().toString())
                .orElse("");
        Map<String, ?> values = Map.of(
                "first", range.first(),
                "last", range.last(),
                "outside", describeLeases(outside),
                "inside", describeLeases(inside),
                "desktop", workstation,
                "servers",
                        DhcpLeaseHint.dhcpServers(occupancy).stream()
                                .map(Ipv4::toString)
                                .collect(Collectors.joining(", ")));
        Optional<Ipv4> gateway = model.claimsProperty()
                .get()
                .flatMap(claims -> claims.of(AddressOwner.GATEWAY))
                .map(AddressRange::first);
        leases.getChildren()
                .setAll(DhcpLeaseHint.of(occupancy, range, gateway).stream()
                        .map(hint -> new IconText(
                                hint.icon(), hint.style(), texts.get("router.leases." + hint.id(), values), "h-small"))
                        .toList());
    }

    private String describeLeases(SortedMap<String, DhcpLease> leases) {
        return leases.entrySet().stream()
                .map(lease -> hostName(lease.getKey()) + " " + lease.getValue().address())
                .collect(Collectors.joining(", "));
    }
}
