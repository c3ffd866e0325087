// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.AdvancedSection;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.ChoiceRow;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ResponsiveColumns;
import dev.hearth.ui.control.ScrollablePage;
import dev.hearth.ui.control.TextRow;
import dev.hearth.ui.control.UndoButtons;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.PeriodicFxTask;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * The Network page: the cluster name, the scope and the address fields on the left, and the subnet map on the right.
 */
public final class NetworkPage implements WizardPage {
    private static final List<String> MAIN_KEYS = List.of("network.dhcp", "network.vip", "network.pool");
    private static final List<String> ADVANCED_KEYS = List.of(
            "network.subnet",
            "network.gateway",
            "network.dns",
            "network.reserved",
            "network.traefik",
            "network.api-name",
            NetworkViewModel.REGISTRIES);
    private static final Set<String> REQUIRED_KEYS = Set.of("name", "network.subnet", "network.vip", "network.pool");

    /** Minimum width in pixels at which the form and the map are shown side by side. */
    private static final double TWO_COLUMN_MIN_WIDTH = 740;

    /** How often the displayed ages of scan results are updated. They are shown in minutes, so this is often enough. */
    private static final Duration AGE_UPDATE_INTERVAL = Duration.ofSeconds(10);

    private final NetworkViewModel model;
    private final List<TextRow> rows = new ArrayList<>();
    private final NetworkScanBar scanBar;
    private final ChoiceRow scope;
    private final ScrollPane view;

    public NetworkPage(NetworkViewModel model, Texts texts, InstantSource clock) {
        this.model = model;
        scope = new ChoiceRow(model.field("scope"), "scope", texts, "platform", "control-plane");
        Label scopeHint = Labels.wrapping("", "h-muted", "h-small");
        scopeHint
                .textProperty()
                .bind(model.platformEnabled()
                        .map(enabled -> texts.get(enabled ? "scope.platform.what" : "scope.control-plane.what")));
        Card cluster = new Card(
                        Icon.CLUSTER,
                        texts.get("scope.title"),
                        createRow("name", texts).compact(),
                        scope,
                        scopeHint)
                .withHeaderControls(Labels.singleLine(texts.get("input.required.legend"), "h-muted", "h-small"));
        cluster.setSpacing(7);
        Card form = new Card(Icon.NETWORK, texts.get("network.form.title"))
                .withHeaderControls(Buttons.withHelp(
                        Buttons.of("suggest", Icon.SUGGEST, texts.get("network.suggest"), model::suggestAddresses),
                        texts.get("help.suggest")));
        form.setSpacing(7);
        MAIN_KEYS.forEach(key -> form.getChildren().add(createRow(key, texts)));
        AdvancedSection advanced = new AdvancedSection("network", texts);
        ADVANCED_KEYS.forEach(key -> advanced.add(createRow(key, texts), model.field(key)));
        // Without a connection the subnet cannot be detected, so the user has to enter it.
        advanced.expandWhen(model.offlineProperty());
        form.getChildren().add(advanced);
        UndoButtons undo = new UndoButtons("network", model.history(), texts);
        AddressOwnerLabels labels = new AddressOwnerLabels(texts, model.scan(), clock);
        scanBar = new NetworkScanBar(model.scan(), texts, clock);
        SubnetMapCard map = new SubnetMapCard(model, labels, undo, scanBar, texts);
        AddressConflictsCard conflicts = new AddressConflictsCard(model, labels, texts);
        RouterSettingsCard router = new RouterSettingsCard(model, texts, clock);
        VBox left = new VBox(16, cluster, form, conflicts);
        left.setPrefWidth(424);
        left.setMinWidth(384);
        VBox right = new VBox(16, map, router);
        right.setPrefWidth(576);
        HBox.setHgrow(right, Priority.ALWAYS);
        ResponsiveColumns columns = new ResponsiveColumns(left, right, TWO_COLUMN_MIN_WIDTH);
        view = ScrollablePage.wrap(columns);
        view.setId("network-scroll");
        // The map fills the visible height, however long the form is.
        Insets padding = columns.getPadding();
        map.fillHeight(
                view.heightProperty().map(height -> height.doubleValue() - padding.getTop() - padding.getBottom()));
        PeriodicFxTask.whileShown(view, AGE_UPDATE_INTERVAL, () -> {
            scanBar.updateStatus();
            map.updateSightings();
            conflicts.updateDeviceLabels();
            router.updateCheckStatus();
        });
        undo.installShortcuts(view);
    }

    private TextRow createRow(String key, Texts texts) {
        TextRow row = new TextRow(model.field(key), key, texts, key.equals("name") ? "h-name" : "h-mono");
        if (REQUIRED_KEYS.contains(key)) {
            row.required();
        }
        if (key.equals("network.vip")) {
            row.withHintOverride(model.apiNode()
                    .map(node -> node.isEmpty() ? "" : texts.get("input.network.vip.own", Map.of("node", node))));
        }
        String example = row.input().getPromptText();
        if (key.equals("network.traefik")) {
            row.withDefault(model.claimsProperty()
                    .map(claims -> claims.flatMap(value -> value.of(AddressOwner.TRAEFIK))
                            .map(range -> range.first().toString())
                            .orElse("")));
        } else if (!key.equals("network.subnet")) {
            row.withPlaceholder(model.claimsProperty()
                    .map(claims -> claims.map(value -> AddressFieldPlaceholder.of(example, value.subnet()))
                            .orElse("")));
        }
        rows.add(row);
        return row;
    }

    @Override
    public PageModel pageModel() {
        return model;
    }

    @Override
    public Node view() {
        scanBar.updateStatus();
        return view;
    }

    @Override
    public void focus(FieldPath field) {
        if (field.equals(scope.model().field())) {
            scope.focusSelected();
        }
        rows.stream()
                .filter(row -> row.model().field().equals(field))
                .findFirst()
                .ifPresent(row -> row.focus());
    }

    @Override
    public void focusFirst() {
        rows.getFirst().input().requestFocus();
    }
}
