// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.ui.fx.Icon;
import org.kordamp.ikonli.javafx.FontIcon;

/** Creates the icon for a cluster's health level. */
public final class HealthIcon {
    private HealthIcon() {}

    public static FontIcon of(ClusterHealth.Level level) {
        return switch (level) {
            case HEALTHY -> Icon.OK.create("h-done");
            case DEGRADED -> Icon.WARNING.create("h-warn");
            case BROKEN -> Icon.ERROR.create("h-failed");
        };
    }
}
