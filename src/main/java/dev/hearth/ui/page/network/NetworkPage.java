// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.CachingVBox;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.PageScrollPanes;
import dev.hearth.ui.control.ResponsiveColumns;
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
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The Network page: address fields on the left and the subnet map on the right. */
public final class NetworkPage implements WizardPage {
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

    /** Minimum width in pixels at which the form and the map are shown side by side. */
    private static final double TWO_COLUMN_MIN_WIDTH = 740;

    /** How often the displayed ages of scan results are updated. They are shown in minutes, so this is often enough. */
    private static final Duration AGE_UPDATE_INTERVAL = Duration.ofSeconds(10);

    private final NetworkViewModel model;
    private final List<TextRow> rows = new ArrayList<>();
    private final NetworkScanBar scanBar;
    private final Node view;

    public NetworkPage(NetworkViewModel model, Texts texts, InstantSource clock) {
        this.model = model;
        Card form = new Card(Icon.CLUSTER, texts.get("network.form.title"))
                .withHeaderControls(Buttons.withHelp(
                        Buttons.of("propose", Icon.SUGGEST, texts.get("network.propose"), model::suggestAddresses),
                        texts.get("help.propose")));
        form.setSpacing(7);
        for (String key : KEYS) {
            TextRow row = new TextRow(model.field(key), key, texts, key.equals("name") ? "h-name" : "h-mono");
            if (key.equals("network.vip")) {
                row.withHintOverride(model.apiNode()
                        .map(node -> node.isEmpty() ? "" : texts.get("input.network.vip.own", Map.of("node", node))));
            }
            if (key.startsWith("network.") && !key.equals("network.subnet")) {
                String defaultExample = row.input().getPromptText();
                row.withDefault(model.claimsProperty()
                        .map(claims -> claims.map(value -> AddressFieldPlaceholder.of(key, defaultExample, value))
                                .orElse("")));
            }
            rows.add(row);
            form.getChildren().add(row);
        }
        // The wrapper keeps the form at its own height, however tall the right column is.
        VBox left = new CachingVBox(form);
        left.setPrefWidth(424);
        left.setMinWidth(384);
        UndoButtons undo = new UndoButtons("network", model.history(), texts);
        AddressOwnerLabels labels = new AddressOwnerLabels(texts, model.scan(), clock);
        scanBar = new NetworkScanBar(model.scan(), texts, clock);
        SubnetMapCard map = new SubnetMapCard(model, labels, undo, scanBar, texts);
        AddressConflictsCard conflicts = new AddressConflictsCard(model, labels, texts);
        RouterSettingsCard router = new RouterSettingsCard(model, texts, clock);
        VBox right = new CachingVBox(16, map, conflicts, router);
        right.setPrefWidth(576);
        VBox.setVgrow(map, Priority.ALWAYS);
        HBox.setHgrow(right, Priority.ALWAYS);
        view = PageScrollPanes.wrap(new ResponsiveColumns(left, right, TWO_COLUMN_MIN_WIDTH));
        view.setId("network-scroll");
        PeriodicFxTask.whileShown(view, AGE_UPDATE_INTERVAL, () -> {
            scanBar.updateStatus();
            map.updateSightings();
            conflicts.updateDeviceLabels();
            router.updateCheckStatus();
        });
        undo.installShortcuts(view);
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
