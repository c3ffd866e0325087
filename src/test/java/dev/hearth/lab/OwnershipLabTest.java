// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.support.FileTrees;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Takes an app with a volume and a sealed secret through a bad image, a power cut, the loss of its node, lost quorum
 * and a restore, using the window. After each, what the dashboard says about the app must agree with an HTTPS request.
 */
@Tag("desk")
@Tag("window-suite")
@ExtendWith({HeadlessToolkit.class, SaveNodeLogs.class})
class OwnershipLabTest {
    private static final Path HOME = Path.of("target", "lab", "ownership").toAbsolutePath();
    private static final String IMAGE = "rancher/mirrored-library-busybox:1.37.0";
    private static final List<String> NODES = List.of("node1", "node2", "node3");

    private static final String APP = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: notes}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: notes}
            spec:
              strategy: {type: Recreate}
              selector: {matchLabels: {app: notes}}
              template:
                metadata: {labels: {app: notes}}
                spec:
                  nodeSelector: {kubernetes.io/hostname: node2}
                  terminationGracePeriodSeconds: 1
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                  containers:
                    - name: web
                      image: IMAGE
                      command: [sh, -c, 'echo "$GREETING" > /data/index.html && exec httpd -f -p 8080 -h /data']
                      envFrom: [{secretRef: {name: notes}}]
                      readinessProbe: {httpGet: {port: 8080}, periodSeconds: 2}
                      volumeMounts: [{name: data, mountPath: /data}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: notes}
            spec: {selector: {app: notes}, ports: [{port: 8080}]}
            ---
            apiVersion: traefik.io/v1alpha1
            kind: IngressRoute
            metadata: {name: notes}
            spec:
              entryPoints: [websecure]
              routes: [{kind: Rule, match: 'Host(`notes.home.example.com`)', services: [{name: notes, port: 8080}]}]
              tls: {}
            """.replace("IMAGE", IMAGE);

    private LabWindow window;
    private Kubectl kubectl;
    private Path rootCertificate;

    @Test
    void dashboardAgreesWithHttpsAfterEveryEmergency() throws Exception {
        HearthCli hearth = buildCluster();
        kubectl = hearth.kubectl();
        rootCertificate = Files.write(HOME.resolve("ca.crt"), kubectl.secretValue("traefik", "wildcard-tls", "ca.crt"));
        deployApp(hearth);

        try (LabWindow opened = new LabWindow(HOME)) {
            window = opened;
            Fx.run(() -> window.session().open(hearth.plan().path()));
            enterPasswords();
            awaitWorking("deployed");
            breakImage();
            cutAllPower();
            replaceNodeWithVolume();
            loseQuorum();
            restoreSnapshot();
        }
    }

    private static HearthCli buildCluster() throws IOException {
        Lab.resetNodes(3);
        FileTrees.delete(HOME);
        HearthCli hearth = HearthCli.in(Files.createDirectories(HOME));
        hearth.addSecret("recovery/passphrase", FullPlatformFixture.PASSPHRASE);
        FullPlatformFixture.writePrivateCaPlan(hearth, 3);
        hearth.run("apply").assertSuccess();
        return hearth;
    }

    private void deployApp(HearthCli hearth) throws IOException {
        Path secret = Files.writeString(
                HOME.resolve("secret.yaml"),
                "apiVersion: v1\nkind: Secret\nmetadata: {name: notes}\nstringData: {GREETING: hello}\n");
        String sealed = HOME.resolve("sealed.yaml").toString();
        hearth.run("seal", "-f", secret.toString(), "-n", "notes", "--to", sealed)
                .assertSuccess();
        kubectl.run(
                "-n",
                "notes",
                "apply",
                "-f",
                Files.writeString(HOME.resolve("app.yaml"), APP).toString(),
                "-f",
                sealed);
    }

    private void enterPasswords() {
        window.await("the request for passwords", () -> window.isVisible("cluster-secret-needed-go"));
        window.press("cluster-secret-needed-go");
        window.keys().tabTo("maintenance-ssh-sudo-password").type(Lab.SUDO_PASSWORD);
        window.keys().tabTo("maintenance-recovery-passphrase").type(FullPlatformFixture.PASSPHRASE);
        confirm();
    }

    private void breakImage() {
        kubectl.run("-n", "notes", "set", "image", "deployment/notes", "web=" + IMAGE + "-missing");
        awaitNotWorking("bad-image", "ImagePullBackOff");
        kubectl.run("-n", "notes", "set", "image", "deployment/notes", "web=" + IMAGE);
        awaitWorking("image-corrected");
    }

    private void cutAllPower() {
        NODES.forEach(node -> Lab.run("cut", node));
        awaitNotWorking("power-cut", "powered off");
        NODES.forEach(node -> Lab.run("boot", node));
        awaitWorking("power-restored");
    }

    private void replaceNodeWithVolume() {
        Lab.run("cut", "node2");
        awaitNotWorking("node-lost", "Replace node2");
        window.press("cluster-remedy");
        window.await(
                "the volume to be named",
                () -> window.textIn("maintenance-volumes-list").contains("notes/data"));
        Lab.run("replace", "node2");
        window.keys().tabTo("maintenance-losing").press(KeyCode.SPACE);
        confirm();
        window.await("the changed host key", () -> window.exists("host-key-sure"));
        window.keys().tabTo("host-key-sure").press(KeyCode.SPACE);
        window.press("host-key-trust");
        window.finishOperation();
        awaitWorking("node-replaced");
    }

    private void loseQuorum() {
        List.of("node1", "node3").forEach(node -> Lab.run("cut", node));
        window.await("the lost quorum", () -> window.text("cluster-remedy").contains("Continue from node2"));
        assertEquals("", appState(), "without an API server, the dashboard says nothing about the app");
        window.screenshot("ownership-quorum-lost");
        window.press("cluster-remedy");
        window.keys().tabTo("maintenance-lost").press(KeyCode.SPACE);
        window.keys().tabTo("maintenance-typed").type("home");
        confirm();
        window.finishOperation();
        awaitWorking("quorum-restored");
    }

    private void restoreSnapshot() {
        window.takeSnapshot();
        kubectl.run("-n", "notes", "scale", "deployment/notes", "--replicas=0");
        window.press("section-overview");
        window.await("the app to be stopped", () -> appState().equals("Stopped") && !responds());
        window.restoreNewestSnapshot();
        awaitWorking("restored");
    }

    private void confirm() {
        window.await("the dialog's checks", () -> window.isEnabled("maintenance-go"));
        window.press("maintenance-go");
    }

    private void awaitWorking(String stage) {
        Lab.report(
                stage + ": shown as Healthy",
                window.await(stage + ": a Healthy app", () -> appState().equals("Healthy")));
        Lab.report(stage + ": HTTPS responds after that", window.await(stage + ": a response", this::responds));
        window.await(
                "the place of the app's data",
                () -> window.textIn("cluster-apps").contains("Only on node2"));
        window.screenshot("ownership-" + stage);
    }

    private void awaitNotWorking(String stage, String cause) {
        Lab.report(
                stage + ": named",
                window.await(
                        stage + ": " + cause,
                        () -> window.textIn("cluster-problems").contains(cause)
                                && !appState().equals("Healthy")));
        window.screenshot("ownership-" + stage);
        assertFalse(responds(), stage);
    }

    private String appState() {
        return window.text("app-notes-state");
    }

    private boolean responds() {
        try {
            return FullPlatformFixture.httpStatus("notes", "/", rootCertificate, "--max-time", "5")
                    .equals("200");
        } catch (AssertionError unreachable) {
            return false;
        }
    }
}
