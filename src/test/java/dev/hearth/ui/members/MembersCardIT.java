// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.ClippingCheck;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.UiSamples;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.TableCell;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(HeadlessToolkit.class)
class MembersCardIT {
    private static final List<ClusterMember> MEMBERS = List.of(
            new ClusterMember("node1", NodeRole.SERVER, "192.168.100.201", "True", "True", "v1.36.3+k3s1"),
            new ClusterMember("node2", NodeRole.SERVER, "192.168.100.202", "Unknown", "Unknown", "v1.36.3+k3s1"),
            new ClusterMember("node3", NodeRole.AGENT, "192.168.100.203", "False", "-", "v1.36.3+k3s1"));

    /** The widths are those of the card on the cluster page, in the smallest and in the default window. */
    @ParameterizedTest
    @CsvSource({"376,?", "506,Unbekannt"})
    void truncatesNoTextForOfflineNode(int width, String expectedText) {
        Stage stage = Fx.get(() -> Screenshots.show(
                Theme.LIGHT,
                new MembersCard(
                        "some", MEMBERS, new SimpleObjectProperty<>(Optional.empty()), Texts.forLocale(Locale.GERMAN)),
                width,
                300));
        Screenshots.settle(stage);
        assertEquals(
                List.of(),
                Fx.get(() -> ClippingCheck.findClipped(stage.getScene().getRoot())));
        Node cell = Fx.get(() -> stage.getScene().getRoot().lookupAll(".table-cell").stream()
                .filter(each -> each instanceof TableCell<?, ?> tableCell && expectedText.equals(tableCell.getText()))
                .findFirst()
                .orElseThrow());
        assertEquals("Unbekannt", cell.getAccessibleText());
        Fx.run(stage::close);
    }

    @Test
    void showsSeparateIconForEachCondition() {
        List<ClusterMember> joining =
                List.of(new ClusterMember("node1", NodeRole.SERVER, "192.168.1.11", "True", "False", "v1.36.3+k3s1"));
        Stage stage = Fx.get(() -> Screenshots.show(
                Theme.LIGHT,
                new MembersCard(
                        "some", joining, new SimpleObjectProperty<>(Optional.empty()), Texts.forLocale(Locale.ENGLISH)),
                506,
                300));
        Screenshots.settle(stage);
        assertEquals(
                List.of("Yes true", "No false"),
                Fx.get(() -> stage.getScene().getRoot().lookupAll(".table-cell").stream()
                        .map(TableCell.class::cast)
                        .filter(cell -> cell.getGraphic() != null)
                        .map(cell -> cell.getText() + " "
                                + cell.getGraphic().getStyleClass().contains("h-done"))
                        .toList()));
        Fx.run(stage::close);
    }

    @Test
    void doesNotShowOfflineServerAsEtcdVoter() {
        List<ClusterMember> offline =
                List.of(new ClusterMember("node1", NodeRole.SERVER, "192.168.1.11", "Unknown", "True", "v1.36.3+k3s1"));
        Stage stage = Fx.get(() -> Screenshots.show(
                Theme.LIGHT,
                new MembersCard(
                        "some", offline, new SimpleObjectProperty<>(Optional.empty()), Texts.forLocale(Locale.ENGLISH)),
                506,
                300));
        Screenshots.settle(stage);
        assertEquals(
                List.of("node1", "Server", "192.168.1.11", "Unknown", "–"),
                Fx.get(() -> stage.getScene().getRoot().lookupAll(".table-cell").stream()
                        .map(cell -> ((TableCell<?, ?>) cell).getText())
                        .filter(text -> text != null && !text.isEmpty())
                        .toList()));
        Fx.run(stage::close);
    }

    @ParameterizedTest
    @CsvSource({"376", "506"})
    void doesNotTruncateTitleNextToLongNote(int width) {
        ClusterNodeWatch.State unreachable =
                new ClusterNodeWatch.State(MEMBERS, Optional.of(UiSamples.NOW), Optional.empty());
        Stage stage = Fx.get(() -> Screenshots.show(
                Theme.LIGHT,
                new MembersCard(
                        "some",
                        MEMBERS,
                        new SimpleObjectProperty<>(Optional.of(unreachable)),
                        Texts.forLocale(Locale.GERMAN)),
                width,
                300));
        Screenshots.settle(stage);
        assertEquals(
                List.of(),
                Fx.get(() -> ClippingCheck.findClipped(stage.getScene().getRoot())));
        Fx.run(stage::close);
    }
}
