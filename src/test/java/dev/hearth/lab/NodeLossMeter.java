// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Cuts a node's power and measures when the API server, HTTPS and cluster DNS last failed. It needs only a kubeconfig,
 * so it works on any running lab cluster.
 *
 * @param directory receives the logs of the probes
 */
record NodeLossMeter(Kubectl kubectl, Path directory) {
    /**
     * Longer than Kubernetes needs to remove a dead node's endpoints, even if it ran the leading controller manager.
     */
    private static final int OBSERVATION_SECONDS = 120;

    private static final int WARM_UP_SECONDS = 10;

    /** Runs its arguments until the time is up, and prints the exit code and the time at the end of each run. */
    private static final String POLL = """
            end=$(($(date +%s) + $1)); shift
            while [ "$(date +%s)" -lt "$end" ]; do "$@" >/dev/null 2>&1; echo "$? $(date +%s)"; sleep 0.5; done
            """;

    /** Cuts each node in turn, and lets the cluster recover before the next. */
    void measureEveryNode(String description) throws IOException, InterruptedException {
        List<String> nodes = kubectl.nodeNames();
        for (String node : nodes) {
            awaitReplicasSpread();
            String survivor = nodes.get((nodes.indexOf(node) + 1) % nodes.size());
            measure(description + ", " + node + " cut", node, survivor);
            kubectl.awaitHealthyServers(nodes.size());
            kubectl.awaitPodsReady();
        }
        awaitReplicasSpread();
    }

    private void measure(String description, String node, String survivor) throws IOException, InterruptedException {
        Map<String, List<String>> probes = new LinkedHashMap<>();
        probes.put("API", poll("curl", "-skf", "-m", "1", "https://" + Lab.VIP + ":6443/ping"));
        probes.put("HTTPS", poll("curl", "-sk", "-m", "1", "https://" + Lab.INGRESS_IP + "/"));
        Map<String, Process> running = new LinkedHashMap<>();
        String pod = startDnsProbe(survivor);
        for (Map.Entry<String, List<String>> probe : probes.entrySet()) {
            running.put(
                    probe.getKey(),
                    Lab.startOnWorkstation(Map.of(), directory.resolve(probe.getKey()), probe.getValue()));
        }
        Lab.await(
                "the probes to start",
                () -> probes.keySet().stream()
                        .allMatch(name -> Lab.read(directory.resolve(name)).contains("\n")));
        double cutAt = System.currentTimeMillis() / 1e3;
        Lab.run("cut", node);
        try {
            for (Map.Entry<String, Process> probe : running.entrySet()) {
                probe.getValue().waitFor();
                report(description + ": " + probe.getKey(), Lab.read(directory.resolve(probe.getKey())), cutAt);
            }
            report(description + ": DNS from " + survivor, kubectl.run("logs", pod), cutAt);
            kubectl.run("delete", "pod", pod, "--now");
        } finally {
            Lab.run("boot", node);
        }
    }

    /** Starts lookups in a pod, which keeps running them while the API server is unreachable. */
    private String startDnsProbe(String node) {
        String pod = "dns-probe-" + node;
        String image = "rancher/mirrored-library-busybox:1.37.0";
        kubectl.run("delete", "pod", pod, "--now", "--ignore-not-found");
        List<String> command = new ArrayList<>(List.of(
                "run",
                pod,
                "--image=" + image,
                "--restart=Never",
                "--overrides={\"spec\":{\"nodeName\":\"" + node + "\"}}",
                "--command",
                "--"));
        // One query per run and no retry, so that every lost query counts.
        command.addAll(poll("timeout", "1", "nslookup", "-type=a", "kubernetes.default.svc.cluster.local"));
        kubectl.run(command.toArray(String[]::new));
        kubectl.run("wait", "--for=condition=Ready", "pod/" + pod, "--timeout=5m");
        return pod;
    }

    private static List<String> poll(String... command) {
        return Lab.concat(
                List.of("sh", "-c", POLL, "poll", String.valueOf(WARM_UP_SECONDS + OBSERVATION_SECONDS)), command);
    }

    /** Prints how long after the cut the last request failed. The service must work again at the end. */
    private static void report(String description, String log, double cutAt) {
        List<String> results =
                log.lines().filter(line -> line.matches("\\d+ \\d+")).toList();
        double lastFailure = results.stream()
                .filter(line -> !line.startsWith("0 "))
                .mapToDouble(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)) + 1)
                .max()
                .orElse(cutAt);
        Lab.report(description, Math.max(0, lastFailure - cutAt));
        assertTrue(!results.isEmpty() && results.getLast().startsWith("0 "), description + " did not recover:\n" + log);
    }

    /**
     * Does not require CoreDNS on every node. The offline lab's k3s resets the replica count when it starts, and the
     * new replicas can be scheduled before the restarted node is Ready.
     */
    private void awaitReplicasSpread() {
        Lab.await(
                "CoreDNS and Traefik to run on at least two nodes",
                () -> countNodes("kube-system", "k8s-app=kube-dns") >= 2
                        && countNodes("traefik", "app.kubernetes.io/name=traefik") == 2);
        kubectl.awaitPodsReady();
    }

    private long countNodes(String namespace, String selector) {
        return kubectl.run(
                        "-n",
                        namespace,
                        "get",
                        "pods",
                        "-l",
                        selector,
                        "-o",
                        "jsonpath={range .items[*]}{.spec.nodeName}{'\\n'}{end}")
                .lines()
                .filter(line -> !line.isBlank())
                .distinct()
                .count();
    }
}
