// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.network.AddressMap;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.UiSamples;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.paint.Color;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;

/** Tests the map on its page with real mouse and keyboard input. */
@ExtendWith(HeadlessToolkit.class)
class SubnetMapIT {
    private final FxRobot robot = new FxRobot();
    private final InstrumentedAdapters adapters = new InstrumentedAdapters();
    private SessionFixture window;
    private Stage stage;

    @AfterEach
    void close() {
        Fx.run(stage::close);
    }

    @Test
    void movesAndResizesRangeByMouseWithUndo() {
        open(UiSamples.draft());
        dragMouse("192.168.1.200", "192.168.1.60", "192.168.1.50");
        assertEquals("192.168.1.50", network().vip());
        dragMouse("192.168.1.210", "192.168.1.215", "192.168.1.230");
        assertEquals("192.168.1.221-192.168.1.240", network().pool(), "dragging the middle moves the range");
        assertEquals("192.168.1.221", network().traefik());
        dragMouse("192.168.1.240", "192.168.1.245", "192.168.1.250");
        assertEquals("192.168.1.221-192.168.1.250", network().pool(), "dragging the end resizes the range");
        KeyboardDriver.pressChord(KeyCode.CONTROL, KeyCode.Z);
        assertEquals("192.168.1.221-192.168.1.240", network().pool(), "one drag is one undo step");
        KeyboardDriver.pressChord(KeyCode.CONTROL, KeyCode.Z);
        KeyboardDriver.pressChord(KeyCode.CONTROL, KeyCode.Z);
        assertEquals(UiSamples.draft().network(), network());
        KeyboardDriver.pressChord(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.Z);
        assertEquals("192.168.1.50", network().vip());
        KeyboardDriver.pressChord(KeyCode.CONTROL, KeyCode.Y);
        assertEquals("192.168.1.221-192.168.1.240", network().pool());
        Fx.run(() -> {
            TextField name = (TextField) stage.getScene().lookup("#name");
            name.requestFocus();
            name.appendText("7");
        });
        KeyboardDriver.pressChord(KeyCode.CONTROL, KeyCode.Z);
        assertEquals("home", Fx.get(() -> window.session.draft().get().name()), "a text field undoes its own input");
        assertEquals("192.168.1.221-192.168.1.240", network().pool(), "nothing else changes");
    }

    @Test
    void movesCursorRangeAndRangeEndByKeyboard() {
        open(UiSamples.draft());
        Fx.run(() -> map().requestFocus());
        KeyboardDriver.pressChord(KeyCode.CONTROL, KeyCode.END);
        assertTrue(cursorText().startsWith("192.168.1.255"), this::cursorText);
        KeyboardDriver.pressChord(KeyCode.HOME);
        assertTrue(cursorText().startsWith("192.168.1.240"), this::cursorText);
        KeyboardDriver.pressChord(KeyCode.PAGE_UP);
        assertTrue(cursorText().startsWith("192.168.1.0"), this::cursorText);
        dragMouse("192.168.1.200");
        KeyboardDriver.pressChord(KeyCode.SHIFT, KeyCode.LEFT);
        KeyboardDriver.pressChord(KeyCode.SHIFT, KeyCode.UP);
        assertEquals("192.168.1.183", network().vip());
        dragMouse("192.168.1.220");
        KeyboardDriver.pressChord(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.RIGHT);
        assertEquals("192.168.1.201-192.168.1.221", network().pool());
        KeyboardDriver.pressChord(KeyCode.SHIFT, KeyCode.DOWN);
        assertEquals("192.168.1.217-192.168.1.237", network().pool());
        assertEquals("192.168.1.217", network().traefik());
        dragMouse("192.168.1.217");
        KeyboardDriver.pressChord(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.LEFT);
        assertEquals(
                List.of("192.168.1.216-192.168.1.237", "192.168.1.217"),
                List.of(network().pool(), network().traefik()),
                "the pool can be resized at the address of the ingress IP");
    }

