// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.Role;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.Clipped;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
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
class MembersCardTest {
    private static final List<Member> MEMBERS = List.of(
            new Member("node1", Role.SERVER, "192.168.100.201", "True", "True", "v1.36.3+k3s1"),
            new Member("node2", Role.SERVER, "192.168.100.202", "Unknown", "Unknown", "v1.36.3+k3s1"),
            new Member("node3", Role.AGENT, "192.168.100.203", "False", "-", "v1.36.3+k3s1"));

    /** The width of the card on the cluster's page, in the smallest window and in the usual one. */
    @ParameterizedTest
    @CsvSource({"376,?", "506,Unbekannt"})
    void everyWordOfANodeThatIsAwayCanBeRead(int width, String shown) {
        Stage stage = Ui.get(() -> Screenshots.show(
                Theme.LIGHT,
                new MembersCard("some", MEMBERS, new SimpleObjectProperty<>(Optional.empty()), Texts.in(Locale.GERMAN)),
                width,
                300));
        Screenshots.settle(stage);
        assertEquals(List.of(), Ui.get(() -> Clipped.in(stage.getScene().getRoot())));
        Node cell = Ui.get(() -> stage.getScene().getRoot().lookupAll(".table-cell").stream()
                .filter(each -> each instanceof TableCell<?, ?> one && shown.equals(one.getText()))
                .findFirst()
                .orElseThrow());
        assertEquals("Unbekannt", cell.getAccessibleText());
        Ui.run(stage::close);
    }

    @Test
    void eachConditionHasItsOwnSign() {
        List<Member> joining =
                List.of(new Member("node1", Role.SERVER, "192.168.1.11", "True", "False", "v1.36.3+k3s1"));
        Stage stage = Ui.get(() -> Screenshots.show(
                Theme.LIGHT,
                new MembersCard(
                        "some", joining, new SimpleObjectProperty<>(Optional.empty()), Texts.in(Locale.ENGLISH)),
                506,
                300));
        Screenshots.settle(stage);
        assertEquals(
                List.of("Yes true", "No false"),
                Ui.get(() -> stage.getScene().getRoot().lookupAll(".table-cell").stream()
                        .map(TableCell.class::cast)
                        .filter(cell -> cell.getGraphic() != null)
                        .map(cell -> cell.getText() + " "
                                + cell.getGraphic().getStyleClass().contains("h-done"))
                        .toList()));
        Ui.run(stage::close);
    }

    @Test
    void aServerThatIsGoneIsNotSaidToVote() {
        List<Member> gone =
                List.of(new Member("node1", Role.SERVER, "192.168.1.11", "Unknown", "True", "v1.36.3+k3s1"));
        Stage stage = Ui.get(() -> Screenshots.show(
                Theme.LIGHT,
                new MembersCard("some", gone, new SimpleObjectProperty<>(Optional.empty()), Texts.in(Locale.ENGLISH)),
                506,
                300));
        Screenshots.settle(stage);
        assertEquals(
                List.of("node1", "Server", "192.168.1.11", "Unknown", "–"),
                Ui.get(() -> stage.getScene().getRoot().lookupAll(".table-cell").stream()
                        .map(cell -> ((TableCell<?, ?>) cell).getText())
                        .filter(text -> text != null && !text.isEmpty())
                        .toList()));
        Ui.run(stage::close);
    }

    @ParameterizedTest
    @CsvSource({"376", "506"})
    void theTitleStandsWholeBesideALongNote(int width) {
        LiveMembers.Live silent = new LiveMembers.Live(MEMBERS, Optional.of(Samples.NOW), Optional.empty());
        Stage stage = Ui.get(() -> Screenshots.show(
                Theme.LIGHT,
                new MembersCard(
                        "some", MEMBERS, new SimpleObjectProperty<>(Optional.of(silent)), Texts.in(Locale.GERMAN)),
                width,
                300));
        Screenshots.settle(stage);
        assertEquals(List.of(), Ui.get(() -> Clipped.in(stage.getScene().getRoot())));
        Ui.run(stage::close);
    }
}
