// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Triggers the preflight findings that a container can have, from the node to the printed text. Each test plants many
 * faults at once and builds no cluster. {@code PreflightFindingsTest} covers the findings that need a kernel, a clock
 * or hardware of the node's own.
 *
 * <p>The lab's image has no Docker, firewalld or NetworkManager, so idle services with their names stand in for them.
 * CPUs, memory and swap are limited as LXCFS does it, with files mounted over the kernel's.
 */
@Tag("lab")
class PreflightLabTest {
    private static final int REFUSED = 3;
    private static final int INVALID_PLAN = 64;

    /** Answers every query for an IPv4 address with 192.168.5.1, and every other query with no records. */
    private static final String WILDCARD_DNS_SERVER = """
            cat > /run/dns.pl <<'END'
            use Socket;
            socket(S, PF_INET, SOCK_DGRAM, 0); bind(S, sockaddr_in(53, INADDR_ANY));
            while ($peer = recv(S, $query, 512, 0)) {
              ($id, $name, $type) = unpack('n x10 Z* n', $query);
              $reply = pack('n6 Z* n2', $id, 0x8180, 1, $type == 1, 0, 0, $name, $type, 1);
              $reply .= pack('n3 N n a4', 0xc00c, 1, 1, 60, 4, inet_aton('192.168.5.1')) if $type == 1;
              send(S, $reply, 0, $peer);
            }
            END
            start dns perl /run/dns.pl""";

    @TempDir
    Path directory;

    @Test
    void reportsClonesAndUnsuitableSystems() throws IOException {
        PlantedFaults lab = new PlantedFaults(directory, 4).onEmptyNodes();
        for (String clone : List.of("node1", "node2")) {
            lab.plant(clone, rename("debian"), "Default or invalid hostname on " + clone);
            lab.plant(clone, "write /etc/machine-id 0123456789abcdef0123456789abcdef");
            // Without learning, the switch delivers the frames for the shared MAC address to both nodes.
            Lab.run("exec", "bridge", "link", "set", "dev", "sw-" + clone, "learning", "off");
            lab.plant(clone, "ip link set eth0 address 52:54:00:00:00:01");
        }
        lab.expect(
                "Duplicate hostname: debian (node1, node2)",
                "Duplicate machine-id: 0123456789abcdef0123456789abcdef (node1, node2)",
                "Duplicate MAC address: 52:54:00:00:00:01 (node1, node2)",
                "Container environment detected on node1",
                "The clock is not synchronized (NTP) on node1");
        lab.plant("node1", "sed -i 's/^ID=.*/ID=gentoo/' /etc/os-release", "Untested Linux distribution on node1");
        lab.plant("node1", "touch /run/reboot-required", "Reboot required on node1");
        lab.plant(
                "node1",
                "start upgrade flock /var/lib/dpkg/lock-frontend sleep 600",
                "The package manager is busy on node1",
                "flock holds the dpkg lock");
        lab.plant("node1", "start NetworkManager sleep 600", "NetworkManager manages the CNI interfaces on node1");
        lab.plant(
                "node2",
                "iptables-legacy -A INPUT -i lo -j ACCEPT; iptables-nft -A INPUT -i lo -j ACCEPT",
                "Existing rules: 1 legacy, 1 nft");
        // This setting belongs to the node's network namespace.
        lab.plant(
                "node2",
                "sysctl -qw net.ipv4.conf.all.rp_filter=1",
                "Incompatible sysctl settings on node2",
                "net.ipv4.conf.all.rp_filter=1");
        lab.plant(
                "node2",
                "write /etc/sudoers.d/path 'Defaults secure_path=/usr/sbin:/usr/bin'",
                "/usr/local/bin is not in sudo's PATH on node2");
        lab.plant("node2", "rm /dev/kmsg", "/dev/kmsg is not available on node2");
        lab.plant("node3", rename("Node_3"), "The hostname is Node_3.");
        lab.plant("node3", "mount --bind -o ro /usr/local/bin /usr/local/bin", "Cannot write to /usr/local/bin.");
        lab.plant(
                "node3",
                "mount -t tmpfs -o size=1g,nr_inodes=200 tmpfs /var/lib/rancher; touch /var/lib/rancher/{1..189}",
                "The file system is tmpfs.",
                "Low disk space on node3",
                "Only 1 GiB is free.",
                "Few free inodes on node3");
        lab.plant("node4", mountOver("/sys/devices/system/cpu/online", "0"), "The node has 1 CPU.");
        lab.plant("node4", mountOver("/proc/meminfo", "MemTotal: 1048576 kB"), "The node has 1.0 GiB of memory.");
        lab.plant(
                "node4",
                mountOver("/proc/swaps", "Filename Type Size Used Priority\\nnone virtual 524288 0 0"),
                "Swap is enabled on node4");
        lab.plant("node4", """
                write /etc/systemd/system/ssh.service.d/old.conf \\
                  '[Service]\\nExecStart=\\nExecStart=setarch linux32 --uname-2.6 /usr/sbin/sshd -D'
                systemctl daemon-reload; systemctl restart ssh""", "Unsupported CPU architecture on node4", "The kernel version is 2.6.");

        String output = lab.assertRefused(REFUSED);

        assertPrintedOnce("Two nodes have the same hostname", output);
        assertPrintedOnce("Two nodes have the same machine-id", output);
    }

