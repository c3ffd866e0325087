// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.run.OperationType;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.PeriodicFxTask;
import dev.hearth.ui.hostkey.HostKeyDialog;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Pane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/** The dashboard of an existing cluster: its health and operations at the top, and one section at a time below. */
public final class ClusterPage implements WizardPage {
    private static final PseudoClass CURRENT = PseudoClass.getPseudoClass("current");

    private final DashboardModels models;
    private final ClusterViewModel model;
    private final Texts texts;
    private final ClusterHeader header;
    private final BorderPane root = new BorderPane();
    private final DialogOverlay view = new DialogOverlay(root);
    private final VBox sidebar = new VBox();
    private final OverviewSection overview;
    private final SectionCards cards;
    private final AppsSection apps;
    private final ObjectProperty<DashboardSection> section = new SimpleObjectProperty<>(DashboardSection.OVERVIEW);
    private @Nullable HistorySection history;

    /**
     * Creates the page.
     *
     * @param addNodeDialog creates the dialog that adds a node
     */
    public ClusterPage(
            DashboardModels models,
            Supplier<ModalDialog> addNodeDialog,
            DesktopIntegration desktop,
            PlanNavigation navigation) {
        MaintenanceViewModel maintenance = models.maintenance();
        this.models = models;
        this.model = maintenance.cluster();
        this.texts = model.texts();
        this.header = new ClusterHeader(maintenance, models.keys(), navigation.toField());
        this.overview = new OverviewSection(model, models.replicas());
        this.cards = new SectionCards(models, desktop, navigation);
        this.apps = new AppsSection(maintenance, models.sealing(), desktop);
        root.setId("page-cluster");
        root.getStyleClass().add("h-page");
        sidebar.setId("dashboard-sections");
        sidebar.getStyleClass().addAll("h-stepper", "dashboard-sections");
        sidebar.setAccessibleText(texts.get("dashboard.sections"));
        sidebar.setMinHeight(0);
        for (DashboardSection each : DashboardSection.values()) {
            sidebar.getChildren().add(sectionButton(each));
        }
        root.setTop(header);
        root.setLeft(sidebar);
        section.subscribe(shown -> showSection());
        model.specProperty().subscribe(this::onPlanChanged);
        // Return to the Overview, which shows the effect of an operation or of a changed plan.
        model.onLeft(() -> section.set(DashboardSection.OVERVIEW));

        PeriodicFxTask.whileShown(root, Duration.ofSeconds(1), header::updateAge);
        maintenance
                .confirmationProperty()
                .subscribe(confirmation -> confirmation
                        .map(request -> request.operation() == OperationType.ADD_NODE
                                ? addNodeDialog.get()
                                : MaintenanceDialog.of(
                                        request.operation(), maintenance, models.keys(), desktop, request.spec()))
                        .ifPresentOrElse(view::show, view::hide));
        HostKeyDialog.install(view, models.keys().promptProperty(), texts);
        root.sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(window -> window instanceof Stage stage
                        ? stage.iconifiedProperty()
                        : window.showingProperty().map(showing -> !showing))
                .orElse(false)
                .subscribe(model::setHidden);
    }

    private Button sectionButton(DashboardSection target) {
        Button button = Buttons.of(
                "section-" + target.id(),
                target.icon(),
                texts.get("dashboard.section." + target.id()),
                () -> section.set(target),
                "h-step");
        button.setMaxWidth(Double.MAX_VALUE);
        section.subscribe(shown -> {
            button.pseudoClassStateChanged(CURRENT, shown == target);
            button.setAccessibleText(
                    shown == target
                            ? texts.get("dashboard.section.current", Map.of("name", button.getText()))
                            : button.getText());
        });
        return button;
    }

    private void onPlanChanged(Optional<ClusterSpec> oldSpec, Optional<ClusterSpec> newSpec) {
        if (section.get() != DashboardSection.OVERVIEW) {
            showSection();
        }
    }

    private void showSection() {
        models.access().hide();
        apps.hide();
        root.setCenter(
                switch (section.get()) {
                    case OVERVIEW -> overview;
                    case NODES -> column(cards.nodes());
                    case NETWORK -> column(cards::network);
                    case ACCESS -> column(cards::access);
                    case APPS -> column(apps::cards);
                    case BACKUPS -> column(cards::backups);
                    case HISTORY -> loadHistory();
                    case SETTINGS -> column(cards.settings());
                });
    }

    private Node loadHistory() {
        if (history == null) {
            history = new HistorySection(models.history(), texts);
        }
        models.history().load();
        return history;
    }

    /** Returns a column of cards that need a valid plan. The header says so if the plan has errors. */
    private Node column(Function<ClusterSpec, List<Node>> cardsOfPlan) {
        return column(model.specProperty().getValue().map(cardsOfPlan).orElse(List.of()));
    }

    private static Node column(List<Node> cards) {
        VBox column = new VBox(12, cards.toArray(Node[]::new));
        column.setPadding(new Insets(12));
        ScrollPane scroll = UncachedScrollPane.of(column);
        scroll.setId("dashboard-section");
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.setFocusTraversable(false);
        return scroll;
    }

    @Override
    public PageModel pageModel() {
        return model;
    }

    @Override
    public Node view() {
        return view;
    }

    @Override
    public Optional<Pane> sidebar() {
        return Optional.of(sidebar);
    }

    @Override
    public void focusFirst() {
        header.focusFirst();
    }
}
