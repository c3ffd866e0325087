// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The whole chain on real machines, by one press: certificates through Route 53 with the key that cert-manager's page
 * asks for, and Argo CD on a repository over SSH. A lab where Argo CD was not built has no image of it: there the run
 * must end at that step, by name, with everything before it proved, and only the first test can be asked for.
 */
@Tag("lab")
@ExtendWith(KeepNodeLogs.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PlatformLabTest {
    private static final String DOMAIN = WholePlatform.DOMAIN;
    private static final String TRAEFIK = "192.168.5.201";

    @TempDir
    static Path folder;

    private static HearthAtDesk hearth;
    /** What is on a node before Hearth comes. */
    private static Set<String> before = Set.of();

    @BeforeAll
    static void bareMachines() throws IOException {
        Lab.fresh(3);
        Lab.world("git-reset");
        before = Set.copyOf(everything("node1"));
        hearth = WholePlatform.at(folder);
    }

    @Test
    @Order(1)
    void oneRunMakesThePlatform() throws Exception {
        boolean argo = Lab.hasArgoCd();
        HearthAtDesk.Ended ended = hearth.run("apply");
        assertEquals(argo ? List.of() : List.of("image-missing"), ended.failures(), ended.output());
        System.out.printf("lab: whole chain %.1f s%s%n", ended.seconds(), argo ? "" : ", without Argo CD");
        ended.slowest(12).forEach(step -> System.out.println("lab:   " + step));
        assertTrue(
                page("traefik." + DOMAIN + "/dashboard/").startsWith("200 "),
                "the dashboard, by the production certificate");
        if (argo) {
            assertTrue(page("argocd." + DOMAIN + "/").startsWith("200 "));
            // Argo CD compares its own Application again whenever one of its pods changes; a look in that moment finds
            // it Unknown.
            System.out.printf(
                    "lab: all Applications Synced %.1f s after the run%n",
                    Lab.until("every Application to be Synced", () -> {
                        String others = applications(
                                "{range .items[?(@.status.sync.status!='Synced')]}{.metadata.name} {.status.sync.status} {.status.conditions}{'\\n'}{end}");
                        System.out.print(others);
                        return others.isEmpty();
                    }));
            assertEquals(
                    "argocd cert-manager metallb root sealed-secrets traefik",
                    applications("{.items[*].metadata.name}"));
        }
    }

    @Test
    @Order(2)
    void aSecondRunChangesNothing() throws Exception {
        HearthAtDesk.Ended ended = hearth.run("apply");
        System.out.printf("lab: second apply of the whole chain %.1f s%n", ended.seconds());
        assertEquals(0, ended.exitCode(), ended.output());
        assertEquals(List.of(), ended.acted());
    }

    @Test
    @Order(3)
    void oneDeletedObjectIsMendedAlone() throws Exception {
        // not by the shared address: it goes with the DaemonSet, and kubectl waits for the end
        Lab.kubectl(
                hearth.kubeconfig(),
                "--server=https://192.168.5.11:6443",
                "-n",
                "kube-system",
                "delete",
                "daemonset",
                "kube-vip-ds");
        List<String> steps = new ArrayList<>();
        HearthAtDesk.Ended ended = hearth.run("apply");
        assertEquals(0, ended.exitCode(), ended.output());
        for (String line : ended.acted()) {
            steps.add(new ObjectMapper().readTree(line).get("step").asText());
        }
        assertEquals(List.of("cluster/kube-vip"), steps);
    }

    /** As eighty days later, with a credential that has lost its rights meanwhile. */
    @Test
    @Order(4)
    void aRenewalThatIsStuckIsNamedAndBegunAnewWhenItCanGoOn() throws Exception {
        List<String> rights = rights(List.of());
        try {
            stuck();
        } finally {
            rights(rights);
        }
        HearthAtDesk.Ended ended = hearth.run("apply");
        assertEquals(0, ended.exitCode(), ended.output());
        System.out.printf("lab: a certificate renewed %.1f s%n", ended.seconds());
        assertTrue(
                Instant.parse(wildcard("{.status.notAfter}"))
                        .isAfter(Instant.now().plus(Duration.ofDays(89))),
                () -> wildcard("{.status}"));
        assertTrue(page("traefik." + DOMAIN + "/dashboard/").startsWith("200 "));
    }

    private static void stuck() throws Exception {
        age();
        System.out.printf(
                "lab: a renewal that is stuck is seen after %.1f s%n",
                Lab.until("the status to say that it is not renewed", () -> status().exitCode() == 1));
        assertTrue(status().output().contains("\"certificate-ends\":"), status().output());
        assertTrue(page("traefik." + DOMAIN + "/dashboard/").startsWith("200 "), "the old one is still served");
        HearthAtDesk.Ended refused = hearth.run("apply");
        assertEquals(List.of("dns-credential-forbidden"), refused.failures(), refused.output());
    }

    private static HearthAtDesk.Ended status() {
        try {
            return hearth.run("status");
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Traefik's certificate is one of eighty days ago, by the same authority; cert-manager sees that it is due. */
    private static void age() throws IOException {
        Path files = Files.createDirectory(folder.resolve("old"));
        for (String part : List.of("crt", "key")) {
            Files.write(
                    files.resolve("page." + part),
                    Base64.getDecoder()
                            .decode(Lab.kubectl(
                                            hearth.kubeconfig(),
                                            "-n",
                                            "traefik",
                                            "get",
                                            "secret",
                                            "wildcard-tls",
                                            "-o",
                                            "jsonpath={.data.tls\\." + part + "}")
                                    .strip()));
            Files.writeString(
                    files.resolve("authority." + part),
                    Lab.lab(
                            "exec",
                            "curl",
                            "-sSk",
                            "https://127.0.0.1:15001/intermediate" + (part.equals("key") ? "-keys" : "s") + "/0"));
        }
        Lab.lab(
                "exec",
                "sh",
                "-c",
                OldCertificate.script(
                        files.resolve("page").toString(),
                        files.resolve("authority").toString(),
                        Duration.ofDays(80),
                        Duration.ofDays(10)));
        String old = Base64.getEncoder().encodeToString(Files.readAllBytes(files.resolve("page.crt")));
        Lab.kubectl(
                hearth.kubeconfig(),
                "-n",
                "traefik",
                "patch",
                "secret",
                "wildcard-tls",
                "--type=merge",
                "-p",
                "{\"data\":{\"tls.crt\":\"" + old + "\"}}");
    }

    private static String wildcard(String template) {
        return Lab.kubectl(
                        hearth.kubeconfig(),
                        "-n",
                        "traefik",
                        "get",
                        "certificate",
                        "wildcard",
                        "-o",
                        "jsonpath=" + template)
                .strip();
    }

    /** What Route 53 allows the user that cert-manager's page asks for from now on; says what it was before. */
    private static List<String> rights(List<String> allowed) throws IOException {
        ObjectMapper json = new ObjectMapper();
        Path accounts = Lab.STATE.resolve("world/accounts.json");
        JsonNode all = json.readTree(accounts.toFile());
        List<String> before = new ArrayList<>();
        for (JsonNode user : all.at("/route53/users")) {
            if (user.get("role").asText().equals("least")) {
                user.get("allow").forEach(right -> before.add(right.asText()));
                ((ObjectNode) user).set("allow", json.valueToTree(allowed));
            }
        }
        json.writerWithDefaultPrettyPrinter().writeValue(accounts.toFile(), all);
        return before;
    }

    @Test
    @Order(5)
    void theSharedAddressMovesInADrill() throws Exception {
        HearthAtDesk.Ended ended = hearth.run("drill");
        assertEquals(0, ended.exitCode(), ended.output());
        System.out.println("lab: drill " + evidence(ended, "cluster/failover"));
    }

    /** With all that was sealed for the one before: the controller opens with both. */
    @Test
    @Order(6)
    void anotherSealingKeyComesWithItsKit() throws Exception {
        HearthAtDesk.Ended ended = hearth.run("repair", "--new-sealing-key");
        assertEquals(0, ended.exitCode(), ended.output());
        System.out.printf(
                "lab: another sealing key %.1f s, %s%n", ended.seconds(), evidence(ended, "cluster/sealing-key"));
        HearthAtDesk.Ended again = hearth.run("apply");
        assertEquals(0, again.exitCode(), again.output());
        assertEquals(List.of(), again.acted());
    }

    @Test
    @Order(7)
    void aDeadServerLeavesAndTheOthersGoOn() throws Exception {
        Path volume = Files.writeString(folder.resolve("volume.yaml"), """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: pvc-lab}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  hostPath: {path: /var/lib/rancher/k3s/storage/pvc-lab}
                  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node3]}]}]}}
                """);
        Lab.kubectl(hearth.kubeconfig(), "apply", "-f", volume.toString());
        Lab.lab("cut", "node3");
        HearthAtDesk.Ended unsaid = hearth.run("remove-node", "node3");
        assertEquals(3, unsaid.exitCode(), unsaid.output());
        HearthAtDesk.Ended refused = hearth.run("remove-node", "node3", "--confirm", "node3");
        assertEquals(3, refused.exitCode(), refused.output());
        assertTrue(refused.output().contains("removal-loses-volumes"), refused.output());
        // two of three are up, two of two will be: no fewer may fail than before, so that has not to be accepted
        HearthAtDesk.Ended ended = hearth.run("remove-node", "node3", "--confirm", "node3", "--accept-volume-loss");
        assertEquals(0, ended.exitCode(), ended.output());
        System.out.printf("lab: a dead server removed %.1f s%n", ended.seconds());
        assertEquals(
                "node1 node2",
                Lab.kubectl(hearth.kubeconfig(), "get", "nodes", "-o", "jsonpath={.items[*].metadata.name}"));
        Lab.until("the API at the shared address", () -> Lab.pings("192.168.5.200"));
    }

    /** In the dead one's place, under its name. Of all that runs on the others, nothing begins again. */
    @Test
    @Order(8)
    void anotherMachineJoinsAndNothingElseRestarts() throws Exception {
        Lab.wipe("node3");
        WholePlatform.plan(hearth, folder, 2);
        Lab.until(
                "every pod to run",
                () -> Lab.kubectl(hearth.kubeconfig(), "get", "pods", "-A", "--no-headers")
                        .lines()
                        .allMatch(line -> line.matches(".* (([1-9][0-9]*)/\\2 +Running|0/[0-9]+ +Completed) .*")));
        Starts before = Starts.of(hearth.kubeconfig(), List.of("node1", "node2"));
        HearthAtDesk.Ended ended = hearth.run(
                "add-node", "--name", "node3", "--host", "192.168.5.13", "--host-key", "node3=" + Lab.hostKey("node3"));
        assertEquals(0, ended.exitCode(), ended.output());
        System.out.printf("lab: a third server joined the whole platform %.1f s%n", ended.seconds());
        before.stillIn(Starts.of(hearth.kubeconfig(), List.of("node1", "node2")));
        HearthAtDesk.Ended again = hearth.run("apply");
        assertEquals(0, again.exitCode(), again.output());
        assertEquals(List.of(), again.acted());
    }

    @Test
    @Order(9)
    void uninstallingLeavesTheNodesAsTheyWere() throws Exception {
        HearthAtDesk.Ended ended = hearth.run("uninstall", "--confirm", "home");
        assertEquals(0, ended.exitCode(), ended.output());
        System.out.printf("lab: uninstall of three nodes %.1f s%n", ended.seconds());
        for (String node : List.of("node1", "node2", "node3")) {
            Set<String> after = new TreeSet<>(everything(node));
            after.removeAll(before);
            assertEquals(Set.of(), after, node);
        }
        assertEquals(List.of(), hearth.run("uninstall", "--confirm", "home").acted());
    }

    /**
     * Files, interfaces, mounts, chains and programs of a node; not what any machine writes as it runs: logs but those
     * of pods, Debian's nightly copies, sudo's own note.
     */
    private static List<String> everything(String node) {
        return Lab.lab("ssh", node, """
                find / -xdev \\( -path /proc -o -path /sys -o -path /tmp -o -path /var/tmp -o -path /var/log -o -path /var/cache -o -path /var/lib/systemd -o -path /var/backups -o -path /var/lib/apt/daily_lock -o -path /home \\) -prune -o -print
                ls -d /var/log/pods /var/log/containers 2>/dev/null
                ls /sys/class/net | sed 's/^/interface /'
                awk '{print "mount " $2}' /proc/mounts
                iptables-save | awk '/^:/ && $2 == "-" {print "chain " $1}'
                ip -br -4 addr | awk '{$1 = $1; for (i = 3; i <= NF; i++) if ($i ~ /[/]32$/) print "address " $i}'
                ps -eo comm= | grep -E 'k3s|containerd|kube|flannel|etcd' | sed 's/^/program /'
                true
                """).lines().toList();
    }

    private static String evidence(HearthAtDesk.Ended ended, String step) throws IOException {
        for (String line : ended.output()
                .lines()
                .filter(line -> line.contains("\"event\":\"step-done\""))
                .toList()) {
            JsonNode event = new ObjectMapper().readTree(line);
            if (event.get("step").asText().equals(step)) {
                return event.get("evidence").asText();
            }
        }
        throw new AssertionError(step + " did nothing:\n" + ended.output());
    }

    private static String applications(String template) {
        return Lab.kubectl(hearth.kubeconfig(), "-n", "argocd", "get", "applications", "-o", "jsonpath=" + template)
                .strip();
    }

    /** Status and size of a page at Traefik's address; the certificate must hang on the world's production root. */
    private static String page(String place) {
        String host = place.substring(0, place.indexOf('/'));
        return Lab.lab(
                "exec",
                "curl",
                "-sS",
                "--cacert",
                Lab.STATE.resolve("world/acme-production-root.pem").toString(),
                "--resolve",
                host + ":443:" + TRAEFIK,
                "-o",
                "/dev/null",
                "-w",
                "%{http_code} %{size_download}",
                "https://" + place);
    }
}
