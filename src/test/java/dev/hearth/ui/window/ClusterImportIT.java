// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.SecretRetentionPolicy;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.node.K3sPaths;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.ClippingCheck;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.ImportableCluster;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.UiSamples;
import dev.hearth.ui.wizard.PageId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests importing clusters through the whole wizard. */
@ExtendWith(HeadlessToolkit.class)
class ClusterImportIT {
    private static final Path KIT = Path.of("/media/stick/hearth-home.kit.age");

    @TempDir
    Path folder;

    private final ImportableCluster cluster = new ImportableCluster();
    private final InstrumentedAdapters adapters = cluster.adapters;
    private SessionFixture window;
    private Stage stage;

    private void open() {
        adapters.hosts.trust("192.168.5.11", "192.168.5.12", "192.168.5.13");
        window = Fx.get(() -> SessionFixture.create(adapters).withTheme(Theme.LIGHT));
        stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
    }

    private void screenshot(String name, String focusSelector) {
        Fx.run(() -> window.session.view().lookup(focusSelector).requestFocus());
        Screenshots.settle(stage);
        assertEquals(List.of(), Fx.get(() -> AccessibilityCheck.findViolations(window.session.view())));
        Screenshots.takeInBothThemes(stage, name, window.session.view()::show);
    }

    private void click(String selector) {
        Fx.run(() -> ((ButtonBase) window.session.view().lookup(selector)).fire());
        Screenshots.settle(stage);
    }

    private void type(String selector, String text) {
        // Look up all matches, because a choice button and a text field can share an id.
        Fx.run(() -> window.session.view().lookupAll(selector).stream()
                .filter(TextInputControl.class::isInstance)
                .forEach(field -> ((TextInputControl) field).setText(text)));
    }

    private PageId page() {
        return Fx.get(() -> window.session.wizard().currentProperty().get());
    }

    /** First tries a kubeconfig copied unchanged from k3s, then one that points to the servers. */
    private void submitImportForm() {
        click("#welcome-adoption");
        type("#name", "home");
        window.desktop.chosenPath = Optional.of(ImportableCluster.LOOPBACK_KUBECONFIG);
        click("#adoption-kubeconfig");
        screenshot("welcome-adopt-kubeconfig", "#adoption-cancel");
        window.desktop.chosenPath = Optional.of(ImportableCluster.KUBECONFIG);
        click("#adoption-kubeconfig");
        type("#ssh-user", "admin");
        type("#ssh-sudo-secret", "canary-sudo");
        screenshot("welcome-adopt", "#adoption-cancel");
        click("#adoption-next");
    }

    @Test
    void opensImportedClusterOnDashboard() {

        open();
        submitImportForm();
        screenshot("welcome-adopted", "#adoption-cancel");
        click("#adoption-next");
        assertEquals(PageId.CLUSTER, page());
        assertEquals(Optional.of(Secret.of("canary-sudo")), adapters.secrets.find(SecretRef.sudoPassword("node2")));
        assertEquals("yes", window.session.draft().get().nodes().getFirst().adopted());
        assertEquals(List.of("home"), adapters.store.built);
        assertNull(Fx.get(() -> window.session.view().lookup("#adoption-dialog")));
        Fx.run(stage::close);
    }

    @Test
    void opensImportedClusterWithoutVipOnDashboard() {
        cluster.removeKubeVip();
        open();
        submitImportForm();
        screenshot("welcome-adopted-alone", "#adoption-cancel");
        click("#adoption-next");
        assertEquals(PageId.CLUSTER, page());
        Fx.run(() -> window.session.wizard().open(PageId.NETWORK));
        screenshot("network-alone", "#name");
        assertEquals(
                List.of(),
                Fx.get(() -> window.session.wizard().currentPage().problems().getValue()),
                "the server's own IP is not a conflict");
        Fx.run(stage::close);
    }

    @Test
    void opensIncompleteImportOnPageThatNeedsInput() {
        cluster.shrinkSubnet();
        open();
        submitImportForm();
        screenshot("welcome-adopted-questions", "#adoption-cancel");
        click("#adoption-next");
        assertEquals(PageId.NETWORK, page());
        assertEquals(List.of(), adapters.store.built);
        Fx.run(stage::close);
    }

    @Test
    void skipsCompletePagesOfIncompleteImport() {
        cluster.simulator.apis.reportNodes(nodes -> nodes.stream()
                .map(node -> node.name().equals("node3")
                        ? new KubernetesNode("node3", node.conditions(), List.of(), node.kubeletVersion(), Map.of())
                        : node)
                .toList());
        open();
        click("#welcome-adoption");
        type("#name", "home");
        type("#nodes-host", "192.168.5.11");
        type("#ssh-user", "admin");
        click("#adoption-next");
        click("#adoption-next");
        assertEquals(PageId.NODES, page());
        assertEquals(true, Fx.get(() -> window.session.wizard().isReached(PageId.NETWORK)));
        assertEquals(false, Fx.get(() -> window.session.wizard().isReached(PageId.REVIEW)));
        Fx.run(stage::close);
    }