    @Test
    void reportsLeftoversAndChangesNothing() throws IOException {
        PlantedFaults lab = new PlantedFaults(directory, 5).onEmptyNodes();
        lab.plant(
                "node1",
                "write /etc/rancher/k3s/config.yaml 'write-kubeconfig-mode: 644'",
                "A k3s configuration file already exists on node1",
                "sudo mv /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.old");
        lab.plant(
                "node1",
                "write /etc/rancher/k3s/config.yaml.d/disk.yaml 'data-dir: /srv/k3s'",
                "/etc/rancher/k3s/config.yaml.d/disk.yaml sets data-dir");
        lab.plant("node1", "start haproxy socat TCP-LISTEN:6443,fork,reuseaddr /dev/null", "In use: tcp 6443 socat");
        lab.plant("node1", "start docker sleep 600", "Docker detected on node1");
        lab.plant(
                "node2",
                "write /var/lib/rancher/k3s/agent/client-ca.crt old",
                "Data of an earlier k3s installation exists on node2");
        lab.plant("node3", "start k3s sleep 600", "k3s is already installed on node3");
        lab.plant("node4", "start kubelet sleep 600", "Another Kubernetes distribution is on node4");
        lab.plant("node5", "ln -s /mnt/ssd/k3s /var/lib/rancher/k3s", "/var/lib/rancher/k3s -> /mnt/ssd/k3s");
        lab.plant(
                "node5",
                "write /etc/rancher/k3s/config.yaml.d/join.yaml 'server: https://192.168.5.9:6443'",
                "k3s is not installed, but /etc/rancher/k3s/config.yaml.d/join.yaml exists");
        lab.plant("node5", "ip link add cni0 type bridge", "Leftover Kubernetes networking on node5");
        lab.plant("node5", "write /etc/rancher/node/password old", "Leftover k3s node password on node5");
        lab.plant(
                "node5",
                "ip addr add 192.168.5.200/32 dev eth0",
                "The virtual IP is already assigned to node5",
                "The virtual IP is already in use");
        lab.expect("Nothing was changed.");

        lab.assertRefused(REFUSED);

        assertEquals("", Lab.ssh("node4", "find /etc /usr/local /var/lib/rancher -name '*k3s*' -o -name '*hearth*'"));

        // The same nodes now have the remains of clusters with the plan's name.
        for (String server : List.of("node1", "node2")) {
            lab.plant(server, """
                    write /etc/rancher/k3s/config.yaml \\
                      '# hearth-cluster: home\\ncluster-cidr: 10.52.0.0/16\\netcd-arg:\\n  - election-timeout=5000'
                    mkdir -p /var/lib/rancher/k3s/server/db/etcd
                    write /var/lib/rancher/k3s/server/tls/server-ca.crt "$(hostname)"
                    """);
        }
        lab.expect(
                "The servers belong to different clusters",
                "The cluster was built with k3s.cluster-cidr: 10.52.0.0/16");
        lab.plant(
                "node4",
                "write /etc/rancher/k3s/config.yaml '# hearth-cluster: home'; start k3s-agent sleep 600",
                "The name or role of node4 differs from the plan");
        lab.assertRefused(REFUSED);
    }