    @Test
    void endsKeyboardDragOnShiftReleaseOrFocusLoss() {
        open(UiSamples.draft());
        dragMouse("192.168.1.201");
        robot.press(KeyCode.SHIFT).type(KeyCode.LEFT, 2).release(KeyCode.SHIFT);
        assertEquals(
                List.of("192.168.1.200", "192.168.1.199"),
                List.of(network().vip(), network().traefik()));
        dragMouse("192.168.1.199");
        robot.press(KeyCode.SHIFT).type(KeyCode.RIGHT);
        Fx.run(() -> {
            stage.getScene().lookup("#name").requestFocus();
            map().requestFocus();
        });
        robot.type(KeyCode.LEFT).release(KeyCode.SHIFT);
        assertEquals(
                List.of("192.168.1.199", "192.168.1.200"),
                List.of(network().vip(), network().traefik()),
                "a new drag starts at the cursor");
    }

    @Test
    void describesHoveredAddress() {
        open(UiSamples.draft());
        robot.moveTo(screenPosition("192.168.1.12"));
        assertTrue(cursorText().contains("192.168.1.12") && cursorText().contains("node2"), this::cursorText);
        robot.moveTo(stage.getX() + 5, stage.getY() + 5);
        assertFalse(cursorText().contains("192.168.1.12"), this::cursorText);
    }

    @Test
    void zoomsLargeSubnetAroundCursorAndKeepsItVisible() {
        open(UiSamples.largeSubnet());
        dragMouse("10.20.255.200");
        for (int i = 0; i < 4; i++) {
            KeyboardDriver.pressChord(KeyCode.ADD);
        }
        assertEquals(256, visibleCellCount());
        assertEquals(
                new SubnetMap.ZoomState(false, true),
                Fx.get(() -> map().zoomProperty().get()));
        KeyboardDriver.pressChord(KeyCode.SHIFT, KeyCode.LEFT);
        assertEquals("10.20.255.199", network().vip());
        KeyboardDriver.pressChord(KeyCode.CONTROL, KeyCode.HOME);
        assertTrue(cursorText().startsWith("10.20.0.0"), this::cursorText);
        robot.clickOn(Fx.get(() -> {
            Node overviewBar = stage.getScene().lookup("#map-strip");
            return overviewBar.localToScreen(6, overviewBar.getLayoutBounds().getHeight() - 2);
        }));
        robot.moveTo(screenPosition("10.20.255.255"));
        assertTrue(cursorText().startsWith("10.20.255.255"), this::cursorText);
        Fx.run(() -> ((Button) stage.getScene().lookup("#map-whole")).fire());
        assertEquals(65_536, visibleCellCount());
        robot.moveTo(screenPosition("10.20.255.199"));
        assertTrue(cursorText().endsWith("the virtual IP"), this::cursorText);
    }

    @Test
    void tableViewMatchesMap() {
        open(UiSamples.conflictingDraft());
        Fx.run(() -> ((ToggleButton) stage.getScene().lookup("#map-as-table")).fire());
        Screenshots.settle(stage);
        Fx.run(() -> stage.getScene().lookup("#map-table").requestFocus());
        KeyboardDriver.pressChord(KeyCode.DOWN);
        Fx.run(() -> {
            TableView<?> table = (TableView<?>) stage.getScene().lookup("#map-table");
            assertTrue(table.isVisible() && !map().isVisible());
            List<List<String>> rows = new ArrayList<>();
            for (int row = 0; row < table.getItems().size(); row++) {
                int rowIndex = row;
                rows.add(table.getColumns().stream()
                        .map(column -> (String) column.getCellData(rowIndex))
                        .toList());
            }
            assertEquals(
                    List.of("192.168.1.12", "Conflict: node2, Virtual IP", ""),
                    rows.stream()
                            .filter(row -> row.getFirst().equals("192.168.1.12"))
                            .findFirst()
                            .orElseThrow());
            assertEquals(
                    256,
                    table.getItems().stream()
                            .mapToInt(run -> ((AddressMap.Segment) run).length())
                            .sum());
        });
        Fx.run(() -> ((ToggleButton) stage.getScene().lookup("#map-as-map")).fire());
        assertTrue(Fx.get(() -> map().isVisible()));
    }

    @Test
    void doesNotShowRespondingAddressAsFree() {
        adapters.networkScanner = (targets, nodes, request) -> UiSamples.occupancy();
        open(UiSamples.draft());
        Fx.run(() -> ((Button) stage.getScene().lookup("#scan")).fire());
        robot.moveTo(screenPosition("192.168.1.40"));
        assertTrue(cursorText().startsWith("192.168.1.40: Other device"), this::cursorText);
        Fx.run(() -> {
            ((ToggleButton) stage.getScene().lookup("#map-as-table")).fire();
            TableView<?> table = (TableView<?>) stage.getScene().lookup("#map-table");
            assertEquals(
                    List.of("192.168.1.14–.39 Free", "192.168.1.40 Other device", "192.168.1.41–.99 Free"),
                    IntStream.range(0, table.getItems().size())
                            .mapToObj(row -> table.getColumns().get(0).getCellData(row) + " "
                                    + table.getColumns().get(1).getCellData(row))
                            .toList()
                            .subList(6, 9));
        });
    }

