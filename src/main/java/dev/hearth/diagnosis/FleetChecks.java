// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.net.AddressPlan;
import dev.hearth.domain.net.AddressRange;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.Span;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.Signers;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What only shows when nodes are compared: twins, clocks, paths between them, addresses that somebody has. */
final class FleetChecks {
    private final List<Subject> nodes;

    FleetChecks(List<Subject> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    List<Finding> all() {
        List<Finding> findings = new ArrayList<>();
        findings.addAll(twins(
                "id.hostname",
                ProblemCode.PREFLIGHT_HOSTNAME_TWICE,
                Status.BLOCKING,
                node -> node.survey().one("id.hostname").stream().toList()));
        findings.addAll(twins(
                "id.machineid",
                ProblemCode.PREFLIGHT_MACHINE_ID_TWICE,
                Status.BLOCKING,
                node -> node.survey().one("id.machine").stream().toList()));
        // Real machines of one model may say the same; machine-id tells whether it is one machine twice.
        findings.addAll(twins(
                "id.product",
                ProblemCode.PREFLIGHT_PRODUCT_TWICE,
                Status.SHOULD_FIX,
                node -> node.survey().one("id.product").stream().toList()));
        findings.addAll(twins("id.mac", ProblemCode.PREFLIGHT_MAC_TWICE, Status.BLOCKING, this::lanMac));
        nodes.forEach(node -> findings.add(k3s(node).on("old.k3s", node.node().name())));
        nodes.forEach(node -> findings.add(node.says("time.sync", synced(node))));
        nodes.forEach(
                node -> findings.add(skew(node).on("time.skew", node.node().name())));
        nodes.forEach(node -> findings.add(mesh(node).on("net.mesh", node.node().name())));
        nodes.forEach(node -> findings.add(mtu(node).on("net.mtu", node.node().name())));
        if (!nodes.isEmpty()) {
            desktop().ifPresent(off -> findings.add(off.on("time.desktop", "")));
            if (nodes.getFirst().spec().apiNode().isEmpty()) {
                findings.add(vip().on("ip.vip.free", ""));
            }
            findings.add(pool().on("ip.pool", ""));
            findings.add(oneOwner().on("ip.dup", ""));
        }
        return findings;
    }

    private List<Finding> twins(String check, ProblemCode code, Status status, Function<Subject, List<String>> values) {
        Map<String, List<String>> owners = new TreeMap<>();
        nodes.forEach(node -> values.apply(node)
                .forEach(value -> owners.computeIfAbsent(value, key -> new ArrayList<>())
                        .add(node.node().name())));
        return nodes.stream()
                .map(node -> values.apply(node).stream()
                        .filter(value -> owners.getOrDefault(value, List.of()).size() > 1)
                        .findFirst()
                        .map(value -> new Outcome(
                                status,
                                value + " (" + String.join(", ", owners.getOrDefault(value, List.of())) + ")",
                                code,
                                "-"))
                        .orElse(Outcome.ok(String.join(", ", values.apply(node))))
                        .on(check, node.node().name()))
                .toList();
    }

    /** The MAC of the interface on the LAN; bridges and tunnels may repeat themselves. */
    private List<String> lanMac(Subject node) {
        Optional<String> on = node.facts().interfaceOf(node.node().address());
        return node.survey().words("net.link").stream()
                .filter(words ->
                        words.length == 3 && on.filter(words[0]::equals).isPresent())
                .map(words -> words[1])
                .toList();
    }

    /**
     * Another cluster's, also where that has the same name: then somebody else signed its certificates than most
     * servers'. Agents have no say: theirs may be of a cluster that was.
     */
    private Outcome k3s(Subject node) {
        NodeFacts.ExistingK3s k3s = node.facts().k3s();
        String version = k3s.version().orElse("-");
        if (!node.node().adopted() && k3s.foreignTo(node.spec().name())) {
            return Outcome.blocking(
                    ProblemCode.PREFLIGHT_FOREIGN_K3S,
                    version + k3s.cluster().map(name -> " (" + name + ")").orElse(""),
                    "-");
        }
        Signers signers = new Signers();
        nodes.stream()
                .filter(Subject::server)
                .forEach(each -> signers.with(each.node().name(), each.facts().k3s()));
        Optional<String> most = signers.most();
        if (k3s.authority().isPresent()
                && (node.server() ? !signers.agree() : most.isPresent())
                && !most.equals(k3s.authority())) {
            if (!node.server()) {
                signers.with(node.node().name(), k3s);
            }
            return Outcome.blocking(
                    most.isEmpty()
                            ? ProblemCode.SERVERS_DIVIDED
                            : node.node().equals(node.spec().firstServer())
                                    ? ProblemCode.SERVER_BEGAN_ANEW
                                    : ProblemCode.PREFLIGHT_FOREIGN_K3S,
                    signers.toString(),
                    "-");
        }
        Optional<String> otherwise = k3s.otherwise(node.node());
        if (otherwise.isPresent()) {
            return Outcome.blocking(
                    ProblemCode.NODE_CHANGED, otherwise.get(), NodeFacts.ExistingK3s.planned(node.node()));
        }
        return Outcome.ok(node.ours() ? version + " (" + node.spec().name() + ")" : "-");
    }

    private static Outcome synced(Subject node) {
        Optional<String> synced = node.survey().one("time.synced");
        return synced.map(answer -> answer.equals("yes")
                        ? Outcome.ok("NTP")
                        : Outcome.shouldFix(ProblemCode.PREFLIGHT_TIME_SYNC, answer, "yes"))
                .orElse(Outcome.notChecked());
    }

    /** Against the median of the nodes: more than 5 s is worth a look, more than 30 s makes certificates invalid. */
    private Outcome skew(Subject node) {
        ClockReading median = nodes.stream()
                .map(Subject::clock)
                .sorted(Comparator.comparing(ClockReading::ahead))
                .toList()
                .get(nodes.size() / 2);
        Duration off = node.clock().surelyFrom(median);
        String found = span(node.clock().from(median));
        if (off.toSeconds() >= 30) {
            return Outcome.blocking(ProblemCode.PREFLIGHT_CLOCK, found, "5 s");
        }
        return off.toSeconds() >= 5
                ? Outcome.shouldFix(ProblemCode.PREFLIGHT_CLOCK, found, "5 s")
                : Outcome.ok(span(off));
    }

    /**
     * Certificates of a cluster that begins. Where one of the nodes has the desktop's time, it is the others that are
     * off.
     */
    private Optional<Outcome> desktop() {
        if (nodes.stream()
                .anyMatch(node -> node.ours()
                        || node.clock().surelyFrom(ClockReading.DESKTOP).toSeconds() < 30)) {
            return Optional.empty();
        }
        return nodes.stream()
                .map(node -> node.clock().from(ClockReading.DESKTOP))
                .min(Duration::compareTo)
                .map(off -> Outcome.shouldFix(ProblemCode.PREFLIGHT_DESKTOP_CLOCK, span(off), "30 s"));
    }

    private static String span(Duration off) {
        return off.toMinutes() < 1 ? String.format(Locale.ROOT, "%.1f s", off.toMillis() / 1000.0) : Span.of(off);
    }

    private Outcome mesh(Subject node) {
        String silent = nodes.stream()
                .map(other -> other.node())
                .filter(other -> !other.equals(node.node()))
                .filter(other -> !node.facts().answersPing(other.address())
                        && node.facts().neighbour(other.address()).isEmpty())
                .map(other -> other.name() + " " + other.address())
                .collect(Collectors.joining(", "));
        return silent.isEmpty()
                ? Outcome.ok(nodes.size() - 1 + "/" + (nodes.size() - 1))
                : Outcome.blocking(ProblemCode.PREFLIGHT_MESH, silent, "ping");
    }

    private Outcome mtu(Subject node) {
        Map<String, String> mtus = new TreeMap<>();
        nodes.forEach(
                each -> mtuOf(each).ifPresent(value -> mtus.put(each.node().name(), value)));
        boolean same = mtus.values().stream().distinct().count() <= 1;
        return same
                ? Outcome.ok(mtuOf(node).orElse("-"))
                : Outcome.shouldFix(ProblemCode.PREFLIGHT_MTU, mtus.toString(), "-");
    }

    static Optional<String> mtuOf(Subject node) {
        Optional<String> on = node.facts().interfaceOf(node.node().address());
        return node.survey().words("net.link").stream()
                .filter(words ->
                        words.length == 3 && on.filter(words[0]::equals).isPresent())
                .map(words -> words[2])
                .findFirst();
    }

    /**
     * Somebody else has the VIP: it answers, or its MAC is known, and none of the nodes of this cluster holds it, or
     * took it while we asked.
     */
    private Outcome vip() {
        Ipv4 vip = nodes.getFirst().spec().addresses().vip();
        if (nodes.stream()
                .anyMatch(node -> node.ours()
                        && node.facts().addresses().stream()
                                .anyMatch(has -> has.address().equals(vip)))) {
            return Outcome.ok("kube-vip");
        }
        boolean taken = nodes.stream().anyMatch(Subject::ours)
                && macs(vip).findAny().isPresent()
                && macs(vip).allMatch(own()::contains);
        if (taken) {
            return Outcome.ok("kube-vip");
        }
        return owner(vip)
                .map(found -> Outcome.busy(ProblemCode.PREFLIGHT_VIP_TAKEN, Map.of(vip, found)))
                .orElse(Outcome.ok(vip.toString()));
    }

    /**
     * Once there is a cluster MetalLB answers for the pool, with the MAC of one of its nodes; where it is the control
     * plane alone nobody uses the pool.
     */
    private Outcome pool() {
        AddressRange pool = nodes.getFirst().spec().addresses().pool();
        boolean stands = nodes.stream().anyMatch(Subject::ours);
        if (stands && nodes.getFirst().spec().platform() == null) {
            return Outcome.ok(pool.toString());
        }
        Set<String> own = own();
        Map<Ipv4, String> taken = new TreeMap<>();
        PoolSample.at(pool)
                .forEach(address -> (stands
                                ? macs(address)
                                        .filter(mac -> !own.contains(mac))
                                        .findFirst()
                                : owner(address))
                        .ifPresent(found -> taken.put(address, found)));
        return taken.isEmpty() ? Outcome.ok(pool.toString()) : Outcome.busy(ProblemCode.PREFLIGHT_POOL_TAKEN, taken);
    }

    /**
     * Two MAC addresses for one address, as different nodes see it. The VIP and addresses of the pool move between the
     * cluster's own nodes, and a node that had no reason to ask remembers the one before.
     */
    private Outcome oneOwner() {
        ClusterSpec spec = nodes.getFirst().spec();
        Set<String> own = own();
        Map<Ipv4, Set<String>> owners = new TreeMap<>();
        nodes.forEach(node -> node.survey().words("net.neighbour").stream()
                .filter(words -> words.length == 2)
                .forEach(words -> Ipv4.parse(words[0])
                        .ifPresent(address -> owners.computeIfAbsent(address, key -> new TreeSet<>())
                                .add(words[1]))));
        owners.entrySet()
                .removeIf(entry -> entry.getValue().size() < 2
                        || (own.containsAll(entry.getValue()) && shared(entry.getKey(), spec)));
        Map<Ipv4, String> twice = new TreeMap<>();
        owners.forEach((address, macs) -> twice.put(address, String.join(", ", macs)));
        return twice.isEmpty() ? Outcome.ok("-") : Outcome.busy(ProblemCode.PREFLIGHT_ADDRESS_TWICE, twice);
    }

    private static boolean shared(Ipv4 address, ClusterSpec spec) {
        AddressPlan plan = spec.addresses();
        return (address.equals(plan.vip()) && spec.apiNode().isEmpty())
                || plan.pool().contains(address);
    }

    /**
     * MAC addresses of the cluster's own nodes; of one that could not be asked the one that answers for its address.
     */
    private Set<String> own() {
        Stream<String> said = nodes.stream().flatMap(node -> node.facts().macs().stream());
        return Stream.concat(said, nodes.getFirst().spec().nodes().stream().flatMap(node -> macs(node.address())))
                .collect(Collectors.toSet());
    }

    private Stream<String> macs(Ipv4 address) {
        return nodes.stream().flatMap(node -> node.facts().neighbour(address).stream());
    }

    private Optional<String> owner(Ipv4 address) {
        Optional<String> mac = macs(address).findFirst();
        return mac.or(() -> nodes.stream().anyMatch(node -> node.facts().answersPing(address))
                ? Optional.of("ping")
                : Optional.empty());
    }
}
