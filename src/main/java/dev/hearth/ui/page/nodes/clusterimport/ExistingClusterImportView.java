// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.clusterimport;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.SshDestination;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.clusterimport.ImportMethodView;
import dev.hearth.ui.clusterimport.ImportMethodViewModel;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Dropdown;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.TextRow;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.nodes.clusterimport.ExistingClusterImportViewModel.Inspection;
import dev.hearth.ui.page.nodes.editor.SshSettingsForm;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Asks for the address and SSH access of a cluster not created by Hearth, then shows what was found there. */
public final class ExistingClusterImportView implements ImportMethodView {
    private final ExistingClusterImportViewModel model;
    private final Texts texts;
    private final VBox form = new VBox(9);
    private final TextRow name;

    public ExistingClusterImportView(ExistingClusterImportViewModel model, Texts texts, DesktopIntegration desktop) {
        this.model = model;
        this.texts = texts;
        this.name = new TextRow(model.name(), "name", texts).compact().required();
        TextRow host = new TextRow(model.nodes().field("nodes.host"), "nodes.host", texts, "h-mono")
                .compact()
                .required();
        TextRow address = new TextRow(model.nodes().field("nodes.address"), "nodes.address", texts, "h-mono").compact();
        address.visibleProperty()
                .bind(model.draft()
                        .draftProperty()
                        .map(draft -> isHostName(
                                SshDestination.split(draft.nodes().getFirst().host())
                                        .host())));
        form.getChildren()
                .addAll(
                        Labels.wrapping(texts.get("adoption.what")),
                        name,
                        kubeconfigRow(desktop),
                        host,
                        address,
                        SshSettingsForm.stacked("ssh", model.nodes(), desktop));
    }

    /** Creates the row that takes the server address from a kubeconfig. The address stays visible and editable. */
    private HBox kubeconfigRow(DesktopIntegration desktop) {
        String label = texts.get("adoption.kubeconfig");
        Button choose = Buttons.withHelp(
                Buttons.of(
                        "adoption-kubeconfig",
                        Icon.OPEN,
                        texts.get("input.choose"),
                        () -> desktop.chooseFile(texts.get("adoption.kubeconfig.choose"))
                                .ifPresent(model::loadKubeconfig)),
                texts.get("help.adoption-kubeconfig"));
        choose.setAccessibleText(label + ": " + choose.getText().replace("_", ""));
        Dropdown<String> contexts = new Dropdown<>(
                "adoption-context",
                texts.get("adoption.context"),
                texts.get("help.adoption-context"),
                context -> context);
        model.contextsProperty().subscribe(names -> {
            contexts.setOnAction(null);
            contexts.getItems().setAll(names);
            contexts.getSelectionModel().selectFirst();
            contexts.setOnAction(_ -> model.selectContext(contexts.getValue()));
            contexts.setVisible(names.size() > 1);
        });
        choose.setMinWidth(Region.USE_PREF_SIZE);
        VBox column = new VBox(6, new HBox(8, choose, contexts));
        HBox.setHgrow(column, Priority.ALWAYS);
        model.serversProperty().subscribe(state -> {
            column.getChildren().remove(1, column.getChildren().size());
            state.value().map(this::serverList).ifPresent(column.getChildren()::add);
        });
        HBox row = new HBox(Labels.singleLine(label, "h-field-label"), column);
        row.getStyleClass().add("h-field");
        return row;
    }

    private javafx.scene.Node serverList(List<Node> serverNodes) {
        return new IconText(
                Icon.NODES,
                "h-accent",
                texts.get(
                        "adoption.kubeconfig.found",
                        Map.of(
                                "nodes",
                                serverNodes.stream()
                                        .map(ExistingClusterImportView::displayName)
                                        .collect(Collectors.joining(", ")))));
    }

    private static boolean isHostName(String host) {
        return !host.isEmpty() && Ipv4.parse(host).isEmpty();
    }

    @Override
    public String keyPrefix() {
        return "adoption";
    }

    @Override
    public Icon icon() {
        return Icon.ADOPT;
    }

    @Override
    public double height() {
        return 440;
    }

    @Override
    public Region form() {
        return form;
    }

    @Override
    public javafx.scene.Node initialFocus() {
        return name.input();
    }

    @Override
    public Optional<Region> result() {
        return model.lookupProperty().getValue().value().map(this::resultView);
    }

    private Region resultView(Inspection result) {
        ClusterDraft draft = result.adoption().draft();
        List<javafx.scene.Node> lines = new ArrayList<>();
        lines.add(new IconText(
                Icon.NODES, "h-accent", texts.get("adoption.servers", Map.of("nodes", nodeNames(draft, "server")))));
        if (draft.nodes().stream().anyMatch(node -> node.role().equals("agent"))) {
            lines.add(new IconText(
                    Icon.NODE, "h-accent", texts.get("adoption.agents", Map.of("nodes", nodeNames(draft, "agent")))));
        }
        lines.add(new IconText(
                Icon.NETWORK,
                "h-accent",
                texts.get(
                        "adoption.network",
                        Map.of(
                                "subnet", orNone(draft.network().subnet()),
                                "gateway", orNone(draft.network().gateway()),
                                "vip", orNone(draft.network().vip()),
                                "pool", orNone(draft.network().pool())))));
        boolean complete = result.spec().isPresent();
        lines.add(new IconText(
                complete ? Icon.OK : Icon.NOT_CHECKED,
                complete ? "h-done" : "h-warn",
                texts.get(complete ? "adoption.complete" : "adoption.questions")));
        if (result.adoption().isCreatedByHearth()) {
            lines.add(new IconText(Icon.OK, "h-done", texts.get("adoption.own")));
        }
        result.problems().forEach(problem -> lines.add(ImportMethodView.problemNode(problem, texts)));
        lines.add(new IconText(
                Icon.UNTOUCHED,
                "h-accent",
                texts.get(result.adoption().unmanaged().isEmpty() ? "adoption.unmanaged.none" : "adoption.unmanaged")));
        result.adoption()
                .unmanaged()
                .forEach(setting -> lines.add(Labels.wrapping(setting, "h-mono", "h-small", "h-muted")));
        return new VBox(10, lines.toArray(javafx.scene.Node[]::new));
    }

    private String orNone(String text) {
        return text.isEmpty() ? texts.get("adoption.nothing") : text;
    }

    private static String nodeNames(ClusterDraft draft, String role) {
        return draft.nodes().stream()
                .filter(node -> node.role().equals(role))
                .map(ExistingClusterImportView::displayName)
                .collect(Collectors.joining(", "));
    }

    private static String displayName(Node node) {
        return node.host().isEmpty() ? node.name() : node.name() + " (" + node.host() + ")";
    }

    @Override
    public ImportMethodViewModel viewModel() {
        return model;
    }
}
