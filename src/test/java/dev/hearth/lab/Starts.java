// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * When every service of some machines and every container of a cluster began.
 *
 * @param vips kube-vip's alone: it ends itself when it cannot renew its lease for 3 s, as on a machine that is busy
 *     with other things
 */
record Starts(Map<String, String> all, Map<String, String> vips) {
    private static final String CONTAINERS =
            "jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.status.containerStatuses[*].state.running.startedAt}{'\\n'}{end}";

    static Starts of(Path kubeconfig, List<String> nodes) {
        Map<String, String> all = new TreeMap<>();
        Map<String, String> vips = new TreeMap<>();
        for (String node : nodes) {
            // An InvocationID is another one after every start. Those left out begin when somebody logs in or asks, and
            // end by themselves.
            Lab.lab("ssh", node, """
                    systemctl list-units --type=service --state=running --plain --no-legend | awk '{print $1}' \\
                      | grep -vE '^user@|^systemd-(hostnamed|timedated|localed)' \\
                      | while read -r unit; do echo "$unit $(systemctl show -p InvocationID --value "$unit")"; done
                    """).lines().forEach(line -> all.put(node + " " + line.split(" ")[0], line));
            assertTrue(all.containsKey(node + " k3s.service"), all::toString);
        }
        Lab.kubectl(kubeconfig, "get", "pods", "-A", "-o", CONTAINERS)
                .lines()
                .forEach(line -> (line.startsWith("kube-system/kube-vip") ? vips : all).put(line.split(" ")[0], line));
        return new Starts(all, vips);
    }

    /** Fails unless everything here still runs, as it began. */
    void stillIn(Starts later) {
        Map<String, String> still = new TreeMap<>(later.all);
        still.keySet().retainAll(all.keySet());
        assertEquals(all, still);
        assertTrue(
                later.vips.keySet().containsAll(vips.keySet()),
                () -> "kube-vip's pods were replaced: " + vips + ", then " + later.vips);
        long again = vips.entrySet().stream()
                .filter(one -> !one.getValue().equals(later.vips.get(one.getKey())))
                .count();
        System.out.printf(
                "lab: %d services and pods run on; of %d kube-vips, %d began again%n", all.size(), vips.size(), again);
    }
}
