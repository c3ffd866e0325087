// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.node.ValueFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks a node's operating system for conditions that k3s rejects or that cause failures later. */
final class OperatingSystemChecks {
    /** Distributions that k3s is tested on, and their close relatives (k3s documentation, "Requirements"). */
    private static final Set<String> KNOWN_DISTRIBUTIONS = Set.of(
            "debian",
            "ubuntu",
            "raspbian",
            "rhel",
            "centos",
            "rocky",
            "almalinux",
            "fedora",
            "opensuse-leap",
            "sles",
            "sle-micro",
            "arch",
            "amzn");

    static final Pattern VERSION = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(?:\\.(\\d{1,9}))?.*");
    private static final List<String> REQUIRED_CGROUP_CONTROLLERS = List.of("cpu", "cpuset", "memory");

    static final NodeCheck READ_ONLY =
            new NodeCheck("os.rofs", OperatingSystemChecks::checkReadOnlyFileSystem).requiring("os.readonly");
    static final List<NodeCheck> ALL = List.of(
            new NodeCheck("sudo.path", OperatingSystemChecks::checkSudoPath),
            new NodeCheck("os.supported", OperatingSystemChecks::checkDistribution).requiring("os.system"),
            new NodeCheck("os.arch", OperatingSystemChecks::checkArchitecture).requiring("os.machine"),
            new NodeCheck("os.init", OperatingSystemChecks::checkInitSystem).requiring("os.init"),
            NodeCheck.forNewNodes("os.virt", OperatingSystemChecks::checkVirtualization)
                    .requiring("os.virt"),
            READ_ONLY,
            new NodeCheck("os.kernel", OperatingSystemChecks::checkKernelVersion)
                    .requiring("os.kernel", VERSION.pattern()),
            new NodeCheck("os.kconfig", OperatingSystemChecks::checkKernelOptions),
            new NodeCheck("os.modules", OperatingSystemChecks::checkKernelModules).requiring("os.module"),
            new NodeCheck("os.cgroup", OperatingSystemChecks::checkCgroups).requiring("os.controllers"),
            NodeCheck.forNewNodes("os.iptables", OperatingSystemChecks::checkIptables)
                    .reading("os.iptables", "iptables v[0-9].*"),
            NodeCheck.forNewNodes("os.selinux", OperatingSystemChecks::checkSelinux)
                    .reading("os.selinux", "Enforcing|Permissive|Disabled"),
            new NodeCheck("os.apparmor", OperatingSystemChecks::checkAppArmor),
            new NodeCheck("os.sysctl", OperatingSystemChecks::checkSysctls).reading("os.sysctl", "\\S+ [0-9]{1,18}"),
            new NodeCheck("os.swap", OperatingSystemChecks::checkSwap).requiring("os.swap", ValueFormats.COUNT),
            new NodeCheck("os.nm", OperatingSystemChecks::checkNetworkManager),
            NodeCheck.forNewNodes("os.dpkg", OperatingSystemChecks::checkPackageManagerLock),
            NodeCheck.forNewNodes("os.reboot", OperatingSystemChecks::checkPendingReboot),
            NodeCheck.forNewNodes("os.lid", OperatingSystemChecks::checkLidSwitch));

    private OperatingSystemChecks() {}

    private static CheckResult checkDistribution(SurveyedNode node) {
        String name = node.survey().first("os.name").orElse("?");
        String system = node.survey().first("os.system").orElseThrow();
        if (!system.equals("Linux")) {
            return CheckResult.blocking(ProblemCode.PREFLIGHT_NOT_LINUX, system, "Linux");
        }
        return KNOWN_DISTRIBUTIONS.contains(node.survey().first("os.id").orElse(""))
                ? CheckResult.ok(name)
                : CheckResult.shouldFix(ProblemCode.PREFLIGHT_OS_UNKNOWN, name, "Debian, Ubuntu, RHEL, SLES");
    }

    private static CheckResult checkArchitecture(SurveyedNode node) {
        String machine = node.survey().first("os.machine").orElseThrow();
        Optional<String> bits = node.survey().first("os.bits");
        return node.facts().arch().isPresent() && !bits.equals(Optional.of("32"))
                ? CheckResult.ok(machine)
                : CheckResult.blocking(
                        ProblemCode.PREFLIGHT_ARCH,
                        machine + bits.map(width -> ", " + width + " bit").orElse(""),
                        "x86_64, aarch64");
    }

    private static CheckResult checkInitSystem(SurveyedNode node) {
        String init = node.survey().first("os.init").orElseThrow();
        return init.equals("systemd")
                ? CheckResult.ok(init)
                : CheckResult.blocking(ProblemCode.PREFLIGHT_INIT, init, "systemd");
    }

