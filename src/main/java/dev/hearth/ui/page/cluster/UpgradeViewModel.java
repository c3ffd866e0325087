// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.CheckedPlan;
import dev.hearth.application.UpgradeCluster;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.release.K3sVersion;
import dev.hearth.domain.release.KubernetesMinor;
import dev.hearth.ui.wizard.AsyncValue;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/** Holds the options of an upgrade. Used only on the FX thread. */
final class UpgradeViewModel {
    private final ClusterViewModel cluster;
    private final UpgradeCluster upgrade;
    private final StringProperty k3sVersion = new SimpleStringProperty("");
    private final BooleanProperty ignoreCompatibility = new SimpleBooleanProperty();

    UpgradeViewModel(ClusterViewModel cluster, UpgradeCluster upgrade, Runnable onInput) {
        this.cluster = cluster;
        this.upgrade = upgrade;
        k3sVersion.subscribe(onInput);
    }

    void resetForm() {
        k3sVersion.set("");
        ignoreCompatibility.set(false);
    }

    Optional<UpgradeOffer> offer() {
        return cluster.statusProperty().getValue().flatMap(UpgradeOffer::of);
    }

    /** Returns the minor version for which the user has to name a release, because Hearth's own would skip it. */
    Optional<KubernetesMinor> intermediateMinor() {
        return cluster.statusProperty().getValue().flatMap(UpgradeOffer::findIntermediateMinor);
    }

    boolean changesMinorVersion() {
        return intermediateMinor().isPresent()
                || offer().filter(UpgradeOffer::changesMinorVersion).isPresent();
    }

    boolean isComplete() {
        return k3sVersion.get().isBlank()
                ? offer().isPresent()
                : enteredVersion()
                        .map(K3sVersion::kubernetesMinor)
                        .filter(minor -> intermediateMinor().equals(Optional.of(minor)))
                        .isPresent();
    }

    AsyncValue.Loader<CheckedPlan> planLoader(ClusterSpec spec) {
        UpgradeCluster.Options options = new UpgradeCluster.Options(enteredVersion(), false, ignoreCompatibility.get());
        return () -> upgrade.planAndCheck(spec, options);
    }

    private Optional<K3sVersion> enteredVersion() {
        return K3sVersion.parse(k3sVersion.get().strip());
    }

    /** The release of the intermediate minor version. If empty, the offered upgrade is installed. */
    StringProperty k3sVersionProperty() {
        return k3sVersion;
    }

    BooleanProperty ignoreCompatibilityProperty() {
        return ignoreCompatibility;
    }
}
