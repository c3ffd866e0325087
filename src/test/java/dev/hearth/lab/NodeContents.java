// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Lists what is on a node, so that a test can find what an uninstall has left behind. */
final class NodeContents {
    /**
     * Lists files, interfaces, mounts, iptables chains, /32 addresses and processes. Skips what any Debian machine
     * writes while it runs, such as logs (except pod logs), caches and nightly backups.
     */
    private static final String LIST_NODE_CONTENTS = """
            find / -xdev \\( -path /proc -o -path /sys -o -path /tmp -o -path /var/tmp -o -path /var/log \\
              -o -path /var/cache -o -path /var/lib/systemd -o -path /var/backups -o -path /var/lib/apt/daily_lock \\
              -o -path /home \\) -prune -o -print
            ls -d /var/log/pods /var/log/containers 2>/dev/null
            ls /sys/class/net | sed 's/^/interface /'
            awk '{print "mount " $2}' /proc/mounts
            iptables-save | awk '/^:/ && $2 == "-" {print "chain " $1}'
            ip -br -4 addr | awk '{$1 = $1; for (i = 3; i <= NF; i++) if ($i ~ /[/]32$/) print "address " $i}'
            ps -eo comm= | grep -E 'k3s|containerd|kube|flannel|etcd' | sed 's/^/process /'
            true
            """;

    private NodeContents() {}

    /** Asserts that the node has nothing that it did not have {@code before}. */
    static void assertNothingAdded(String node, Set<String> before) {
        Set<String> leftovers = of(node);
        leftovers.removeAll(before);
        assertEquals(Set.of(), leftovers, node);
    }

    static Set<String> of(String node) {
        return Lab.ssh(node, LIST_NODE_CONTENTS).lines().collect(Collectors.toCollection(TreeSet::new));
    }
}
