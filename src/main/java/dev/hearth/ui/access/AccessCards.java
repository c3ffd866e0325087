// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.ui.access.AccessViewModel.MergeState;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/** Creates the cards with which the user accesses a cluster. Use only on the FX thread. */
public final class AccessCards {
    private final AccessViewModel model;
    private final DesktopIntegration desktop;
    private final ObservableValue<Optional<MergeState>> merge;
    private final ObservableValue<Optional<AdminPasswordViewModel.State>> passwordState;
    private Subscription previousCards = Subscription.EMPTY;

    public AccessCards(AccessViewModel model, DesktopIntegration desktop) {
        this.model = model;
        this.desktop = desktop;
        this.merge = DelayedBusyIndicator.ofOptional(
                model.mergeStateProperty(), state -> state == MergeState.UNKNOWN || state == MergeState.RUNNING);
        this.passwordState = DelayedBusyIndicator.ofOptional(
                model.password().stateProperty(), state -> state.phase() == AdminPasswordViewModel.Phase.UNKNOWN);
    }

    /** Returns the cards that apply to the cluster. The cards of an earlier call stop updating. */
    public List<Node> create(ClusterSpec spec, WebUiLinks webUis) {
        previousCards.unsubscribe();
        KubeconfigCard kubeconfig = new KubeconfigCard(spec, model, merge);
        previousCards = kubeconfig::dispose;
        List<Node> cards = new ArrayList<>();
        PlatformSpec platform = spec.platform();
        if (platform != null) {
            if (!webUis.links().isEmpty()) {
                cards.add(new WebUiCard(spec, platform, webUis, model, desktop));
            }
            AdminPasswordCard password =
                    new AdminPasswordCard(model.password(), passwordState, spec.name(), model.texts());
            AdminPasswordCard dashboard = new AdminPasswordCard(
                    model.dashboardPassword(),
                    model.dashboardPassword().stateProperty().map(Optional::of),
                    spec.name(),
                    model.texts());
            // A dashboard without a login has no password, so the card appears only if one is stored.
            dashboard
                    .visibleProperty()
                    .bind(model.dashboardPassword()
                            .stateProperty()
                            .map(state -> state.phase() != AdminPasswordViewModel.Phase.UNKNOWN
                                    && state.phase() != AdminPasswordViewModel.Phase.NONE));
            dashboard.managedProperty().bind(dashboard.visibleProperty());
            previousCards = previousCards.and(password::dispose).and(dashboard::dispose);
            cards.add(new VBox(12, password, dashboard));
        }
        cards.add(kubeconfig);
        return cards;
    }
}