    @Test
    void reportsAddressesRoutesAndDns() throws IOException {
        PlantedFaults lab = new PlantedFaults(directory, 5).onEmptyNodes();
        lab.editPlan(plan -> plan.replace("host: 192.168.5.11}", "host: 192.168.5.11, interface: eth1}")
                        .replace("host: 192.168.5.12}", "host: 192.168.5.12, address: 192.168.5.22}")
                        .replace("192.168.5.100-", "192.168.5.15-"))
                .expect(
                        "The IP address is on eth0, but the plan specifies eth1.",
                        "Planned IP address not found on node2",
                        "node1 cannot ping other nodes",
                        "No response from node3 192.168.5.13.",
                        "Static IP inside the DHCP range on node5");
        // Isolated ports of the switch cannot reach each other.
        Lab.run(
                "exec",
                "sh",
                "-c",
                "bridge link set dev sw-node1 isolated on; bridge link set dev sw-node3 isolated on");
        lab.plant(
                "node1",
                "write /etc/resolv.conf 'nameserver 192.168.5.53\\noptions timeout:1 attempts:1'",
                "DNS server 192.168.5.53 does not respond to node1",
                "Also causes: node1 cannot reach image registries");
        lab.plant("node1", addInterface("wlan0", "192.168.5.87/32"), "Multiple interfaces on the same LAN on node1");
        lab.plant("node2", "write /etc/resolv.conf 'search lan'", "No DNS server configured on node2");
        lab.plant("node2", "ip route del default", "No default route on node2");
        lab.plant(
                "node3",
                "ip addr change 192.168.5.13/24 dev eth0 valid_lft 3600 preferred_lft 3600",
                "Dynamic IP address (DHCP) on node3",
                "Lease outside the range: 192.168.5.13");
        lab.plant(
                "node3",
                addInterface("docker0", "10.43.0.1/24"),
                "Conflicting routes: 10.43.0.0/24 (docker0)",
                "Additional networks on node3");
        lab.plant("node3", "ip route add default via 10.43.0.2 metric 900", "Multiple default routes on node3");
        lab.plant(
                "node3",
                "ip addr add 192.168.5.207/32 dev eth0",
                "IP addresses in the MetalLB pool are already in use");
        lab.plant("node4", """
                ip addr add 192.168.5.14/27 dev eth0; ip addr del 192.168.5.14/24 dev eth0
                ip route replace default via 192.168.5.1""", "The node is configured with 192.168.5.0/27");
        lab.plant("node4", WILDCARD_DNS_SERVER);
        lab.plant("node4", "write /etc/resolv.conf 'nameserver 127.0.0.1'", "Pods cannot use the DNS servers of node4");
        lab.plant(
                "node5",
                "write /etc/resolv.conf 'nameserver 192.168.5.14\\nsearch home.arpa'",
                "Wildcard DNS record in the search domain of node5",
                "home.arpa has a wildcard record");
        lab.plant(
                "node5",
                "ip neigh replace 192.168.5.207 lladdr 52:54:00:00:02:07 dev eth0 nud permanent",
                "IP conflict: two MAC addresses use one IP");
        lab.plant(
                "node5",
                "write /etc/environment 'https_proxy=http://me:secret@192.168.5.15:3128\\nno_proxy=192.168.5.0/27'",
                "Proxy: http://192.168.5.15:3128.",
                "NO_PROXY: 192.168.5.200\n");
        lab.plant("node5", "iptables -A OUTPUT -p tcp --dport 443 -j REJECT", "No HTTPS response from https://");

        String output = lab.assertRefused(REFUSED);

        assertNotPrinted("me:secret", output);
        assertPrintedOnce("Found: node2 has 192.168.5.12 (eth0), but the plan specifies 192.168.5.22.", output);
        assertNotPrinted("node2 192.168.5.22", output);
        assertNotPrinted("192.168.5.22:6443", output);
    }

    @Test
    void namesCustomFirewallsAndPrintsRulesThatOpenThem() throws IOException {
        PlantedFaults lab = new PlantedFaults(directory, 4).onEmptyNodes();
        lab.plant("node1", dropByDefault("inet filter", "input"), "dropped by: nftables table inet filter chain input");
        lab.plant("node2", dropByDefault("iptables"), "dropped by: iptables INPUT");
        lab.plant("node3", dropByDefault("iptables-legacy"), "dropped by: iptables-legacy INPUT");
        // iptables-restore-translate keeps the names of iptables in rules that iptables cannot read.
        lab.plant("node4", dropByDefault("ip filter", "INPUT"), "dropped by: nftables table ip filter chain INPUT");
        lab.expect("node1 cannot reach required ports on other nodes", "node2 2380/tcp (timeout)");
        String output = lab.assertRefused(REFUSED);
        assertFalse(output.contains("found no firewall"), output);

        for (String node : List.of("node1", "node2", "node3", "node4")) {
            lab.plant(node, commandsUnder("Custom firewall rules are active on " + node, output));
        }
        assertNotPrinted("cannot reach required ports", lab.assertRefused(REFUSED));
    }

