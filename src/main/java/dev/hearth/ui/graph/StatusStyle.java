// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.domain.message.EnumIds;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.ui.fx.Icon;
import java.util.EnumMap;
import java.util.Map;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import org.kordamp.ikonli.javafx.FontIcon;

/** Styles a node for a step status, with a pseudo-class named after the status and an icon. */
public final class StatusStyle {
    private static final Map<StepStatus, PseudoClass> CLASSES = new EnumMap<>(StepStatus.class);

    static {
        for (StepStatus status : StepStatus.values()) {
            CLASSES.put(status, PseudoClass.getPseudoClass(EnumIds.of(status)));
        }
    }

    private static final PseudoClass STALLED = PseudoClass.getPseudoClass("hindered");

    private StatusStyle() {}

    /** Sets the pseudo-class of this status and clears all others. */
    public static void apply(Node node, StepStatus status) {
        CLASSES.forEach((each, pseudoClass) -> node.pseudoClassStateChanged(pseudoClass, each == status));
        node.pseudoClassStateChanged(STALLED, false);
    }

    /** Marks a step as stalled. Call this after {@link #apply(Node, StepStatus)}, which clears the mark. */
    public static void markStalled(Node node) {
        node.pseudoClassStateChanged(STALLED, true);
        if (node instanceof FontIcon iconNode) {
            Icon.WARNING.applyTo(iconNode);
        }
    }

    public static Icon icon(StepStatus status) {
        return switch (status) {
            case WAITING -> Icon.PENDING;
            case PROBING -> Icon.SEARCH;
            case SATISFIED -> Icon.CHECK;
            case ACTING -> Icon.RUNNING;
            case VERIFYING -> Icon.VERIFYING;
            case DONE -> Icon.OK;
            case NEEDED -> Icon.WOULD_CHANGE;
            case FAILED -> Icon.ERROR;
            case SKIPPED -> Icon.SKIPPED;
            case CANCELLED -> Icon.CANCELLED;
        };
    }

    /** Returns the icon of a component or of another group of steps. */
    public static Icon groupIcon(String name) {
        return switch (name) {
            case "downloads" -> Icon.DOWNLOAD;
            case "nodes" -> Icon.NODE;
            case "k3s" -> Icon.CLUSTER;
            case "kube-vip" -> Icon.NETWORK;
            case "join" -> Icon.NODES;
            case "finish" -> Icon.FINISH;
            case "sealed-secrets" -> Icon.SEALED;
            case "recovery" -> Icon.RECOVERY_KIT;
            case "cert-manager" -> Icon.CERTIFICATE;
            case "metallb" -> Icon.LOAD_BALANCER;
            case "traefik" -> Icon.INGRESS;
            case "argo-cd" -> Icon.SYNC;
            case "removal" -> Icon.REMOVE_NODE;
            default -> Icon.WRENCH;
        };
    }

    /** Creates an icon that {@link #apply(FontIcon, StepStatus)} can update. */
    public static FontIcon createIcon(StepStatus status) {
        FontIcon iconNode = icon(status).create("status-icon");
        apply((Node) iconNode, status);
        return iconNode;
    }

    public static void apply(FontIcon iconNode, StepStatus status) {
        icon(status).applyTo(iconNode);
        apply((Node) iconNode, status);
    }
}
