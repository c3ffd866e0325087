// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.TreeMap;

/**
 * Records when systemd services and containers started, in order to detect restarts.
 *
 * @param kubeVipPods tracked separately, because kube-vip exits when it cannot renew its lease, which can happen on a
 *     busy host without any action by Hearth
 */
record ServiceAndPodStartTimes(Map<String, String> servicesAndPods, Map<String, String> kubeVipPods) {
    /** The InvocationID changes on every start. The excluded units start on demand and stop by themselves. */
    private static final String LIST_SERVICES = """
            systemctl list-units --type=service --state=running --plain --no-legend | awk '{print $1}' \\
              | grep -vE '^user@|^systemd-(hostnamed|timedated|localed)' \\
              | while read -r unit; do echo "$unit $(systemctl show -p InvocationID --value "$unit")"; done
            """;

    private static final String POD_TEMPLATE = "jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name}"
            + " {.status.containerStatuses[*].state.running.startedAt}{'\\n'}{end}";

    /**
     * Records the services of the given nodes and all pods but CoreDNS's. Unlike the real k3s, the offline stand-in
     * resets CoreDNS to one replica whenever a server starts.
     */
    static ServiceAndPodStartTimes of(Kubectl kubectl, String... nodes) {
        Map<String, String> all = new TreeMap<>();
        Map<String, String> kubeVip = new TreeMap<>();
        for (String node : nodes) {
            Lab.ssh(node, LIST_SERVICES).lines().forEach(line -> all.put(node + " " + firstWord(line), line));
            assertTrue(all.containsKey(node + " k3s.service"), all::toString);
        }
        kubectl.run("get", "pods", "-A", "-o", POD_TEMPLATE)
                .lines()
                .filter(line -> !line.startsWith("kube-system/coredns"))
                .forEach(line -> (line.startsWith("kube-system/kube-vip") ? kubeVip : all).put(firstWord(line), line));
        return new ServiceAndPodStartTimes(all, kubeVip);
    }

    private static String firstWord(String line) {
        return line.replaceFirst(" .*", "");
    }

    /** Asserts that everything recorded here is still running in {@code later} and has not restarted. */
    void assertNotRestarted(ServiceAndPodStartTimes later) {
        Map<String, String> remaining = new TreeMap<>(later.servicesAndPods);
        remaining.keySet().retainAll(servicesAndPods.keySet());
        assertEquals(servicesAndPods, remaining);
        assertTrue(
                later.kubeVipPods.keySet().containsAll(kubeVipPods.keySet()),
                () -> "kube-vip pods were replaced: " + kubeVipPods + ", then " + later.kubeVipPods);
        long restarts = kubeVipPods.entrySet().stream()
                .filter(pod -> !pod.getValue().equals(later.kubeVipPods.get(pod.getKey())))
                .count();
        System.out.printf(
                "lab: %d services and pods kept running; %d of %d kube-vip pods restarted%n",
                servicesAndPods.size(), restarts, kubeVipPods.size());
    }
}