    private static CheckResult checkVirtualization(SurveyedNode node) {
        String virt = node.survey().first("os.virt").orElseThrow();
        if (!Set.of("lxc", "lxc-libvirt", "openvz", "docker", "podman", "wsl", "systemd-nspawn")
                .contains(virt)) {
            return CheckResult.ok(virt);
        }
        // A missing /dev/kmsg is tolerated on an imported node, whose kubelet may be configured to work without it, and
        // on a node where k3s is running, whose kubelet evidently does.
        return node.survey().first("os.kmsg").isPresent()
                        && !node.node().adopted()
                        && !node.facts().k3s().active()
                ? CheckResult.blocking(ProblemCode.K3S_NO_KMSG, virt, "/dev/kmsg")
                : CheckResult.shouldFix(ProblemCode.PREFLIGHT_CONTAINER, virt, "VM, bare metal");
    }

    private static CheckResult checkReadOnlyFileSystem(SurveyedNode node) {
        String folder = node.survey().first("os.readonly").orElseThrow();
        return folder.equals("no")
                ? CheckResult.ok("rw")
                : CheckResult.blocking(ProblemCode.PREFLIGHT_READ_ONLY, folder, "rw");
    }

    private static CheckResult checkKernelVersion(SurveyedNode node) {
        String kernel = node.survey().first("os.kernel").orElseThrow();
        return isAtLeast(kernel, 5, 4)
                ? CheckResult.ok(kernel)
                : CheckResult.shouldFix(ProblemCode.PREFLIGHT_KERNEL_OLD, kernel, "5.4");
    }

    /**
     * Checks that sudo's search path includes the k3s binary. Hearth uses absolute paths, but users who type
     * {@code sudo k3s} depend on the search path.
     */
    private static CheckResult checkSudoPath(SurveyedNode node) {
        Optional<String> path = node.survey().first("sudo.path");
        return path.map(folders -> List.of(folders.split(":")).contains("/usr/local/bin")
                        ? CheckResult.ok("/usr/local/bin")
                        : CheckResult.info(ProblemCode.PREFLIGHT_SUDO_PATH, folders))
                .orElse(CheckResult.notChecked());
    }

    /**
     * Checks the options that {@code k3s check-config} requires. A kernel that does not expose its configuration does
     * not fail the check.
     */
    private static CheckResult checkKernelOptions(SurveyedNode node) {
        Optional<String> missing = node.survey().first("os.kconfig");
        return missing.map(options -> options.equals("complete")
                        ? CheckResult.ok(options)
                        : CheckResult.blocking(
                                ProblemCode.PREFLIGHT_KERNEL_OPTIONS,
                                options.replaceAll(" +", ", "),
                                "k3s check-config"))
                .orElse(CheckResult.notChecked());
    }

    private static CheckResult checkAppArmor(SurveyedNode node) {
        String parser = node.survey().first("os.apparmor").orElse("-");
        return parser.equals("missing")
                ? CheckResult.shouldFix(ProblemCode.PREFLIGHT_APPARMOR, parser, "apparmor_parser")
                : CheckResult.ok(parser);
    }

    /** Checks for sysctl values that k3s does not set itself and that would break the VIP or container keyrings. */
    private static CheckResult checkSysctls(SurveyedNode node) {
        List<String> bad = new ArrayList<>();
        node.facts()
                .sysctl("net.ipv4.conf.all.rp_filter")
                .filter(value -> value == 1)
                .ifPresent(value -> bad.add("net.ipv4.conf.all.rp_filter=1"));
        node.facts()
                .sysctl("net.ipv4.conf.all.arp_ignore")
                .filter(value -> value > 1)
                .ifPresent(value -> bad.add("net.ipv4.conf.all.arp_ignore=" + value));
        node.facts()
                .sysctl("net.ipv4.conf.all.arp_filter")
                .filter(value -> value == 1)
                .ifPresent(value -> bad.add("net.ipv4.conf.all.arp_filter=1"));
        node.facts()
                .sysctl("kernel.keys.root_maxkeys")
                .filter(value -> value < 10_000)
                .ifPresent(value -> bad.add("kernel.keys.root_maxkeys=" + value));
        return bad.isEmpty()
                ? CheckResult.ok("-")
                : CheckResult.shouldFix(
                        ProblemCode.PREFLIGHT_SYSCTL,
                        String.join(", ", bad),
                        "rp_filter=2, arp_ignore=0, arp_filter=0, root_maxkeys=1000000");
    }

    private static CheckResult checkKernelModules(SurveyedNode node) {
        String missing = node.facts().kernelModules().stream()
                .filter(state -> state[1].equals("missing"))
                .map(state -> state[0])
                .collect(Collectors.joining(", "));
        return missing.isEmpty()
                ? CheckResult.ok(node.facts().kernelModules().stream()
                        .map(state -> state[0] + " " + state[1])
                        .collect(Collectors.joining(", ")))
                : CheckResult.blocking(
                        ProblemCode.PREFLIGHT_MODULES, missing, "overlay, br_netfilter, nf_conntrack, vxlan");
    }

