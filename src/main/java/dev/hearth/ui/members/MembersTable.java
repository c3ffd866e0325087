// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.TextMetrics;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.scene.control.ResizeFeaturesBase;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

/**
 * A table of the nodes and their conditions. Columns are as wide as their text. If space is short, Unknown becomes a
 * question mark, and names are truncated before IP addresses.
 */
final class MembersTable extends TableView<ClusterMember> {
    private static final double ROW_HEIGHT = 28;
    private static final double HEADER_HEIGHT = 34;
    /**
     * The font size of the style class done-members, in pixels. Bold headers are about as wide as text that is one
     * pixel larger.
     */
    private static final double FONT_SIZE = 13;

    private static final double PADDING = 11;
    private static final double ICON_WIDTH = 20;
    private static final double MIN_NAME_WIDTH = 44;

    /** The columns that show node conditions. */
    private static final Set<String> CONDITION_COLUMNS = Set.of("members.ready", "members.voter");

    private final Texts texts;
    private final BooleanProperty fullLabelsFit = new SimpleBooleanProperty(true);

    MembersTable(String id, List<ClusterMember> members, Texts texts) {
        this.texts = texts;
        setId(id);
        getStyleClass().addAll(Styles.DENSE, Tweaks.EDGE_TO_EDGE, "done-members");
        setAccessibleText(texts.get("members.title"));
        setColumnResizePolicy(this::distributeWidths);
        setFixedCellSize(ROW_HEIGHT);
        getColumns()
                .setAll(List.of(
                        column("members.name", ClusterMember::name),
                        column("members.role", this::role),
                        column("members.address", ClusterMember::address),
                        column("members.ready", ClusterMember::ready),
                        column("members.voter", MembersTable::etcdVoter)));
        setMembers(members);
    }

    /** Updates the rows. Unchanged rows keep their position and selection. */
    void setMembers(List<ClusterMember> members) {
        for (int i = 0; i < members.size(); i++) {
            if (i >= getItems().size()) {
                getItems().add(members.get(i));
            } else if (!getItems().get(i).equals(members.get(i))) {
                getItems().set(i, members.get(i));
            }
        }
        getItems().remove(members.size(), getItems().size());
        setPrefHeight(HEADER_HEIGHT + ROW_HEIGHT * members.size() + 1);
        setMinHeight(getPrefHeight());
        setMaxHeight(getPrefHeight());
        distributeWidths(new ResizeFeatures<>(this, null, 0.0));
    }

    private String role(ClusterMember member) {
        return texts.get(member.role() == NodeRole.SERVER ? "members.role.server" : "members.role.agent");
    }

    /**
     * Returns EtcdIsVoter only for a Ready node, because k3s leaves the condition unchanged on a server that is
     * offline.
     */
    private static String etcdVoter(ClusterMember member) {
        return member.ready().equals("True") ? member.etcdVoter() : ClusterMember.NOT_REPORTED;
    }

    /**
     * Gives each column the width of its text plus an equal share of the remainder. Users cannot resize the columns.
     */
    private boolean distributeWidths(ResizeFeaturesBase<?> features) {
        double available = features.getContentWidth();
        if (features.getColumn() != null || available <= 0) {
            return false;
        }
        double[] fullWidths = requiredWidths(true);
        fullLabelsFit.set(DoubleStream.of(fullWidths).sum() <= available);
        double[] widths = fullLabelsFit.get() ? fullWidths : requiredWidths(false);
        double rest = available - DoubleStream.of(widths).sum();
        widths[0] = Math.max(MIN_NAME_WIDTH, widths[0] + Math.min(rest, 0));
        double extra = Math.floor(Math.max(rest, 0) / widths.length);
        widths[widths.length - 1] += Math.max(rest, 0) - extra * widths.length;
        ResizeFeatures<ClusterMember> resizer = new ResizeFeatures<>(this, null, 0.0);
        for (int i = 0; i < widths.length; i++) {
            resizer.setColumnWidth(getColumns().get(i), widths[i] + extra);
        }
        return true;
    }

    /**
     * Returns the width that each column needs.
     *
     * @param fullLabels whether conditions use their full labels
     */
    private double[] requiredWidths(boolean fullLabels) {
        double conditionWidth = ICON_WIDTH
                + maxTextWidth(Stream.of("True", "False", "Unknown")
                        .map(condition -> ConditionCell.label(condition, fullLabels, texts)));
        return getColumns().stream()
                .mapToDouble(column -> PADDING
                        + Math.max(
                                TextMetrics.maxWidth(List.of(column.getText()), Fonts.TEXT, FONT_SIZE + 1),
                                CONDITION_COLUMNS.contains(column.getId())
                                        ? conditionWidth
                                        : maxTextWidth(getItems().stream()
                                                .map(column::getCellData)
                                                .map(String::valueOf))))
                .toArray();
    }

    private static double maxTextWidth(Stream<String> strings) {
        return TextMetrics.maxWidth(strings.toList(), Fonts.TEXT, FONT_SIZE);
    }

    private TableColumn<ClusterMember, String> column(String title, Function<ClusterMember, String> value) {
        TableColumn<ClusterMember, String> column = new TableColumn<>(texts.get(title));
        column.setId(title);
        // Set any non-default width. Otherwise JavaFX measures the column cell by cell as soon as the table is in a
        // window.
        column.setPrefWidth(MIN_NAME_WIDTH);
        column.setCellValueFactory(row -> new SimpleStringProperty(value.apply(row.getValue())));
        column.setReorderable(false);
        column.setSortable(false);
        if (CONDITION_COLUMNS.contains(title)) {
            column.setCellFactory(_ -> new ConditionCell(fullLabelsFit, texts));
        }
        return column;
    }
}
