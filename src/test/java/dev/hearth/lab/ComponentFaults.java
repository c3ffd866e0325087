// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Breaks and restores the components of a cluster with three servers, and checks them independently of Hearth. */
final class ComponentFaults {
    /** The cards of the dashboard, in install order. */
    static final List<String> COMPONENTS =
            List.of("k3s", "kube-vip", "sealed-secrets", "cert-manager", "metallb", "traefik", "argo-cd");

    private static final int CONNECT_TIMEOUT_MILLIS = 1000;

    private final Kubectl kubectl;

    /**
     * A fault.
     *
     * @param card the component whose card must change
     * @param cause text that the card's pane must show
     * @param inject returns once the fault is visible in the API
     */
    record Fault(String card, String cause, Runnable inject, Runnable restore) {}

    ComponentFaults(Kubectl kubectl) {
        this.kubectl = kubectl;
    }

    /** Creates a fault from the cluster's current state. The name is that of a component, or {@code coredns}. */
    Fault create(String name) {
        return switch (name) {
            case "k3s" -> stopServer();
            case "kube-vip" -> unscheduleKubeVip();
            case "sealed-secrets" -> scaleToZero(name, "kube-system", "sealed-secrets-controller");
            case "cert-manager" -> scaleToZero(name, "cert-manager", "cert-manager-webhook");
            case "metallb" -> scaleToZero(name, "metallb-system", "controller");
            case "traefik" -> scaleToZero(name, "traefik", "traefik");
            case "argo-cd" -> scaleToZero(name, "argocd", "argocd-server");
            case "coredns" -> scaleToZero("k3s", "kube-system", "coredns");
            default -> throw new IllegalArgumentException("There is no fault named " + name);
        };
    }

    /** Stops a server that neither holds the VIP nor serves this class's requests. Its API port closes at once. */
    private Fault stopServer() {
        String node = Lab.ssh("node3", "ip -o addr").contains(Lab.VIP + "/") ? "node2" : "node3";
        return new Fault(
                "k3s", node, () -> Lab.ssh(node, "systemctl stop k3s"), () -> Lab.ssh(node, "systemctl start k3s"));
    }

    private Fault unscheduleKubeVip() {
        return new Fault(
                "kube-vip",
                "kube-vip-ds",
                () -> {
                    setKubeVipSelector("\"true\"");
                    awaitNoReadyPod("kube-system", "daemonset/kube-vip-ds", "numberReady");
                },
                () -> setKubeVipSelector("null"));
    }

    private void setKubeVipSelector(String value) {
        run(
                "-n",
                "kube-system",
                "patch",
                "daemonset/kube-vip-ds",
                "--type=merge",
                "-p",
                "{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"no-such-node\":" + value + "}}}}}");
    }

    private Fault scaleToZero(String card, String namespace, String name) {
        String deployment = "deployment/" + name;
        String replicas = run("-n", namespace, "get", deployment, "-o", "jsonpath={.spec.replicas}");
        return new Fault(
                card,
                name + " is scaled to zero",
                () -> {
                    run("-n", namespace, "scale", deployment, "--replicas=0");
                    awaitNoReadyPod(namespace, deployment, "readyReplicas");
                },
                () -> run("-n", namespace, "scale", deployment, "--replicas=" + replicas));
    }

    private void awaitNoReadyPod(String namespace, String workload, String statusField) {
        Lab.await(
                workload + " to have no ready pod",
                () -> run("-n", namespace, "get", workload, "-o", "jsonpath={.status." + statusField + "}")
                        .matches("0?"));
    }

    /**
     * Turns off Argo CD's automatic sync, which would undo each fault within seconds.
     *
     * @return the action that turns it on again
     */
    Runnable pauseSelfHealing() {
        Map<String, String> policies = automatedSyncPolicies();
        // The root Application restores the others, and a sync that is in progress may restore it too.
        Lab.await("automatic sync to stay off", () -> {
            boolean idle = run("-n", "argocd", "get", "applications", "-o", "jsonpath={.items[*].operation}")
                    .isEmpty();
            Set<String> automated = automatedSyncPolicies().keySet();
            automated.stream()
                    .sorted(Comparator.comparing(name -> !name.equals("root")))
                    .forEach(name -> setAutomatedSync(name, "null"));
            return idle && automated.isEmpty();
        });
        return () -> policies.forEach(this::setAutomatedSync);
    }

    /** Returns the automated sync policy as JSON, by the name of each Application that has one. */
    private Map<String, String> automatedSyncPolicies() {
        return run(
                        "-n",
                        "argocd",
                        "get",
                        "applications",
                        "-o",
                        "jsonpath={range .items[*]}{.metadata.name} {.spec.syncPolicy.automated}{'\\n'}{end}")
                .lines()
                .map(line -> line.strip().split(" ", 2))
                .filter(fields -> fields.length == 2)
                .collect(Collectors.toMap(fields -> fields[0], fields -> fields[1]));
    }

    private void setAutomatedSync(String application, String policy) {
        run(
                "-n",
                "argocd",
                "patch",
                "applications/" + application,
                "--type=merge",
                "-p",
                "{\"spec\":{\"syncPolicy\":{\"automated\":" + policy + "}}}");
    }

    /** Returns the components that are really impaired now, whether by an injected fault or as a consequence of one. */
    Set<String> findImpaired() {
        Set<String> impaired = new HashSet<>();
        // Each kind has only one of the two fields in each pair.
        String workloads = "jsonpath={range .items[*]}{.metadata.namespace},{.metadata.name},"
                + "{.spec.replicas}{.status.desiredNumberScheduled},{.status.readyReplicas}{.status.numberReady}{'\\n'}{end}";
        run("get", "deployments,statefulsets,daemonsets", "-A", "-o", workloads)
                .lines()
                .map(line -> line.split(",", -1))
                .filter(fields -> fields.length == 4 && !fields[2].equals("0") && !fields[2].equals(fields[3]))
                .forEach(fields -> impaired.add(ownerOf(fields[0], fields[1])));
        if (!acceptsConnections(Lab.VIP, 6443)) {
            impaired.add("kube-vip");
        }
        if (!acceptsConnections(Lab.INGRESS_IP, 443)) {
            impaired.add("traefik");
        }
        if (run("-n", "argocd", "get", "applications", "-o", "jsonpath={.items[*].status.conditions[*].type}")
                .contains("Error")) {
            impaired.add("argo-cd");
        }
        return impaired;
    }

    private static String ownerOf(String namespace, String workload) {
        return switch (namespace) {
            case "kube-system" ->
                workload.startsWith("kube-vip")
                        ? "kube-vip"
                        : workload.startsWith("sealed-secrets") ? "sealed-secrets" : "k3s";
            case "metallb-system" -> "metallb";
            case "argocd" -> "argo-cd";
            default -> namespace;
        };
    }

    private static boolean acceptsConnections(String ip, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral(ip), port), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Runs kubectl against node1, which stays reachable while the VIP is down. */
    private String run(String... arguments) {
        return kubectl.run(Lab.concat(List.of("--server=https://192.168.5.11:6443"), arguments)
                        .toArray(String[]::new))
                .strip();
    }
}