    private static CheckResult checkCgroups(SurveyedNode node) {
        List<String> available = node.facts().cgroupControllers();
        List<String> missing = REQUIRED_CGROUP_CONTROLLERS.stream()
                .filter(name -> !available.contains(name))
                .toList();
        String version = node.survey().first("os.cgroup").orElse("?");
        return missing.isEmpty()
                ? CheckResult.ok(version)
                : CheckResult.blocking(
                        ProblemCode.PREFLIGHT_CGROUP,
                        String.join(", ", missing),
                        String.join(", ", REQUIRED_CGROUP_CONTROLLERS));
    }

    /** Checks for iptables 1.8.0 to 1.8.4, which lose rules in nft mode (k3s documentation, "Known Issues"). */
    private static CheckResult checkIptables(SurveyedNode node) {
        String version = node.survey().first("os.iptables").orElse("");
        Matcher parts = VERSION.matcher(version.replace("iptables v", ""));
        boolean bad = version.contains("nf_tables")
                && parts.matches()
                && parts.group(1).equals("1")
                && parts.group(2).equals("8")
                && parts.group(3) != null
                && Integer.parseInt(parts.group(3)) <= 4;
        if (bad) {
            return CheckResult.shouldFix(ProblemCode.PREFLIGHT_IPTABLES, version, "1.8.5");
        }
        return node.survey()
                .first("os.iptables-mix")
                .map(rules -> CheckResult.shouldFix(ProblemCode.PREFLIGHT_IPTABLES_MIX, rules, "nft"))
                .orElse(CheckResult.ok(version.isEmpty() ? "-" : version));
    }

    private static CheckResult checkSelinux(SurveyedNode node) {
        String mode = node.survey().first("os.selinux").orElse("-");
        if (!mode.equals("Enforcing")
                || node.facts().usesSelinux()
                || node.node().adopted()) {
            return CheckResult.ok(mode);
        }
        return CheckResult.shouldFix(ProblemCode.PREFLIGHT_SELINUX, mode, "k3s-selinux");
    }

    private static CheckResult checkSwap(SurveyedNode node) {
        return node.survey().number("os.swap").orElseThrow() > 0
                ? CheckResult.info(ProblemCode.PREFLIGHT_SWAP, "on")
                : CheckResult.ok("off");
    }

    /**
     * NetworkManager removes addresses and routes from interfaces that it considers its own (RKE2 documentation, "Known
     * Issues"; RKE2 uses the same flannel).
     */
    private static CheckResult checkNetworkManager(SurveyedNode node) {
        String state = node.survey().first("os.nm").orElse("-");
        return state.equals("managed")
                ? CheckResult.shouldFix(ProblemCode.PREFLIGHT_NM_MANAGES, "cni*, flannel*", "unmanaged-devices")
                : CheckResult.ok(state);
    }

    private static CheckResult checkPackageManagerLock(SurveyedNode node) {
        return node.survey()
                .first("os.dpkg")
                .map(holder -> CheckResult.shouldFix(ProblemCode.PREFLIGHT_PACKAGES_BUSY, holder, "-"))
                .orElse(CheckResult.ok("-"));
    }

    /**
     * Checks for a pending reboot. In a running cluster the finding is only informational, because the cluster would
     * lose quorum if the user rebooted all servers to pass the check.
     */
    private static CheckResult checkPendingReboot(SurveyedNode node) {
        return node.survey()
                .first("os.reboot")
                .map(pending -> CheckResult.shouldFix(ProblemCode.PREFLIGHT_REBOOT, "/run/reboot-required", "-"))
                .orElse(CheckResult.ok("-"));
    }

    /**
     * Checks what a laptop does when its lid is closed. logind reports the action for external power only if it was set
     * explicitly; otherwise the action for battery power applies (logind.conf(5)).
     */
    private static CheckResult checkLidSwitch(SurveyedNode node) {
        List<String[]> switches = node.survey().fields("os.lid");
        return switches.stream()
                .filter(fields -> fields.length == 2)
                .reduce((battery, externalPower) -> externalPower)
                .map(fields -> Set.of("ignore", "lock").contains(fields[1])
                        ? CheckResult.ok(String.join("=", fields))
                        : CheckResult.shouldFix(ProblemCode.PREFLIGHT_LID, String.join("=", fields), "ignore"))
                .orElse(switches.isEmpty() ? CheckResult.ok("-") : CheckResult.notChecked());
    }

    static boolean isAtLeast(String version, int major, int minor) {
        Matcher parts = VERSION.matcher(version);
        return parts.matches()
                && (Integer.parseInt(parts.group(1)) > major
                        || (Integer.parseInt(parts.group(1)) == major && Integer.parseInt(parts.group(2)) >= minor));
    }
}