    @Test
    void reportsBlockedPathsButNotValidNetworks() throws IOException {
        PlantedFaults lab = new PlantedFaults(directory, 3).onEmptyNodes();
        // The lease comes first, so it is the source address of the node's connections.
        lab.plant("node1", """
                sysctl -qw net.ipv4.conf.eth0.promote_secondaries=1
                ip addr add 192.168.5.120/24 dev eth0 valid_lft 3600 preferred_lft 3600
                ip addr del 192.168.5.11/24 dev eth0; ip addr add 192.168.5.11/24 dev eth0""", "Connections to the LAN come from 192.168.5.120, not from the planned 192.168.5.11.");
        lab.plant(
                "node2",
                "write /etc/environment 'http_proxy=http://192.168.5.12:3128\\nNO_PROXY=\"10.0.0.0/8, 192.168.0.0/16\"'");
        lab.plant("node3", addInterface("docker0", "10.42.0.1/24"));
        lab.editPlan(plan -> plan + "k3s: {cluster-cidr: 10.52.0.0/16, service-cidr: 10.53.0.0/16}\n");
        lab.editPlan(plan -> plan.replace("vip: 192.168.5.200", "vip: 192.168.5.200/32"));
        String output = lab.assertRefused(REFUSED);
        assertNotPrinted("cannot reach required ports", output);
        assertNotPrinted("HTTP proxy", output);
        assertNotPrinted("overlap the pod or Service CIDR", output);

        lab.plant(
                "node1",
                "iptables -A INPUT -s 192.168.5.1 -p tcp --dport 6443 -j DROP",
                "SSH works, but there is no response from 192.168.5.11:6443.");
        lab.plant(
                "node1",
                "iptables -A INPUT -s 192.168.5.12 -p tcp --dport 2380 -j DROP",
                "Unreachable: node1 2380/tcp (timeout).",
                "Hearth found no firewall on these nodes");
        lab.plant(
                "node1",
                "iptables -A INPUT -s 192.168.5.13 -p udp -m length --length 1300: -j DROP",
                "large packets from node3 are dropped");
        lab.plant("node3", "ip link set eth0 mtu 1450", "MTU mismatch between nodes", "node3=1450");
        lab.plant("node3", "start firewalld sleep 600", "firewalld can block traffic");
        assertPrintedOnce("MTU mismatch between nodes", lab.assertRefused(REFUSED));
    }

    @Test
    void explainsMistakesInPlanFile() throws IOException {
        Lab.requireOffline("the DNS names of the nodes");
        PlantedFaults lab = new PlantedFaults(directory, 2);
        lab.editPlan(plan -> plan.replace("host: 192.168.5.12", "host: node2.lab.example")
                        .replace("dns: [192.168.5.1]", "dns: [192.168.5.210]"))
                .expect("node2.lab.example resolves to 192.168.5.12", "add \"address: 192.168.5.12\" to the node");
        String output = lab.assertRefused(INVALID_PLAN);
        assertPrintedOnce("IP conflict", output);
        assertNotPrinted("Click", output);

        lab.editPlan(plan -> plan.replace("192.168.5.", "10.43.5.").replace("node2.lab.example", "10.43.5.12"))
                .expect("choose other pod and Service networks", "k3s.cluster-cidr and k3s.service-cidr")
                .assertRefused(INVALID_PLAN);
    }

    private static String rename(String name) {
        return "echo '127.0.1.1 %1$s' >> /etc/hosts; echo %1$s > /proc/sys/kernel/hostname".formatted(name);
    }

    private static String mountOver(String file, String content) {
        return "write /run/lxcfs%1$s '%2$s'; mount --bind /run/lxcfs%1$s %1$s".formatted(file, content);
    }

    private static String addInterface(String name, String address) {
        return "ip link add %1$s up type bridge; ip addr add %2$s dev %1$s".formatted(name, address);
    }

    private static String dropByDefault(String table, String chain) {
        return """
                nft -f - <<'END'
                table %s {
                  chain %s {
                    type filter hook input priority 0; policy drop;
                    iif lo accept
                    ct state established,related accept
                    tcp dport { 22, 80 } accept
                  }
                }
                END""".formatted(table, chain);
    }

    private static String dropByDefault(String program) {
        return """
                %1$s -A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
                %1$s -A INPUT -p tcp --dport 22 -j ACCEPT
                %1$s -P INPUT DROP""".formatted(program);
    }

    /** Returns the firewall commands of the finding with the given title. */
    private static String commandsUnder(String title, String output) {
        return output.lines()
                .dropWhile(line -> !line.endsWith(title))
                .skip(1)
                .takeWhile(line -> line.startsWith(" "))
                .map(String::strip)
                .filter(line -> line.startsWith("nft ") || line.startsWith("iptables"))
                .collect(Collectors.joining("\n"));
    }

    private static void assertPrintedOnce(String text, String output) {
        assertEquals(1, output.lines().filter(line -> line.contains(text)).count(), output);
    }

    private static void assertNotPrinted(String text, String output) {
        assertFalse(output.contains(text), output);
    }
}
