// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearth.domain.cluster.Adoption;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.Passwords;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.PlanFiles;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.Accessible;
import dev.hearth.ui.kit.Clipped;
import dev.hearth.ui.kit.FakeKeychain;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.TestWindow;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.wizard.PageId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters that come from elsewhere, in the whole window. */
@ExtendWith(HeadlessToolkit.class)
class ArrivalTest {
    private static final Path KIT = Path.of("/media/stick/hearth-home.kit.age");

    private final FakeWorkbench bench = new FakeWorkbench();
    private TestWindow window;
    private Stage stage;

    private void open() {
        bench.hosts.pinned.addAll(List.of("192.168.1.11", "192.168.1.12", "192.168.1.13"));
        window = Ui.get(() -> TestWindow.on(bench).in(Theme.LIGHT));
        stage = Ui.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
    }

    private void picture(String name, String focus) {
        Ui.run(() -> window.session.view().lookup(focus).requestFocus());
        Screenshots.settle(stage);
        assertEquals(List.of(), Ui.get(() -> Accessible.nameless(window.session.view())));
        Screenshots.both(stage, name, window.session.view()::show);
    }

    private void click(String selector) {
        Ui.run(() -> ((ButtonBase) window.session.view().lookup(selector)).fire());
        Screenshots.settle(stage);
    }

    private void type(String selector, String text) {
        // a choice and a field are called alike
        Ui.run(() -> window.session.view().lookupAll(selector).stream()
                .filter(TextInputControl.class::isInstance)
                .forEach(field -> ((TextInputControl) field).setText(text)));
    }

    private PageId page() {
        return Ui.get(() -> window.session.wizard().currentProperty().get());
    }

    /** By a kubeconfig that was copied as k3s wrote it, then by one that leads to the servers. */
    private void adopt() {
        click("#welcome-adoption");
        type("#name", "home");
        window.desktop.answer = Optional.of(Path.of("home.yaml"));
        bench.servers = Optional.empty();
        click("#adoption-kubeconfig");
        picture("welcome-adopt-kubeconfig", "#adoption-cancel");
        bench.servers = Optional.of(Samples.adoption().draft().nodes());
        click("#adoption-kubeconfig");
        type("#ssh-user", "admin");
        type("#ssh-sudo-secret", "canary-sudo");
        picture("welcome-adopt", "#adoption-cancel");
        click("#adoption-next");
    }

    @Test
    void anAdoptedClusterOpensWhereItIsSeen() {
        bench.adoption = Optional.of(Samples.adoption());
        open();
        adopt();
        picture("welcome-adopted", "#adoption-cancel");
        click("#adoption-next");
        assertEquals(PageId.CLUSTER, page());
        assertEquals(Optional.of(Secret.of("canary-sudo")), bench.find(SecretRef.sudoPassword("node2")));
        assertEquals("yes", window.session.draft().get().nodes().getFirst().adopted());
        assertEquals(List.of("home"), bench.built);
        assertNull(Ui.get(() -> window.session.view().lookup("#adoption-dialog")));
        Ui.run(stage::close);
    }

    @Test
    void oneWithoutASharedAddressOpensWhereItIsSeenToo() {
        bench.adoption = Optional.of(Samples.alone());
        open();
        adopt();
        picture("welcome-adopted-alone", "#adoption-cancel");
        click("#adoption-next");
        assertEquals(PageId.CLUSTER, page());
        Ui.run(() -> window.session.wizard().go(PageId.NETWORK));
        picture("network-alone", "#name");
        assertEquals(
                List.of(),
                Ui.get(() -> window.session.wizard().currentPage().problems().getValue()),
                "the address is that server's, and no conflict");
        Ui.run(stage::close);
    }

    @Test
    void anAdoptedClusterWithAQuestionOpensAtIt() {
        bench.adoption = Optional.of(Samples.open());
        open();
        adopt();
        picture("welcome-adopted-questions", "#adoption-cancel");
        click("#adoption-next");
        assertEquals(PageId.NETWORK, page());
        assertEquals(List.of(), bench.built);
        Ui.run(stage::close);
    }

    @Test
    void theFirstQuestionMayBeOnALaterPage() {
        Adoption whole = Samples.adoption();
        List<ClusterDraft.Node> nodes = new ArrayList<>(whole.draft().nodes());
        nodes.set(2, new ClusterDraft.Node("node3", "", "", "agent", "", ClusterDraft.Ssh.empty(), "yes"));
        bench.adoption = Optional.of(new Adoption(whole.draft().withNodes(nodes), whole.stays(), List.of()));
        open();
        click("#welcome-adoption");
        type("#name", "home");
        type("#nodes-host", "192.168.1.11");
        type("#ssh-user", "admin");
        click("#adoption-next");
        click("#adoption-next");
        assertEquals(PageId.NODES, page());
        assertEquals(true, Ui.get(() -> window.session.wizard().reached(PageId.NETWORK)));
        assertEquals(false, Ui.get(() -> window.session.wizard().reached(PageId.REVIEW)));
        Ui.run(stage::close);
    }

