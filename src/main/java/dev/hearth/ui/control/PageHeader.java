// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The top of a page: a title, one lead sentence, and optional controls on the right. */
public final class PageHeader extends HBox {
    private final Label title;
    private final Label lead;
    private final HBox leadLine;

    public PageHeader(String title, String lead) {
        super(10);
        this.title = Labels.wrapping(title, "h-page-title");
        this.lead = Labels.wrapping(lead, "h-muted");
        this.title.setId("page-title");
        this.lead.setId("page-lead");
        leadLine = new HBox(6, this.lead);
        leadLine.setAlignment(Pos.CENTER_LEFT);
        VBox labels = new VBox(1, this.title, leadLine);
        setHgrow(labels, Priority.ALWAYS);
        setAlignment(Pos.CENTER_LEFT);
        setMinHeight(USE_PREF_SIZE);
        getChildren().add(labels);
    }

    /** Adds controls on the right. They keep their full width, and the sentences wrap instead. */
    public PageHeader withActions(Node... actions) {
        for (Node action : actions) {
            if (action instanceof Region region) {
                region.setMinWidth(USE_PREF_SIZE);
            }
            getChildren().add(action);
        }
        return this;
    }

    /** Adds a link that continues the lead sentence. */
    public PageHeader withLink(Node link) {
        leadLine.getChildren().add(link);
        return this;
    }

    public Label title() {
        return title;
    }

    public Label lead() {
        return lead;
    }
}