    @Test
    void opensRecoveryKitOnlyWithCorrectPassphrase() throws Exception {
        addKit(UiSamples.simulatedDraft()
                .withPlatform(ClusterDraft.Platform.empty().withScope("control-plane")));
        open();
        click("#welcome-kit");
        type("#kit-opening-passphrase", "lantern");
        window.desktop.chosenPath = Optional.of(KIT);
        click("#kit-opening-choose");
        click("#kit-opening-next");
        screenshot("welcome-kit-wrong", "#kit-opening-cancel");
        type("#kit-opening-passphrase", "lantern-orbit");
        click("#kit-opening-next");
        screenshot("welcome-kit", "#kit-opening-cancel");
        click("#kit-opening-next");
        assertEquals(PageId.CLUSTER, page());
        Fx.run(stage::close);
    }

    /** The previous cluster's keychain secrets are dropped, but the passphrase entered here is not. */
    @Test
    void keepsKitPassphraseAfterAnotherClusterWasOpen() throws Exception {
        addKit(UiSamples.simulatedDraft());
        ClusterDraft attic = UiSamples.simulatedDraft().withName("attic");
        adapters.keychain.add(
                "attic",
                SecretRetentionPolicy.selectForStorage(
                        Map.of(SecretRef.recoveryPassphrase(), Secret.of("attic")), attic));
        open();
        Fx.run(() -> window.session.openNew(attic));
        Fx.await(
                "the keychain has responded",
                () -> adapters.secrets.find(SecretRef.recoveryPassphrase()).isPresent());
        Fx.run(() -> window.session.wizard().navigateTo(PageId.WELCOME));
        click("#welcome-kit");
        type("#kit-opening-passphrase", "lantern-orbit");
        window.desktop.chosenPath = Optional.of(KIT);
        click("#kit-opening-choose");
        click("#kit-opening-next");
        click("#kit-opening-next");
        assertEquals(PageId.CLUSTER, page());
        assertEquals(Optional.of(Secret.of("lantern-orbit")), adapters.secrets.find(SecretRef.recoveryPassphrase()));
        Fx.run(stage::close);
    }

    /** After the key is refused, the import dialog returns unchanged. */
    @Test
    void showsHostKeyPromptInPlaceOfImportDialog() {
        open();
        adapters.hosts.forgetKeys();
        click("#welcome-adoption");
        type("#name", "home");
        type("#nodes-host", "192.168.5.11");
        type("#ssh-user", "admin");
        Fx.run(() -> window.session.view().lookup("#adoption-next").requestFocus());
        click("#adoption-next");
        assertEquals("host-key-refuse", focusedId());
        assertEquals(Fx.get(() -> sceneBounds("#adoption-dialog")), Fx.get(() -> sceneBounds("#host-key-dialog")));
        assertEquals(List.of("host-key-dialog"), Fx.get(() -> visibleIds("#adoption-next", "#host-key-dialog")));
        press(KeyCode.TAB);
        assertEquals("host-key-trust", focusedId());
        click("#host-key-refuse");
        assertEquals(List.of("adoption-next"), Fx.get(() -> visibleIds("#adoption-next", "#host-key-dialog")));
        assertEquals("adoption-next", focusedId());
        Fx.run(stage::close);
    }

    @ParameterizedTest
    @CsvSource({"1280,800", "1024,700"})
    void keepsDialogWithProblemInsideWindow(int width, int height) {
        cluster.simulator.node("node1").delete(K3sPaths.KUBECONFIG);
        open();
        Fx.run(() -> {
            stage.setWidth(width);
            stage.setHeight(height);
        });
        Fx.await(
                "the window is resized",
                () -> stage.getScene().getWidth() == width && stage.getScene().getHeight() == height);
        click("#welcome-adoption");
        type("#name", "home");
        type("#nodes-host", "192.168.5.11");
        type("#ssh-user", "admin");
        click("#adoption-next");
        assertEquals(
                1,
                Fx.get(() -> ((VBox) window.session.view().lookup("#adoption-problems"))
                        .getChildren()
                        .size()));
        assertEquals(List.of(), Fx.get(() -> ClippingCheck.findClipped(window.session.view())));
        assertEquals(
                new BoundingBox(0, 0, width, height),
                Fx.get(() -> window.session.view().getBoundsInParent()),
                "nothing is drawn outside the bounds");
        Fx.run(stage::close);
    }

    private String focusedId() {
        return Fx.get(() -> stage.getScene().getFocusOwner().getId());
    }

    private void press(KeyCode code) {
        KeyboardDriver.pressChord(code);
    }

    private Bounds sceneBounds(String selector) {
        Node node = window.session.view().lookup(selector);
        return node.localToScene(node.getLayoutBounds());
    }

    /** Returns the ids of the matching nodes that are visible along with all their ancestors. */
    private List<String> visibleIds(String... selectors) {
        return Stream.of(selectors)
                .map(window.session.view()::lookup)
                .filter(Objects::nonNull)
                .filter(node ->
                        Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible))
                .map(Node::getId)
                .toList();
    }

    private void addKit(ClusterDraft plan) throws Exception {
        Path file = folder.resolve("plan.yaml");
        adapters.planFiles().write(plan, file);
        adapters.recoveryKits.add(KIT, "lantern-orbit", Files.readString(file));
    }
}
