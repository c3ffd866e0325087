// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import atlantafx.base.theme.Styles;
import dev.hearth.application.CheckedPlan;
import dev.hearth.application.run.OperationType;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.EtcdSnapshot;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.DialogField;
import dev.hearth.ui.control.Dropdown;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.hostkey.ChangedHostKeyAction;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * Asks for confirmation of a maintenance operation. It states what is changed and what is kept, and requires typing the
 * name if the operation is irreversible.
 */
final class MaintenanceDialog {

    private static final Set<OperationType> DESTRUCTIVE = EnumSet.of(
            OperationType.REMOVAL, OperationType.UNINSTALL, OperationType.RESTORE, OperationType.RESTORE_FILE);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

    /** The height in pixels that is left for problems in the smallest window. */
    private static final double MAX_BLOCKERS_HEIGHT = 210;

    private final MaintenanceViewModel model;
    private final ChangedHostKeyAction keys;
    private final DesktopIntegration desktop;
    private final Texts texts;
    private final ClusterSpec spec;

    private MaintenanceDialog(
            MaintenanceViewModel model, ChangedHostKeyAction keys, DesktopIntegration desktop, ClusterSpec spec) {
        this.model = model;
        this.keys = keys;
        this.desktop = desktop;
        this.texts = model.texts();
        this.spec = spec;
    }

    static ModalDialog of(
            OperationType operation,
            MaintenanceViewModel model,
            ChangedHostKeyAction keys,
            DesktopIntegration desktop,
            ClusterSpec spec) {
        return new MaintenanceDialog(model, keys, desktop, spec).dialog(operation);
    }

    private ModalDialog dialog(OperationType operation) {
        Button cancel = Buttons.of(
                "maintenance-cancel",
                Icon.CANCELLED,
                texts.get(operation == OperationType.SNAPSHOT ? "maintenance.close" : "maintenance.cancel"),
                model::cancel);
        Button confirm = Buttons.of(
                "maintenance-go",
                icon(operation),
                texts.get(textKey(operation) + ".go"),
                model::confirm,
                DESTRUCTIVE.contains(operation) ? Styles.DANGER : Styles.ACCENT);
        Buttons.withHelp(
                confirm, texts.get(DESTRUCTIVE.contains(operation) ? "help.maintenance-danger" : "help.maintenance"));
        confirm.disableProperty().bind(model.readyProperty().map(ready -> !ready));
        HBox buttons = new HBox(8, Labels.spacer(), cancel, confirm);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        List<Node> parts = new ArrayList<>(
                List.of(Labels.wrapping(texts.get(textKey(operation) + ".what", textArguments(operation)))));
        parts.addAll(contentFor(operation));
        parts.addAll(List.of(blockerList(), buttons));
        Card card =
                new Card(icon(operation), texts.get(textKey(operation)).replace("_", ""), parts.toArray(Node[]::new));
        card.setSpacing(14);
        return new ModalDialog("maintenance-dialog", card, cancel, model::cancel);
    }

    private ProblemRow blockerRow(Problem problem) {
        ProblemRow row = new ProblemRow(problem, texts);
        return !ChangedHostKeyAction.isHostKeyChanged(problem)
                ? row
                : row.withAction(Buttons.of("maintenance-new-key", Icon.KEY, texts.get("host-key.compare"), () -> {
                    // A replaced machine may need a different operation, so close the dialog and check the cluster
                    // again.
                    model.cancel();
                    keys.confirmChangedKeys(spec, List.of(problem), model.cluster()::restartRefresh);
                }));
    }

    static Icon icon(OperationType operation) {
        return switch (operation) {
            case REPAIR, BUILD -> Icon.WRENCH;
            case UPGRADE -> Icon.UPGRADE;
            case ADD_NODE -> Icon.ADD;
            case REMOVAL -> Icon.REMOVE_NODE;
            case UNINSTALL -> Icon.REMOVE;
            case FAILOVER_TEST -> Icon.SYNC;
            case RESTORE, RESTORE_FILE -> Icon.STALE;
            case SNAPSHOT, DOWNLOAD -> Icon.SNAPSHOT;
            case KIT_CHECK -> Icon.RECOVERY_KIT;
            case SEALING_KEY -> Icon.KEY;
            case EXAMPLE_APP -> Icon.RUN;
            case EXAMPLE_APP_REMOVAL -> Icon.DELETE;
        };
    }

    /**
     * Returns the operation's key in the text bundle. There are variants for a cluster reset that keeps a server's
     * existing etcd data instead of restoring a snapshot, and for an upgrade in which k3s is already up to date or
     * needs an intermediate version.
     */
    private String textKey(OperationType operation) {
        boolean clusterReset = operation == OperationType.RESTORE
                && model.selectedSnapshot()
                        .filter(snapshot -> snapshot.origin() == EtcdSnapshot.Origin.NOW)
                        .isPresent();
        String variant = operation == OperationType.UPGRADE
                ? model.upgrade()
                        .offer()
                        .map(offer -> offer.members().isEmpty() ? ".components" : "")
                        .orElse(".intermediate")
                : clusterReset ? ".now" : "";
        return "maintenance." + operation.id() + variant;
    }