    @Test
    void aKitIsOpenedByItsPassphrase() {
        bench.kits.passphrases.put(KIT, "lantern-orbit");
        bench.kits.plan = Optional.of("name: home");
        bench.planFile = new PlanFiles.Read(
                Samples.draft().withPlatform(ClusterDraft.Platform.empty().withScope("control-plane")), List.of());
        open();
        click("#welcome-kit");
        type("#kit-opening-passphrase", "lantern");
        window.desktop.answer = Optional.of(KIT);
        click("#kit-opening-choose");
        click("#kit-opening-next");
        picture("welcome-kit-wrong", "#kit-opening-cancel");
        type("#kit-opening-passphrase", "lantern-orbit");
        click("#kit-opening-next");
        picture("welcome-kit", "#kit-opening-cancel");
        click("#kit-opening-next");
        assertEquals(PageId.CLUSTER, page());
        Ui.run(stage::close);
    }

    /** What the keychain gave to the cluster before is forgotten with it, and what was typed here is not. */
    @Test
    void thePassphraseThatOpenedAKitIsKnownWhicheverClusterWasOpenBefore() {
        bench.kits.passphrases.put(KIT, "lantern-orbit");
        bench.kits.plan = Optional.of("name: home");
        bench.planFile = new PlanFiles.Read(Samples.draft(), List.of());
        ClusterDraft attic = Samples.draft().withName("attic");
        ((FakeKeychain) bench.keychain)
                .entries.put(
                        "attic", Passwords.toKeep(Map.of(SecretRef.recoveryPassphrase(), Secret.of("attic")), attic));
        open();
        Ui.run(() -> window.session.begin(attic));
        Ui.await(
                "the keychain has told",
                () -> bench.find(SecretRef.recoveryPassphrase()).isPresent());
        Ui.run(() -> window.session.wizard().lead(PageId.WELCOME));
        click("#welcome-kit");
        type("#kit-opening-passphrase", "lantern-orbit");
        window.desktop.answer = Optional.of(KIT);
        click("#kit-opening-choose");
        click("#kit-opening-next");
        click("#kit-opening-next");
        assertEquals(PageId.CLUSTER, page());
        assertEquals(Optional.of(Secret.of("lantern-orbit")), bench.find(SecretRef.recoveryPassphrase()));
        Ui.run(stage::close);
    }

    /** It is refused, and the dialog is there as it was. */
    @Test
    void aQuestionAboutKeysIsAskedInTheDialogsPlace() {
        open();
        bench.hosts.pinned.clear();
        click("#welcome-adoption");
        type("#name", "home");
        type("#nodes-host", "192.168.1.11");
        type("#ssh-user", "admin");
        Ui.run(() -> window.session.view().lookup("#adoption-next").requestFocus());
        click("#adoption-next");
        assertEquals("host-key-refuse", focused());
        assertEquals(Ui.get(() -> place("#adoption-dialog")), Ui.get(() -> place("#host-key-dialog")));
        assertEquals(List.of("host-key-dialog"), Ui.get(() -> seen("#adoption-next", "#host-key-dialog")));
        press(KeyCode.TAB);
        assertEquals("host-key-trust", focused());
        click("#host-key-refuse");
        assertEquals(List.of("adoption-next"), Ui.get(() -> seen("#adoption-next", "#host-key-dialog")));
        assertEquals("adoption-next", focused());
        Ui.run(stage::close);
    }

    @ParameterizedTest
    @CsvSource({"1280,800", "1024,700"})
    void aDialogWithAProblemStaysInTheWindow(int width, int height) {
        open();
        Ui.run(() -> {
            stage.setWidth(width);
            stage.setHeight(height);
        });
        Ui.await(
                "the window has its size",
                () -> stage.getScene().getWidth() == width && stage.getScene().getHeight() == height);
        click("#welcome-adoption");
        type("#name", "home");
        type("#nodes-host", "192.168.1.11");
        type("#ssh-user", "admin");
        click("#adoption-next");
        assertEquals(
                1,
                Ui.get(() -> ((VBox) window.session.view().lookup("#adoption-problems"))
                        .getChildren()
                        .size()));
        assertEquals(List.of(), Ui.get(() -> Clipped.in(window.session.view())));
        assertEquals(
                new BoundingBox(0, 0, width, height),
                Ui.get(() -> window.session.view().getBoundsInParent()),
                "nothing is drawn outside");
        Ui.run(stage::close);
    }

    private String focused() {
        return Ui.get(() -> stage.getScene().getFocusOwner().getId());
    }

    private void press(KeyCode code) {
        Ui.run(() -> Event.fireEvent(
                stage.getScene().getFocusOwner(),
                new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, false, false, false)));
    }

    private Bounds place(String selector) {
        Node node = window.session.view().lookup(selector);
        return node.localToScene(node.getLayoutBounds());
    }

    /** Those of them that are there and not hidden with what they are in. */
    private List<String> seen(String... selectors) {
        return Stream.of(selectors)
                .map(window.session.view()::lookup)
                .filter(Objects::nonNull)
                .filter(node ->
                        Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible))
                .map(Node::getId)
                .toList();
    }
}
