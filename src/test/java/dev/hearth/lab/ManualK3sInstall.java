// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Installs k3s with plain shell commands instead of Hearth. Needs the offline lab, which supplies the scripts. */
final class ManualK3sInstall {
    /**
     * The same commands that the offline lab's {@code bare} script uses for a join: as root, with the k3s binary
     * already downloaded.
     */
    private static final String JOIN = """
            set -euo pipefail
            lab=$1 binary=$2 installer=$3 kubeconfig=$4 config=$5
            node() { "$lab" ssh node3 "$@"; }
            kubectl() { "$lab" kubectl --kubeconfig "$kubeconfig" "$@"; }
            joined() {
              kubectl get node node3 -o jsonpath='{range .status.conditions[*]}{.type}={.status} {end}' |
                grep -q EtcdIsVoter=True && kubectl wait --for=condition=Ready node/node3 --timeout=1s
            }
            node 'umask 077; mkdir -p /etc/rancher/k3s; cat > /etc/rancher/k3s/config.yaml' < "$config"
            node 'mkdir -p /usr/local/bin; cat > /usr/local/bin/k3s; chmod 755 /usr/local/bin/k3s' < "$binary"
            node 'cat > /tmp/install.sh' < "$installer"
            node 'INSTALL_K3S_SKIP_DOWNLOAD=true INSTALL_K3S_SKIP_START=true sh /tmp/install.sh server >/dev/null &&
              systemctl start --no-block k3s'
            until joined >/dev/null 2>&1; do sleep 0.3; done
            """;

    private ManualK3sInstall() {}

    /** Installs k3s and kube-vip on the first {@code servers} nodes. */
    static void createCluster(int servers) {
        Lab.execute(List.of(SimulatedInternet.SOURCE.resolve("bare").toString(), String.valueOf(servers)));
    }

    /** Installs all components, but no certificate or Git repository, and returns the seconds that this took. */
    static double installAllComponents(int servers) {
        long start = System.nanoTime();
        Lab.execute(List.of(SimulatedInternet.SOURCE.resolve("bare").toString(), "--full", String.valueOf(servers)));
        return Lab.secondsSince(start);
    }

    /** Joins node3 using node2's configuration, and returns the seconds until it is a Ready, voting etcd member. */
    static double joinThirdServer(Path kubeconfig) throws IOException {
        Path config = Files.writeString(
                kubeconfig.resolveSibling("node3.yaml"),
                Lab.ssh(
                        "node2",
                        "sed -e '/^node-name:/s/node2/node3/' -e 's/192.168.5.12/192.168.5.13/'"
                                + " /etc/rancher/k3s/config.yaml"));
        long start = System.nanoTime();
        Lab.execute(List.of(
                "bash",
                "-c",
                JOIN,
                "join",
                Lab.SCRIPT.toString(),
                Lab.STATE.resolve("bin/k3s").toString(),
                SimulatedInternet.SOURCE.resolve("k3s/install.sh").toString(),
                kubeconfig.toString(),
                config.toString()));
        return Lab.secondsSince(start);
    }
}
