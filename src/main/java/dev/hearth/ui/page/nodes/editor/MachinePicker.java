// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.Lan;
import dev.hearth.domain.network.NetworkScanTargets;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.hostkey.HostKeyDialog;
import dev.hearth.ui.page.nodes.preflight.FindingFieldMapper;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * The list of machines, with the findings of their checks and the resulting fault tolerance. The Nodes page and the Add
 * node dialog both use it.
 */
public final class MachinePicker extends VBox {
    private final NodesViewModel model;
    private final Texts texts;
    private final DesktopIntegration desktop;
    private final MachineTable table;
    private final FindingList findings;
    private final Button scanButton;
    private final Button addButton;
    private @Nullable DialogOverlay overlay;

    public MachinePicker(NodesViewModel model, DesktopIntegration desktop) {
        super(14);
        this.model = model;
        this.texts = model.context().texts();
        this.desktop = desktop;
        table = new MachineTable(model, index -> edit(index, FieldPath.node(index, "name")));
        findings = new FindingList(model);
        scanButton = Buttons.withHelp(
                Buttons.of("nodes-scan", Icon.RETRY, texts.get("nodes.scan"), model.discovery()::scan),
                texts.get("help.nodes-scan"));
        addButton = Buttons.withHelp(
                Buttons.of("hosts", Icon.ADD, texts.get("nodes.hosts"), model.hostPicker()::open),
                texts.get("help.hosts"));
        scanButton.setMinWidth(USE_PREF_SIZE);
        addButton.setMinWidth(USE_PREF_SIZE);
        // The promise of fault tolerance would contradict an error right above it.
        VBox tolerance = new VBox(new FaultToleranceLine(model));
        tolerance.visibleProperty().bind(findings.blockedProperty().not());
        tolerance.managedProperty().bind(tolerance.visibleProperty());
        getChildren().addAll(table, findings, tolerance, findings.summary());
        model.revisionProperty().subscribe(_ -> {
            table.update();
            findings.update();
        });
    }

    /** Sets where the picker's dialogs appear. */
    public void showDialogsIn(DialogOverlay dialogs) {
        overlay = dialogs;
        HostKeyDialog.install(dialogs, model.hostKeyCheck().promptProperty(), texts);
        model.hostPicker().openProperty().subscribe((_, open) -> {
            if (open) {
                dialogs.show(HostPickerDialog.of(model.hostPicker(), texts));
            } else {
                dialogs.hide();
            }
        });
    }

    /** Returns the buttons that find more machines. */
    public Button[] actions() {
        return new Button[] {scanButton, addButton};
    }

    /** Returns the sentence that says what the scan found. */
    public ObservableValue<String> leadText() {
        return model.revisionProperty().map(_ -> {
            MachineDiscovery.State discovery = model.discovery().stateProperty().get();
            Optional<Cidr> subnet = ClusterDraftValidator.parseLan(
                            model.context().draft().get())
                    .map(Lan::subnet);
            if (discovery.offline() || subnet.isEmpty()) {
                return texts.get(discovery.offline() ? "nodes.lead.offline" : "nodes.lead.no-subnet");
            }
            Set<String> listed =
                    model.machines().stream().map(MachineList.Machine::address).collect(Collectors.toSet());
            long found = model.discovery().machines().stream()
                    .filter(device -> listed.contains(device.address().toString()))
                    .count();
            String key = discovery.scanning()
                    ? "nodes.lead.scanning"
                    : model.memberCount() > 0 ? "nodes.lead.other" : "nodes.lead";
            String lead = texts.get(key, Map.of("count", found, "subnet", subnet.get()));
            return NetworkScanTargets.coversWholeSubnet(subnet.get()) ? lead : lead + " " + texts.get("scan.partial");
        });
    }

    /** Focuses a node's field in its settings dialog, the first finding, or else the list. */
    public void focus(FieldPath field) {
        Optional<Integer> index = NodesViewModel.nodeIndexOf(field);
        if (index.isPresent()) {
            edit(index.get(), field);
        } else if (field.equals(FindingFieldMapper.CHECKS) && model.hasSelection()) {
            findings.focusFirst();
        } else if (!table.focusFirst()) {
            addButton.requestFocus();
        }
    }

    private void edit(int index, FieldPath field) {
        NodeSettingsDialog.show(Objects.requireNonNull(overlay), model, desktop, index, field);
    }
}
