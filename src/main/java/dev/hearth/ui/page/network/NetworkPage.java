// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.network.AddressConflictCode;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.AdvancedSection;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.ChoiceRow;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.PageHeader;
import dev.hearth.ui.control.ScrollablePage;
import dev.hearth.ui.control.TextRow;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.control.UndoButtons;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.PeriodicFxTask;
import dev.hearth.ui.wizard.WizardPage;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The Network page: the cluster's name and addresses on the left, and the subnet map on the right. */
public final class NetworkPage implements WizardPage {
    private static final List<String> MAIN_KEYS =
            List.of("name", "network.subnet", "network.dhcp", "network.vip", "network.pool");
    private static final double GAP = 14;

    /** How often the displayed ages of scan results are updated. They are shown in minutes, so this is often enough. */
    private static final Duration AGE_UPDATE_INTERVAL = Duration.ofSeconds(10);

    private final NetworkViewModel model;
    private final List<TextRow> rows = new ArrayList<>();
    private final NetworkScanControls scanControls;
    private final ChoiceRow scope;
    private final DialogOverlay view;

    public NetworkPage(NetworkViewModel model, Texts texts, InstantSource clock) {
        this.model = model;
        scope = new ChoiceRow(model.field("scope"), "scope", texts, "platform", "control-plane");
        scanControls = new NetworkScanControls(model.scan(), texts, clock);
        Button suggest = Buttons.of("suggest", Icon.SUGGEST, texts.get("network.suggest"), model::suggestAddresses);
        PageHeader header = new PageHeader(texts.get("network.title"), texts.get("network.lead"))
                .withActions(scanControls.button(), Buttons.withHelp(suggest, texts.get("help.suggest")));

        VBox form = new VBox(7);
        form.getStyleClass().add("h-card");
        MAIN_KEYS.forEach(key -> form.getChildren().add(createRow(key, texts)));
        AddressOwnerLabels labels = new AddressOwnerLabels(texts, model.scan(), clock);
        RouterSettingsDialog router = new RouterSettingsDialog(model, texts, clock);
        AddressPlanStatus status = new AddressPlanStatus(model, labels, texts, () -> showDialog(router));
        // Advanced comes last, so that opening it never pushes a conflict out of view.
        VBox left = new VBox(12, form, status, createAdvancedSection(texts));
        // Only the form scrolls, so the map stays in view and never moves under the pointer.
        ScrollPane scroll = UncachedScrollPane.of(left);
        scroll.setId("network-scroll");
        scroll.setFocusTraversable(false);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.setMinWidth(356);
        scroll.setPrefSize(424, 0);

        UndoButtons undo = new UndoButtons("network", model.history(), texts);
        SubnetMapCard map = new SubnetMapCard(model, labels, undo, scanControls.status(), texts);
        map.setMinWidth(390);
        map.setPrefWidth(390);
        HBox.setHgrow(map, Priority.ALWAYS);
        HBox columns = new HBox(GAP, scroll, map);
        VBox.setVgrow(columns, Priority.ALWAYS);
        VBox page = new VBox(GAP, header, columns);
        page.setPadding(ScrollablePage.MARGINS);
        page.setMinHeight(0);
        view = new DialogOverlay(page);
        PeriodicFxTask.whileShown(view, AGE_UPDATE_INTERVAL, () -> {
            scanControls.updateStatus();
            map.updateSightings();
            status.updateDeviceLabels();
            router.updateCheckStatus();
        });
        undo.installShortcuts(view);
    }

    private void showDialog(RouterSettingsDialog router) {
        view.show(router.create(view::hide));
    }

    private AdvancedSection createAdvancedSection(Texts texts) {
        Label scopeHint = Labels.wrapping("", "h-muted", "h-small");
        scopeHint
                .textProperty()
                .bind(model.platformEnabled()
                        .map(enabled -> texts.get(enabled ? "scope.platform.what" : "scope.control-plane.what")));
        AdvancedSection advanced = new AdvancedSection("network", texts).asCard();
        advanced.add(scope, scope.model());
        advanced.add(scopeHint);
        advanced.expandWhen(model.platformEnabled().map(enabled -> !enabled));
        for (FieldModel field : model.fields()) {
            String key = field.field().path();
            if (!MAIN_KEYS.contains(key) && !field.equals(scope.model())) {
                advanced.add(createRow(key, texts), field, NetworkPage::needsItsField);
            }
        }
        return advanced;
    }

    /** Returns false for a conflict that the status shows and that moving a range on the map resolves. */
    private static boolean needsItsField(Problem problem) {
        return problem.code() != ProblemCode.PREFLIGHT_POOL_TAKEN
                && !AddressConflictCode.OVERLAP.id().equals(problem.args().get("code"));
    }

    private TextRow createRow(String key, Texts texts) {
        TextRow row = new TextRow(model.field(key), key, texts, key.equals("name") ? "h-name" : "h-mono");
        if (key.equals("name")) {
            row.compact();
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
        } else if (!key.equals("network.subnet") && !key.endsWith("-cidr")) {
            row.withPlaceholder(model.claimsProperty()
                    .map(claims -> claims.map(value -> AddressFieldPlaceholder.of(example, value.subnet()))
                            .orElse("")));
        }
        rows.add(row);
        return row;
    }

    @Override
    public Node view() {
        scanControls.updateStatus();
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
