// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import dev.hearth.port.Diagnosis.Failure;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Which checks could explain which failure, the most telling first (docs/facts.md, Messages). */
final class Suspects {
    private static final List<String> AWAY = List.of("ssh", "ip.dup", "net.mesh");
    private static final List<String> CLOCK = List.of("time.skew", "time.sync");
    private static final List<String> ADDRESS = List.of("old.vip", "ip.vip.free", "ip.dup", "old.k3s");
    private static final List<String> DISK = List.of("res.disk", "res.inodes", "os.rofs");
    private static final List<String> OUTSIDE = List.of("net.out", "net.resolv", "net.route", "time.skew", "res.disk");
    /**
     * What pods on different nodes need of one another: most of what waits for a webhook, a name or a leader hangs on
     * it.
     */
    private static final List<String> PODS =
            List.of("net.mesh.ports", "net.fw", "net.mtu.path", "net.mesh", "net.mtu", "os.iptables");

    private static final List<String> START = List.of(
            "os.cgroup",
            "time.skew",
            "res.disk",
            "os.modules",
            "os.kconfig",
            "os.virt",
            "net.ports",
            "old.kube",
            "res.fsync",
            "res.mem");
    private static final List<String> JOIN = List.of(
            "ssh",
            "time.skew",
            "os.cgroup",
            "net.mesh.ports",
            "net.fw",
            "net.mesh",
            "ip.dup",
            "id.hostname",
            "res.disk",
            "os.virt",
            "res.fsync",
            "time.sync");
    /** Checks that speak of the machine that they were made on alone; the others concern whoever talks to it. */
    private static final Set<String> OWN = Set.of(
            "os.cgroup",
            "os.modules",
            "os.kconfig",
            "os.virt",
            "os.rofs",
            "res.disk",
            "res.fs",
            "res.inodes",
            "res.fsync",
            "res.mem",
            "net.ports",
            "old.kube",
            "old.nodepw");

    private Suspects() {}

    /** Empty for failures that name their cause themselves, as a wrong password does. */
    static List<String> of(Failure failure) {
        return switch (failure.problem().code()) {
            case SSH_UNREACHABLE, SSH_REFUSED, SSH_CONNECTION_LOST, COMMAND_TIMEOUT -> AWAY;
            case VIP_TAKEN, VIP_OTHER_CERTIFICATE, API_CERTIFICATE, K3S_TOKEN_OF_OTHER_CLUSTER -> ADDRESS;
            case K3S_NO_MEMORY_CGROUP -> List.of("os.cgroup");
            case K3S_CLOCK_WRONG, CERTIFICATE_CLOCK, DNS_CLOCK, API_CERTIFICATE_TIME -> CLOCK;
            case K3S_FILE_SYSTEM -> List.of("res.fs");
            case K3S_PORT_TAKEN -> List.of("net.ports", "old.kube");
            case K3S_NODE_NAME_TAKEN, K3S_NODE_PASSWORD_REJECTED -> List.of("id.hostname", "old.nodepw");
            case K3S_DISK_FULL, NODE_DISK_FULL, DISK_FULL, NODE_PRESSURE -> DISK;
            case IMAGE_UNREACHABLE, IMAGE_FAILED, ACME_UNREACHABLE, GIT_UNREACHABLE -> OUTSIDE;
            case WEBHOOK_SILENT, POD_SANDBOX -> PODS;
            case STEP_TIMEOUT, STEP_STUCK, API_UNREACHABLE ->
                Stream.concat(Stream.of(DesktopWay.CHECK), ofPart(failure.component()).stream())
                        .toList();
            case POD_CRASHES, COMMAND_FAILED -> ofPart(failure.component());
            default -> List.of();
        };
    }

    private static List<String> ofPart(String component) {
        return switch (component) {
            case "nodes", "k3s" -> START;
            case "join" -> JOIN;
            case "kube-vip" ->
                Stream.of(ADDRESS, List.of("os.sysctl", "net.route", "net.wifi", "ssh"), PODS)
                        .flatMap(List::stream)
                        .toList();
            default ->
                Stream.of(List.of("ssh"), PODS, OUTSIDE, List.of("net.wifi"))
                        .flatMap(List::stream)
                        .distinct()
                        .toList();
        };
    }

    /** Whether a finding on one node can be behind a failure on another. */
    static boolean concerns(String check, String on, String failed) {
        return on.isEmpty() || failed.isEmpty() || on.equals(failed) || !OWN.contains(check);
    }
}
