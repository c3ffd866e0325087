// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import dev.hearth.application.SetUpDns;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.AsyncValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** Offers to create the wildcard DNS record and to check the host names, and shows the result. */
final class DnsSetupPane extends VBox {
    private final Texts texts;
    private final Map<String, String> record;
    private final VBox status = new VBox(6);

    DnsSetupPane(DnsSetupViewModel model, PlatformSpec platform, Ipv4 ingress, Texts texts) {
        super(8);
        this.texts = texts;
        this.record = Map.of("name", platform.wildcard(), "address", ingress.toString());
        FlowPane buttons = new FlowPane(8, 8);
        if (SetUpDns.canCreateRecord(platform)) {
            getChildren().add(new IconText(Icon.INFO, "h-accent", texts.get("dns.offer", record), "h-small"));
            buttons.getChildren()
                    .add(Buttons.withHelp(
                            Buttons.of(
                                    "dns-create",
                                    Icon.ADD,
                                    texts.get("dns.create"),
                                    () -> model.createRecord(platform, ingress)),
                            texts.get("help.dns-create", record)));
        }
        buttons.getChildren()
                .add(Buttons.withHelp(
                        Buttons.of(
                                "dns-check", Icon.SEARCH, texts.get("dns.check"), () -> model.check(platform, ingress)),
                        texts.get("help.dns-check")));
        status.setId("dns-status");
        status.managedProperty().bind(status.visibleProperty());
        getChildren().addAll(buttons, status);
        DelayedBusyIndicator.of(model.stateProperty(), AsyncValue.State::loading, AsyncValue.State.idle())
                .subscribe(this::show);
    }

    private void show(AsyncValue.State<SetUpDns.Result> state) {
        List<Node> rows = new ArrayList<>();
        if (state.loading()) {
            rows.add(new IconText(Icon.SEARCH, "h-running", texts.get("dns.working"), "h-small"));
        }
        state.value().ifPresent(result -> {
            if (result.created()) {
                rows.add(success("dns.created"));
            }
            result.problems().forEach(problem -> rows.add(new ProblemRow(problem, texts)));
            if (result.resolves()) {
                rows.add(success("dns.resolves"));
            }
        });
        status.getChildren().setAll(rows);
        status.setVisible(!rows.isEmpty());
    }

    private Node success(String key) {
        return new IconText(Icon.OK, "h-done", texts.get(key, record), "h-small");
    }
}
