// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.net.AddressRange;
import dev.hearth.domain.net.DhcpAdvice;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Lease;
import dev.hearth.domain.net.Occupancy;
import dev.hearth.domain.net.Owner;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Age;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.CopyArea;
import dev.hearth.ui.component.Dropdown;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.component.Words;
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

/** What to enter at the router, to be copied; and whether the leases that the nodes have fit to it. */
final class RouterCard extends Column {
    /** So many letters of a line are seen before it is broken. */
    private static final int WIDE = 66;

    private final NetworkViewModel model;
    private final Texts texts;
    private final RouterRecipe recipe;
    private final ComboBox<Router> router;
    private final CopyArea area;
    private final Label none = Words.of("", "h-muted");
    private final VBox leases = new Column(6);
    private final Label asked = Words.of("", "h-small", "h-muted");
    private final InstantSource clock;

    RouterCard(NetworkViewModel model, Texts texts, InstantSource clock) {
        this.clock = clock;
        this.model = model;
        this.texts = texts;
        this.recipe = new RouterRecipe(texts);
        area = new CopyArea("router-recipe", texts.get("router.recipe"), texts);
        area.setWrap();
        area.managedProperty().bind(area.visibleProperty());
        router = new Dropdown<>(
                "router",
                texts.get("router.title"),
                texts.get("help.router"),
                some -> texts.get("router." + some.id()));
        router.getItems().setAll(Router.values());
        router.getSelectionModel().selectFirst();
        router.valueProperty().addListener((all, was, is) -> show());
        none.setText(texts.get("router.none"));
        none.visibleProperty().bind(area.visibleProperty().not());
        none.managedProperty().bind(none.visibleProperty());
        leases.setId("router-leases");
        leases.managedProperty().bind(leases.visibleProperty());
        Button check = Buttons.says(
                Buttons.of(
                        "router-check", Icon.RETRY, texts.get("router.check"), model.router()::askOrStop, Styles.SMALL),
                texts.get("help.router-check"));
        check.textProperty()
                .bind(model.router().asking().map(asking -> texts.get(asking ? "router.check.stop" : "router.check")));
        check.setMinWidth(USE_PREF_SIZE);
        asked.setId("router-asked");
        HBox.setHgrow(asked, Priority.ALWAYS);
        HBox line = new HBox(10, check, asked);
        line.setAlignment(Pos.CENTER_LEFT);
        line.visibleProperty().bind(leases.visibleProperty());
        line.managedProperty().bind(line.visibleProperty());
        getChildren().add(new Card(Icon.ROUTES, texts.get("router.title"), none, area, leases, line).withTools(router));
        model.claimsProperty().addListener((all, was, is) -> show());
        model.look().seen().addListener((all, was, is) -> show());
        show();
    }

    private void show() {
        Optional<DhcpAdvice> advice = model.plan().flatMap(DhcpAdvice::of);
        area.setVisible(advice.isPresent());
        leases.setVisible(advice.isPresent());
        Occupancy seen = model.look().seen().getValue();
        advice.ifPresent(found -> {
            String text = model.claimsProperty()
                    .get()
                    .map(claims -> recipe.of(router.getValue(), found.enter(), claims, seen))
                    .orElse("");
            area.show(
                    text,
                    text.lines().mapToInt(line -> 1 + line.length() / WIDE).sum());
            judge(seen, found.enter());
        });
        tick();
    }

    /** Says anew who was asked when, and what cannot be known. */
    void tick() {
        Map<String, List<String>> byAge = new LinkedHashMap<>();
        model.look()
                .seen()
                .getValue()
                .told()
                .forEach(
                        (who, at) -> byAge.computeIfAbsent(Age.of(at, clock.instant(), texts), age -> new ArrayList<>())
                                .add(called(who)));
        List<String> said = new ArrayList<>();
        byAge.forEach((age, who) ->
                said.add(texts.get("router.asked", Map.of("age", age, "who", String.join(", ", who)))));
        List<String> silent = model.router().silent().stream().map(this::called).toList();
        if (!said.isEmpty() && !silent.isEmpty()) {
            said.add(texts.get("router.silent", Map.of("who", String.join(", ", silent))));
        }
        said.add(texts.get("router.limits"));
        asked.setText(String.join(" ", said));
    }

    private String called(String who) {
        return who.equals(Occupancy.DESKTOP) ? texts.get("owner.desktop") : who;
    }

    /** A node that has its address from the router tells what range that really has. */
    private void judge(Occupancy seen, AddressRange range) {
        SortedMap<String, Lease> outside = seen.leasesOutside(range);
        SortedMap<String, Lease> inside = new TreeMap<>(seen.leases());
        inside.keySet().removeAll(outside.keySet());
        String desktop = Optional.ofNullable(inside.remove(Occupancy.DESKTOP))
                .map(lease -> lease.address().toString())
                .orElse("");
        Map<String, String> values = Map.of(
                "first",
                range.first().toString(),
                "last",
                range.last().toString(),
                "outside",
                named(outside),
                "inside",
                named(inside),
                "desktop",
                desktop,
                "servers",
                LeaseClue.servers(seen).stream().map(Ipv4::toString).collect(Collectors.joining(", ")));
        Optional<Ipv4> gateway = model.claimsProperty()
                .get()
                .flatMap(claims -> claims.of(Owner.GATEWAY))
                .map(AddressRange::first);
        leases.getChildren()
                .setAll(LeaseClue.of(seen, range, gateway).stream()
                        .map(clue -> new Fact(
                                clue.icon(), clue.style(), texts.get("router.leases." + clue.id(), values), "h-small"))
                        .toList());
    }

    private String named(SortedMap<String, Lease> leases) {
        return leases.entrySet().stream()
                .map(lease -> called(lease.getKey()) + " " + lease.getValue().address())
                .collect(Collectors.joining(", "));
    }
}
