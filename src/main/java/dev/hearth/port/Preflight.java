// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.cluster.Remediation;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.domain.problem.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs read-only checks on every node before anything is changed. */
public interface Preflight {
    /**
     * Checks all nodes in parallel with one SSH round trip each. An unreachable node is a finding, never an exception.
     */
    Report inspect(ClusterSpec spec) throws InterruptedException;

    /**
     * The result of the preflight checks.
     *
     * @param finishedAt when the checks finished
     * @param scanResult the devices that the nodes discovered on the LAN
     */
    record Report(Instant finishedAt, List<Finding> findings, NetworkScanResult scanResult) {
        public Report {
            findings = List.copyOf(findings);
        }

        public Report(Instant finishedAt, List<Finding> findings) {
            this(finishedAt, findings, NetworkScanResult.NONE);
        }

        /** Returns a copy with different findings. */
        public Report withFindings(List<Finding> replacement) {
            return new Report(finishedAt, replacement, scanResult);
        }

        /**
         * Returns the findings that matter when adding a node: those about the cluster, about the new node, and about
         * connections to the new node, which are reported on the nodes that tried to connect. For the existing nodes
         * only SSH access matters, because they were checked when they were installed.
         */
        public List<Finding> findingsAbout(String newNode) {
            return findings.stream()
                    .filter(finding -> finding.node().isEmpty()
                            || finding.node().equals(newNode)
                            || finding.reportsUnreachable(newNode)
                            || (finding.check().equals("ssh") && finding.status() == Status.BLOCKING))
                    .toList();
        }

        /**
         * Returns the findings that prevent the build: blocking findings, and warnings (SHOULD_FIX) that the user has
         * not accepted. Findings that the user selected for remediation are excluded.
         */
        public List<Finding> unresolved(PreflightDecisions decisions) {
            return findings.stream()
                    .filter(finding -> !finding.isRemediationSelected(decisions))
                    .filter(finding -> finding.status() == Status.BLOCKING
                            || (finding.status() == Status.SHOULD_FIX && !finding.isAccepted(decisions)))
                    .toList();
        }
    }

    /**
     * The result of one check on one node.
     *
     * @param check the check's id, such as {@code res.mem}; its text key is under {@code check.*}
     * @param node the node's name; empty for a cluster-wide check
     * @param found the observed value, such as {@code 3.8 GiB}
     * @param problem null if the status is OK or NOT_CHECKED
     * @param offers the remediations that together fix it; empty if Hearth cannot fix it
     * @param occupiedAddresses the planned IPs that are already in use, if the check is about those
     */
    record Finding(
            String check,
            String node,
            Status status,
            String found,
            @Nullable Problem problem,
            List<RemediationOffer> offers,
            List<Ipv4> occupiedAddresses) {
        private static final String CAUSED_BY = "caused-by";
        private static final Set<String> CONNECTIVITY_CHECKS = Set.of("net.mesh", "net.mesh.ports", "net.mtu.path");

        public Finding {
            offers = List.copyOf(offers);
            occupiedAddresses = List.copyOf(occupiedAddresses);
        }

        public Finding(String check, String node, Status status, String found, @Nullable Problem problem) {
            this(check, node, status, found, problem, List.of(), List.of());
        }

        /** Returns a copy that names its root cause. The link is a problem argument, so it appears in JSON output. */
        public Finding withCause(Finding cause) {
            return problem == null
                    ? this
                    : new Finding(
                            check,
                            node,
                            status,
                            found,
                            problem.withArg(CAUSED_BY, cause.id()),
                            offers,
                            occupiedAddresses);
        }

        /** Returns the id of the finding from which this one follows. */
        public Optional<String> causeId() {
            return Optional.ofNullable(problem).map(each -> each.args().get(CAUSED_BY));
        }

        /** Returns those of the given findings that follow from this one. */
        public List<Finding> consequencesIn(List<Finding> findings) {
            return findings.stream()
                    .filter(other -> other.causeId().filter(id()::equals).isPresent())
                    .toList();
        }

        /** Returns whether this finding follows from one of the given findings, and is shown under that one. */
        public boolean followsFromAny(List<Finding> findings) {
            return findings.stream().map(Finding::id).anyMatch(causeId().orElse("")::equals);
        }

        public Finding withOffers(List<RemediationOffer> replacement) {
            return new Finding(check, node, status, found, problem, replacement, occupiedAddresses);
        }

        /**
         * Returns whether this is a connectivity finding that names the given node as unreachable. Such a finding lists
         * each unreachable node together with the probes that failed.
         */
        boolean reportsUnreachable(String other) {
            return CONNECTIVITY_CHECKS.contains(check)
                    && Stream.of(found.split(", ")).anyMatch(part -> part.startsWith(other + " "));
        }

        /** Returns whether the user selected all remediations for this finding. */
        public boolean isRemediationSelected(PreflightDecisions decisions) {
            return !offers.isEmpty()
                    && offers.stream().map(RemediationOffer::id).allMatch(decisions.remediations()::contains);
        }

        /** Returns an id such as {@code node1/res.mem} or {@code cluster/ip.vip.free}. */
        public String id() {
            return (node.isEmpty() ? "cluster" : node) + "/" + check;
        }

        /**
         * Returns the ids to record when the user accepts this finding. This is normally the finding's own id. An IP
         * conflict has one id per occupied address instead, because the address map in the UI asks the user about the
         * same devices.
         */
        public List<String> acceptanceIds() {
            return occupiedAddresses.isEmpty()
                    ? List.of(id())
                    : occupiedAddresses.stream()
                            .map(PreflightDecisions::knownDeviceId)
                            .toList();
        }

        public boolean isAccepted(PreflightDecisions decisions) {
            // Accepting a cause accepts its consequences.
            return decisions.accepted().containsAll(acceptanceIds())
                    || (occupiedAddresses.isEmpty()
                            && causeId().filter(decisions.accepted()::contains).isPresent());
        }
    }

    /**
     * A remediation that Hearth can apply on request.
     *
     * @param node the node to change, which may differ from the affected node
     * @param commands readable descriptions of the commands and file changes
     */
    record RemediationOffer(Remediation remediation, String node, List<String> commands) {
        public RemediationOffer {
            commands = List.copyOf(commands);
        }

        public String id() {
            return remediation.id(node);
        }
    }

    enum Status {
        OK,
        INFO,
        SHOULD_FIX,
        BLOCKING,
        /** The check was skipped because a prerequisite failed. This is not the same as failing. */
        NOT_CHECKED
    }
}
