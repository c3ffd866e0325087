// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The join of the lab's {@code bare} script, command for command, into a cluster that Hearth built: so both ways can be
 * measured on the same one.
 */
final class ByHand {
    /**
     * $1 the lab's folder, $2 its state, $3 the kubeconfig, $4 a file with the settings. As root without sudo, and with
     * k3s at hand.
     */
    private static final String JOIN = """
            set -euo pipefail
            here=$1 state=$2 kubeconfig=$3
            node() { "$here/lab" ssh node3 "$@"; }
            kube() { "$here/lab" exec "$state/bin/k3s" kubectl --kubeconfig "$kubeconfig" "$@"; }
            voter() { kube get node node3 -o jsonpath='{range .status.conditions[*]}{.type}={.status} {end}' | grep -q EtcdIsVoter=True && kube wait --for=condition=Ready node/node3 --timeout=1s; }
            node 'umask 077; mkdir -p /etc/rancher/k3s; cat > /etc/rancher/k3s/config.yaml' < "$4"
            node 'mkdir -p /usr/local/bin; cat > /usr/local/bin/k3s; chmod 755 /usr/local/bin/k3s' < "$state/bin/k3s"
            node 'cat > /tmp/install.sh' < "$here/k3s/install.sh"
            node 'INSTALL_K3S_SKIP_DOWNLOAD=true INSTALL_K3S_SKIP_START=true sh /tmp/install.sh server >/dev/null && systemctl start --no-block k3s'
            until voter >/dev/null 2>&1; do sleep 0.3; done
            """;

    private ByHand() {}

    /**
     * node3 joins with the settings of node2.
     *
     * @return seconds until it is Ready and votes
     */
    static double join(Path kubeconfig) throws IOException {
        Path settings = Files.writeString(
                kubeconfig.resolveSibling("node3.yaml"),
                Lab.lab(
                        "ssh",
                        "node2",
                        "sed -e '/^node-name:/s/node2/node3/' -e 's/192.168.5.12/192.168.5.13/' /etc/rancher/k3s/config.yaml"));
        long start = System.nanoTime();
        Lab.done(List.of(
                "bash",
                "-c",
                JOIN,
                "join",
                Lab.FOLDER.toString(),
                Lab.STATE.toString(),
                kubeconfig.toString(),
                settings.toString()));
        return (System.nanoTime() - start) / 1e9;
    }
}
