// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Role;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Sighting;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Arch;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * What a node said of itself. Typed where the recipe decides by it; all else is asked of the survey by its key.
 *
 * @param node the name that the plan gives it
 * @param arch empty for a processor that Hearth has no k3s for
 * @param addresses IPv4 addresses by interface, loopback left out
 */
public record NodeFacts(String node, Survey survey, Optional<Arch> arch, List<Address> addresses) {
    public NodeFacts {
        addresses = List.copyOf(addresses);
    }

    public static NodeFacts parse(String node, String output) throws ProblemException {
        Survey survey = Survey.parse(node, output);
        List<Address> addresses = survey.words("net.address").stream()
                .filter(words -> words.length == 3 && words[1].matches("[0-9.]+/[0-9]+") && !words[0].equals("lo"))
                .map(words -> new Address(
                        words[0],
                        Ipv4.of(words[1].substring(0, words[1].indexOf('/'))),
                        Integer.parseInt(words[1].substring(words[1].indexOf('/') + 1)),
                        words[2].equals("dynamic")))
                .toList();
        return new NodeFacts(node, survey, survey.one("os.machine").flatMap(Arch::ofMachine), addresses);
    }

    /** The interface that has the address. */
    public Optional<String> interfaceOf(Ipv4 address) {
        return addresses.stream()
                .filter(has -> has.address().equals(address))
                .map(Address::networkInterface)
                .findFirst();
    }

    /** The interface of the default route that counts; the kernel lists the one with the lowest metric first. */
    public Optional<String> defaultRoute() {
        return survey.words("net.route").stream()
                .filter(words -> words.length == 3 && words[0].equals("default"))
                .map(words -> words[2])
                .findFirst();
    }

    /** MAC address that answers for an address on the LAN, as the node's neighbour table has it. */
    public Optional<String> neighbour(Ipv4 address) {
        return survey.words("net.neighbour").stream()
                .filter(words -> words.length == 2 && words[0].equals(address.toString()))
                .map(words -> words[1])
                .findFirst();
    }

    /**
     * Whom its neighbour table has.
     *
     * @param asked when it was asked
     */
    public List<Sighting> neighbours(Instant asked) {
        return survey.words("net.seen").stream()
                .filter(words ->
                        words.length == 3 && words[1].matches("[0-9a-f:]{17}") && words[2].matches("[0-9]{1,7}"))
                .flatMap(words -> Ipv4.parse(words[0]).stream()
                        .map(address -> new Sighting(
                                address, asked.minusSeconds(Long.parseLong(words[2])), new TreeSet<>(), words[1], "")))
                .toList();
    }

    /** The server that gave it an address by DHCP; empty when it does not tell. */
    public Optional<Ipv4> leasedBy(Ipv4 address) {
        return survey.words("net.lease").stream()
                .filter(words -> words.length == 2 && words[0].equals(address.toString()))
                .flatMap(words -> Ipv4.parse(words[1]).stream())
                .findFirst();
    }

    /** The hardware address of the interface that has this address. */
    public Optional<String> macOf(Ipv4 address) {
        return interfaceOf(address)
                .flatMap(name -> survey.words("net.link").stream()
                        .filter(words -> words.length > 1 && words[0].equals(name) && words[1].matches("[0-9a-f:]{17}"))
                        .map(words -> words[1])
                        .findFirst());
    }

    public boolean answersPing(Ipv4 address) {
        return survey.all("net.pong").contains(address.toString());
    }

    /** A kernel setting. */
    public Optional<Long> sysctl(String key) {
        return survey.words("os.sysctl").stream()
                .filter(words -> words.length == 2 && words[0].equals(key) && words[1].matches("[0-9]{1,18}"))
                .map(words -> Long.valueOf(words[1]))
                .findFirst();
    }

    /** What there is of k3s on it. */
    public ExistingK3s k3s() {
        return new ExistingK3s(
                survey.one("old.k3s"),
                survey.words("old.unit").stream().map(words -> words[0]).toList(),
                survey.words("old.unit").stream().anyMatch(words -> words.length == 2 && words[1].equals("active")),
                survey.one("old.config"),
                survey.one("old.name"),
                survey.all("old.data").contains("server"),
                survey.all("old.data").contains("etcd"),
                !survey.all("old.data").isEmpty(),
                survey.one("old.restore").map(RestoreMark::parse),
                survey.one("old.authority"),
                survey.number("old.election").map(Double::intValue));
    }