    @Test
    void marksOccupiedVipAsConflictUntilDeviceIsAccepted() {
        adapters.networkScanner = (targets, nodes, request) -> UiSamples.occupancy();
        open(UiSamples.draft());
        Color planned = cellColour("192.168.1.200");

        Fx.run(() -> ((Button) stage.getScene().lookup("#scan")).fire());
        assertEquals(Color.web("#cf222e"), cellColour("192.168.1.200"));
        assertTrue(
                Fx.get(() -> stage.getScene().lookup("#bar-vip").getStyleClass().contains("h-failed")));

        Fx.run(() -> ((CheckBox) stage.getScene().lookup("#in-use-192-168-1-200")).fire());
        assertEquals(planned, cellColour("192.168.1.200"));
    }

    @Test
    void resizesAndMovesRangeOnAddressBar() {
        open(UiSamples.draft());

        robot.drag(barPosition(198), MouseButton.PRIMARY)
                .moveTo(barPosition(150))
                .drop();
        assertEquals("192.168.1.100-192.168.1.150", network().dhcp());

        robot.drag(barPosition(210), MouseButton.PRIMARY)
                .moveTo(barPosition(230))
                .drop();
        assertEquals("192.168.1.221-192.168.1.240", network().pool());
    }

    @Test
    void fillsCardInLargeWindow() {
        open(UiSamples.draft());
        Fx.run(() -> {
            stage.setWidth(1920);
            stage.setHeight(1080);
        });
        Fx.await("the window is resized", () -> stage.getScene().getHeight() == 1080);
        Screenshots.takeInBothThemes(stage, "network-large", window.session.view()::show);
        Screenshots.settle(stage);

        Point2D last = Fx.get(() -> map().centreOf(Ipv4.of("192.168.1.255")).orElseThrow());
        assertTrue(last.getX() > 0.9 * map().getWidth() && last.getY() > 0.9 * map().getHeight(), last::toString);
        assertTrue(
                map().getWidth() > 1100 && map().getHeight() > 600,
                () -> map().getLayoutBounds().toString());
    }

    private Point2D barPosition(int lastOctet) {
        return Fx.get(() -> {
            AddressBar bar = (AddressBar) stage.getScene().lookup("#address-bar");
            return bar.localToScreen(bar.getWidth() * (lastOctet + 0.5) / 256, bar.getHeight() / 2);
        });
    }

    /** Returns the colour of a cell, taken to the left of its number. */
    private Color cellColour(String address) {
        Screenshots.settle(stage);
        return Fx.get(() -> {
            Point2D centre = map().localToScene(map().centreOf(Ipv4.of(address)).orElseThrow());
            return stage.getScene().snapshot(null).getPixelReader().getColor((int) centre.getX() - 14, (int)
                    centre.getY());
        });
    }

    private void open(ClusterDraft draft) {
        window = Fx.get(() -> SessionFixture.create(adapters).withTheme(Theme.LIGHT));
        stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        Fx.run(() -> window.session.openNew(draft));
        Screenshots.settle(stage);
    }

    private ClusterDraft.Network network() {
        return Fx.get(() -> window.session.draft().get().network());
    }

    private SubnetMap map() {
        return (SubnetMap) stage.getScene().lookup("#subnet-map");
    }

    private String cursorText() {
        return Fx.get(() -> ((Labeled) stage.getScene().lookup("#map-cursor")).getText());
    }

    private int visibleCellCount() {
        return Fx.get(() -> map().visibleCellCount());
    }

    /** Presses the mouse button on the first address, moves over the others, and releases it. */
    private void dragMouse(String... path) {
        robot.drag(screenPosition(path[0]), MouseButton.PRIMARY);
        for (String address : path) {
            robot.moveTo(screenPosition(address));
        }
        robot.drop();
    }

    private Point2D screenPosition(String address) {
        return Fx.get(() -> map().localToScreen(map().centreOf(Ipv4.of(address)).orElseThrow()));
    }
}