    /** Returns the arguments for the operation's texts. */
    private Map<String, String> textArguments(OperationType operation) {
        Map<String, String> values = new HashMap<>(
                Map.of("name", spec.name(), "vip", spec.addresses().vip().toString()));
        if (operation == OperationType.RESTORE) {
            model.selectedSnapshot()
                    .ifPresent(snapshot -> values.putAll(Map.of(
                            "snapshot",
                            snapshot.name(),
                            "node",
                            snapshot.node(),
                            "made",
                            TIME.format(snapshot.createdAt()),
                            "age",
                            RelativeTime.format(
                                    snapshot.createdAt(), model.cluster().now(), texts))));
        } else if (operation == OperationType.UPGRADE) {
            model.upgradeProperty()
                    .getValue()
                    .ifPresent(upgrade -> values.putAll(Map.of(
                            "from",
                            String.join(", ", upgrade.runningVersions()),
                            "to",
                            upgrade.target().toString())));
        }
        return values;
    }

    private List<Node> contentFor(OperationType operation) {
        return switch (operation) {
            case REPAIR -> List.of(new RepairPane(model.cluster()), preflightStatus("maintenance.preflight.running"));
            case SEALING_KEY -> List.of(preflightStatus("maintenance.preflight.running"));
            case KIT_CHECK ->
                List.of(
                        fileField(
                                new TextField(),
                                "maintenance-kit",
                                "maintenance.kit-check.file",
                                model.recoveryKitPathProperty()),
                        field(
                                "maintenance-passphrase",
                                new PasswordField(),
                                "maintenance.kit-check.passphrase",
                                model.passphraseProperty()));
            case REMOVAL ->
                List.of(
                        nodeChooser(),
                        quorumImpact(),
                        new VolumesPane(model),
                        offlineNodeWarning(),
                        confirmationField(model.selectionProperty()));
            case UNINSTALL ->
                List.of(
                        Labels.wrapping(
                                texts.get("maintenance.uninstall.stays", Map.of("name", spec.name())),
                                "h-muted",
                                "h-small"),
                        confirmationField(new SimpleStringProperty(spec.name())));
            case SNAPSHOT -> List.of(new SnapshotsPane(model));
            case RESTORE -> List.of(confirmationField(new SimpleStringProperty(spec.name())));
            case DOWNLOAD ->
                List.of(
                        snapshotFileField(),
                        snapshotPassphraseField(),
                        field(
                                "maintenance-passphrase-again",
                                withHelp(new PasswordField(), "help.maintenance-passphrase"),
                                "maintenance.snapshot-file.passphrase-again",
                                model.snapshotFile().repeatedPassphraseProperty()));
            case RESTORE_FILE ->
                List.of(
                        snapshotFileField(),
                        snapshotPassphraseField(),
                        confirmationField(new SimpleStringProperty(spec.name())),
                        preflightStatus("maintenance.restore-file.checking"));
            case UPGRADE -> List.of(new UpgradePane(model.upgrade(), model::confirm, texts));
            case FAILOVER_TEST, EXAMPLE_APP, EXAMPLE_APP_REMOVAL, BUILD, ADD_NODE -> List.of();
        };
    }

    /** Shows that the machines are being checked, and then where to resolve the findings. */
    private Node preflightStatus(String runningKey) {
        Label status = Labels.wrapping("", "h-small");
        status.setId("maintenance-preflight");
        status.textProperty()
                .bind(model.preparationProperty()
                        .map(state -> state.loading()
                                ? texts.get(runningKey)
                                : state.value()
                                                .filter(CheckedPlan.PreflightFailed.class::isInstance)
                                                .isPresent()
                                        ? texts.get("maintenance.preflight.findings")
                                        : ""));
        status.visibleProperty().bind(status.textProperty().isNotEmpty());
        status.managedProperty().bind(status.visibleProperty());
        return status;
    }

    /** Lists the problems that prevent the operation. The list scrolls, so that the buttons stay in the window. */
    private Node blockerList() {
        VBox rows = new VBox(8);
        rows.setId("maintenance-blockers");
        ScrollPane scroll = UncachedScrollPane.of(rows);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.setFocusTraversable(false);
        scroll.setMinHeight(0);
        scroll.setMaxHeight(MAX_BLOCKERS_HEIGHT);
        scroll.prefViewportHeightProperty().bind(rows.heightProperty());
        scroll.managedProperty().bind(scroll.visibleProperty());
        model.blockersProperty().subscribe(problems -> {
            rows.getChildren().setAll(problems.stream().map(this::blockerRow).toList());
            scroll.setVisible(!problems.isEmpty());
        });
        return scroll;
    }

    private TextField withHelp(TextField input, String key) {
        input.setAccessibleHelp(texts.get(key));
        return input;
    }