    /**
     * The address that etcd's members know it by, where the plan has another. After a reset, and until it has started
     * again, that is a loopback one.
     */
    public Optional<String> movedFrom(NodeSpec planned) {
        return planned.adopted() || !k3s().member()
                ? Optional.empty()
                : survey.one("old.address")
                        .filter(found -> !found.startsWith("127.")
                                && !found.equals(planned.address().toString()));
    }

    /** MAC addresses of its interfaces. */
    public List<String> macs() {
        return survey.words("net.link").stream()
                .filter(words -> words.length > 1)
                .map(words -> words[1])
                .toList();
    }

    /** Ports that something listens on: protocol, port, program. */
    public List<String[]> ports() {
        return survey.words("net.port").stream()
                .filter(words -> words.length == 3)
                .toList();
    }

    /** States of kernel modules that k3s needs: loaded, available, missing or unknown. */
    public List<String[]> modules() {
        return survey.words("os.module").stream()
                .filter(words -> words.length == 2)
                .toList();
    }

    public List<String> controllers() {
        return survey.one("os.controllers")
                .map(line -> Arrays.asList(line.split(" +")))
                .orElse(List.of());
    }

    /** @param dynamic whether it came by DHCP */
    public record Address(String networkInterface, Ipv4 address, int prefix, boolean dynamic) {}

    /**
     * What was found of an earlier k3s.
     *
     * @param version of the binary; empty when there is none, and where it was not asked: see
     *     {@link NodeShell#k3sVersion}
     * @param units of k3s and k3s-agent those that there are
     * @param active whether one of them runs
     * @param cluster name of Hearth's cluster in config.yaml, or {@code foreign}; empty when there is no config.yaml
     * @param name that its config.yaml gives the node; empty where it gives none
     * @param serverData whether an etcd or SQLite database is there
     * @param member whether etcd ran here: when it starts, it is the member that it was
     * @param data whether k3s ever ran
     * @param restore what Hearth's mark says of a restore that has not ended; empty when there is none
     * @param authority SHA-256 of the certificate that signs its cluster's, as
     *     {@link dev.hearth.port.Kubeconfigs#authority}; empty when it never ran
     * @param election milliseconds after which its config.yaml has etcd elect another leader; empty where it says
     *     nothing of it
     */
    public record ExistingK3s(
            Optional<String> version,
            List<String> units,
            boolean active,
            Optional<String> cluster,
            Optional<String> name,
            boolean serverData,
            boolean member,
            boolean data,
            Optional<RestoreMark> restore,
            Optional<String> authority,
            Optional<Integer> election) {

        /**
         * Whether somebody else, or another cluster of Hearth's, has this node; what Hearth began for this cluster is
         * not foreign.
         */
        public boolean foreignTo(String name) {
            boolean ours = cluster.filter(name::equals).isPresent();
            return !ours && (cluster.isPresent() || data || !units.isEmpty());
        }

        /**
         * What the machine is in its cluster, as {@code server node2}, where that is not what the plan has. Neither
         * changes while k3s is there: etcd and the Node know it by its name, and two units would start on one
         * configuration. What other hands set up is not compared.
         */
        public Optional<String> otherwise(NodeSpec planned) {
            String unit = planned.role() == Role.SERVER ? K3sPaths.SERVER_UNIT : K3sPaths.AGENT_UNIT;
            boolean otherRole = units.stream().anyMatch(found -> !found.equals(unit));
            String had = data ? name.orElse(planned.name()) : planned.name();
            boolean changed = !planned.adopted() && (otherRole || !had.equals(planned.name()));
            return changed ? Optional.of(words(otherRole != (planned.role() == Role.SERVER), had)) : Optional.empty();
        }

        /** As {@link #otherwise} says it. */
        public static String planned(NodeSpec node) {
            return words(node.role() == Role.SERVER, node.name());
        }

        private static String words(boolean server, String name) {
            return (server ? "server " : "agent ") + name;
        }
    }
}
