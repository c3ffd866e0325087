// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;

/** Inspects a cluster with kubectl, independently of Hearth's own Kubernetes client. */
record Kubectl(Path kubeconfig) {
    /** Runs kubectl, which must succeed, and returns its output. */
    String run(String... arguments) {
        return Lab.run(Lab.concat(List.of("kubectl", "--kubeconfig", kubeconfig.toString()), arguments)
                .toArray(String[]::new));
    }

    List<String> nodeNames() {
        return run("get", "nodes", "-o", "jsonpath={range .items[*]}{.metadata.name}{'\\n'}{end}")
                .lines()
                .toList();
    }

    /** Returns the nodes that are Ready and voting etcd members, or an empty list if the API server is unreachable. */
    List<String> healthyServers() {
        String template = "jsonpath={range .items[*]}{.metadata.name}"
                + " {.status.conditions[?(@.type=='Ready')].status}"
                + " {.status.conditions[?(@.type=='EtcdIsVoter')].status}{'\\n'}{end}";
        try {
            return run("get", "nodes", "-o", template)
                    .lines()
                    .filter(line -> line.endsWith(" True True"))
                    .map(line -> line.substring(0, line.indexOf(' ')))
                    .toList();
        } catch (AssertionError unreachable) {
            return List.of();
        }
    }

    /** Waits until the healthy servers are exactly node1 to node{@code count}. */
    void awaitHealthyServers(int count) {
        List<String> expected =
                IntStream.rangeClosed(1, count).mapToObj(i -> "node" + i).toList();
        Lab.await(expected + " to be Ready etcd members", () -> healthyServers().equals(expected));
    }

    void awaitPodsReady() {
        Lab.await(
                "every pod to be ready or completed",
                () -> run("get", "pods", "-A", "--no-headers")
                        .lines()
                        .allMatch(line -> line.matches(".* (([1-9][0-9]*)/\\2 +Running|0/[0-9]+ +Completed) .*")));
    }

    /**
     * Waits until Argo CD has synced every component. Whenever one of its own pods changes, Argo CD re-evaluates its
     * own Application and reports it as Unknown in the meantime.
     */
    void awaitApplicationsSynced() {
        List<String> names = List.of(applications("{.items[*].metadata.name}").split(" "));
        assertTrue(
                names.containsAll(List.of("argocd", "cert-manager", "metallb", "root", "sealed-secrets", "traefik")),
                names::toString);
        Lab.report("all Applications Synced", Lab.await("every Application to be Synced", () -> {
            String unsynced = applications("{range .items[?(@.status.sync.status!='Synced')]}"
                    + "{.metadata.name} {.status.sync.status} {.status.conditions}{'\\n'}{end}");
            unsynced.lines().forEach(System.out::println);
            return unsynced.isEmpty();
        }));
    }

    /** Waits until cert-manager has added the apex name, for which a build does not wait. */
    void awaitCertificatesReady() {
        run("wait", "certificates", "--all", "-A", "--for=condition=Ready", "--timeout=4m");
    }

    private String applications(String template) {
        return run("-n", "argocd", "get", "applications", "-o", "jsonpath=" + template)
                .strip();
    }

    /** Returns the decoded value of a key in a Secret. */
    byte[] secretValue(String namespace, String name, String key) {
        String template = "jsonpath={.data." + key.replace(".", "\\.") + "}";
        return Base64.getDecoder()
                .decode(run("-n", namespace, "get", "secret", name, "-o", template)
                        .strip());
    }
}