    private Node snapshotFileField() {
        return fileField(
                withHelp(new TextField(), "help.maintenance-file"),
                "maintenance-file",
                "maintenance.snapshot-file",
                model.snapshotFile().pathProperty());
    }

    private Node snapshotPassphraseField() {
        PasswordField input = new PasswordField();
        input.setPromptText(texts.get("maintenance.snapshot-file.passphrase.known"));
        return field(
                "maintenance-passphrase",
                withHelp(input, "help.maintenance-passphrase"),
                "maintenance.snapshot-file.passphrase",
                model.snapshotFile().passphraseProperty());
    }

    private Node fileField(TextField input, String id, String key, StringProperty file) {
        HBox row = field(id, input, key, file);
        Button choose = Buttons.of(
                id + "-choose",
                Icon.OPEN,
                texts.get("input.choose"),
                () -> desktop.chooseFile(texts.get(key)).ifPresent(path -> file.set(path.toString())));
        row.getChildren().add(choose);
        return row;
    }

    private Node nodeChooser() {
        ComboBox<String> choice = new Dropdown<>(
                "maintenance-node",
                texts.get("maintenance.removal.node"),
                texts.get("help.maintenance-node"),
                name -> name);
        choice.setPromptText(texts.get("maintenance.removal.node.none"));
        choice.getItems().setAll(spec.nodes().stream().map(NodeSpec::name).toList());
        choice.valueProperty()
                .addListener((observable, oldValue, newValue) ->
                        model.selectionProperty().set(newValue == null ? "" : newValue));
        return DialogField.row(texts.get("maintenance.removal.node"), choice);
    }

    /** Shows the fault tolerance without the node, and a confirmation checkbox if it decreases. */
    private Node quorumImpact() {
        Label summary = Labels.wrapping("", "h-small");
        summary.setId("maintenance-quorum");
        summary.setGraphicTextGap(10);
        CheckBox acceptReducedTolerance = new CheckBox(texts.get("maintenance.removal.fewer"));
        acceptReducedTolerance.setId("maintenance-fewer");
        acceptReducedTolerance.setAccessibleText(acceptReducedTolerance.getText());
        Buttons.withHelp(acceptReducedTolerance, texts.get("help.maintenance-fewer"));
        acceptReducedTolerance.setWrapText(true);
        acceptReducedTolerance.selectedProperty().bindBidirectional(model.reducedToleranceAcceptedProperty());
        VBox box = new VBox(8, summary, acceptReducedTolerance);
        model.selectionProperty().subscribe(name -> {
            Optional<MaintenanceViewModel.QuorumChange> quorum = model.quorumChange();
            summary.setText(quorum.map(change -> texts.get(
                            "maintenance.removal.quorum",
                            Map.of(
                                    "node",
                                    name,
                                    "servers",
                                    String.valueOf(change.before().servers()),
                                    "before",
                                    String.valueOf(model.remainingTolerance(change.before(), "")),
                                    "left",
                                    String.valueOf(change.after().servers()),
                                    "after",
                                    String.valueOf(model.remainingTolerance(change.after(), name)),
                                    "majority",
                                    String.valueOf(change.after().majority()))))
                    .orElse(""));
            summary.setGraphic(
                    model.reducesFaultTolerance() ? Icon.WARNING.create("h-warn") : Icon.INFO.create("h-running"));
            summary.setVisible(quorum.isPresent());
            summary.setManaged(quorum.isPresent());
            acceptReducedTolerance.setVisible(model.reducesFaultTolerance());
            acceptReducedTolerance.setManaged(model.reducesFaultTolerance());
        });
        return box;
    }

    /** Warns that an offline node keeps everything that is on its disk, and has it again if it comes back online. */
    private Node offlineNodeWarning() {
        VBox box = new VBox();
        box.setId("maintenance-returns");
        box.managedProperty().bind(box.visibleProperty());
        model.selectionProperty().subscribe(name -> {
            box.getChildren()
                    .setAll(new IconText(
                            Icon.WARNING, "h-warn", texts.get("removal.returns", Map.of("node", name)), "h-small"));
            box.setVisible(model.isSelectedNodeOffline());
        });
        return box;
    }

    /**
     * Creates the confirmation field.
     *
     * @param name the text that the user must type, to prevent accidents
     */
    private Node confirmationField(ObservableValue<String> name) {
        TextField input = new TextField();
        input.promptTextProperty()
                .bind(name.map(
                        text -> text.isEmpty() ? "" : texts.get("maintenance.confirm.type", Map.of("name", text))));
        input.accessibleHelpProperty()
                .bind(input.promptTextProperty()
                        .map(text -> text.isEmpty() ? texts.get("help.maintenance-node") : text));
        return field("maintenance-typed", input, "maintenance.confirm", model.confirmationTextProperty());
    }

    private HBox field(String id, TextField input, String key, StringProperty text) {
        return DialogField.of(id, input, texts.get(key), text, model::confirm);
    }
}
