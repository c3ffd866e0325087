// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import dev.hearth.domain.cluster.Role;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.Ruler;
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
 * The nodes and what the cluster says of them. Columns are as wide as their words. Where there is no room for that,
 * what is not known is a question mark, and a name gives way before an address does.
 */
final class MembersTable extends TableView<Member> {
    private static final double ROW = 28;
    private static final double HEADER = 34;
    /** Of the style class done-members, in pixels; titles are bold, which is about as wide as a pixel more. */
    private static final double FONT = 13;

    private static final double PADDING = 11;
    private static final double PICTURE = 20;
    private static final double SHORTEST_NAME = 44;

    /** Columns that say what the API says. */
    private static final Set<String> STATES = Set.of("members.ready", "members.voter");

    private final Texts texts;
    private final BooleanProperty roomy = new SimpleBooleanProperty(true);

    MembersTable(String id, List<Member> members, Texts texts) {
        this.texts = texts;
        setId(id);
        getStyleClass().addAll(Styles.DENSE, Tweaks.EDGE_TO_EDGE, "done-members");
        setAccessibleText(texts.get("members.title"));
        setColumnResizePolicy(this::share);
        setFixedCellSize(ROW);
        getColumns()
                .setAll(List.of(
                        column("members.name", Member::name),
                        column("members.role", this::role),
                        column("members.address", Member::address),
                        column("members.ready", Member::ready),
                        column("members.voter", MembersTable::voter)));
        show(members);
    }

    /** Rows that stay the same keep their place and selection. */
    void show(List<Member> members) {
        for (int i = 0; i < members.size(); i++) {
            if (i >= getItems().size()) {
                getItems().add(members.get(i));
            } else if (!getItems().get(i).equals(members.get(i))) {
                getItems().set(i, members.get(i));
            }
        }
        getItems().remove(members.size(), getItems().size());
        setPrefHeight(HEADER + ROW * members.size() + 1);
        setMinHeight(getPrefHeight());
        setMaxHeight(getPrefHeight());
        share(new ResizeFeatures<>(this, null, 0.0));
    }

    private String role(Member member) {
        return texts.get(member.role() == Role.SERVER ? "members.role.server" : "members.role.agent");
    }

    /** k3s leaves EtcdIsVoter as it was on a server that is gone: only one that is Ready is believed. */
    private static String voter(Member member) {
        return member.ready().equals("True") ? member.voter() : Member.UNSEEN;
    }

    /** Gives each column what its words need, and as much of the rest as the others; nobody drags them. */
    private boolean share(ResizeFeaturesBase<?> asked) {
        double room = asked.getContentWidth();
        if (asked.getColumn() != null || room <= 0) {
            return false;
        }
        double[] whole = needs(true);
        roomy.set(DoubleStream.of(whole).sum() <= room);
        double[] widths = roomy.get() ? whole : needs(false);
        double rest = room - DoubleStream.of(widths).sum();
        widths[0] = Math.max(SHORTEST_NAME, widths[0] + Math.min(rest, 0));
        double each = Math.floor(Math.max(rest, 0) / widths.length);
        widths[widths.length - 1] += Math.max(rest, 0) - each * widths.length;
        ResizeFeatures<Member> all = new ResizeFeatures<>(this, null, 0.0);
        for (int i = 0; i < widths.length; i++) {
            all.setColumnWidth(getColumns().get(i), widths[i] + each);
        }
        return true;
    }

    /** @param whole whether there is room for every word that a state may have */
    private double[] needs(boolean whole) {
        double state =
                PICTURE + widest(Stream.of("True", "False", "Unknown").map(each -> StateCell.word(each, whole, texts)));
        return getColumns().stream()
                .mapToDouble(column -> PADDING
                        + Math.max(
                                Ruler.widest(List.of(column.getText()), Fonts.TEXT, FONT + 1),
                                STATES.contains(column.getId())
                                        ? state
                                        : widest(getItems().stream()
                                                .map(column::getCellData)
                                                .map(String::valueOf))))
                .toArray();
    }

    private static double widest(Stream<String> words) {
        return Ruler.widest(words.toList(), Fonts.TEXT, FONT);
    }

    private TableColumn<Member, String> column(String title, Function<Member, String> value) {
        TableColumn<Member, String> column = new TableColumn<>(texts.get(title));
        column.setId(title);
        // Any but the toolkit's own width: those it measures cell by cell, as soon as the table is in a window.
        column.setPrefWidth(SHORTEST_NAME);
        column.setCellValueFactory(row -> new SimpleStringProperty(value.apply(row.getValue())));
        column.setReorderable(false);
        column.setSortable(false);
        if (STATES.contains(title)) {
            column.setCellFactory(_ -> new StateCell(roomy, texts));
        }
        return column;
    }
}
