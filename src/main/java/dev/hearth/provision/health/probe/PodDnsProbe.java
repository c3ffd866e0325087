// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.health.probe;

import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.CommandResult;
import dev.hearth.support.Parallel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks cluster DNS by running {@code getent} in one existing pod per node. The lookup takes the same path as an
 * application's: the pod's resolver, the kube-dns Service, the pod network and CoreDNS.
 */
public final class PodDnsProbe {
    /** The namespaces of the pods that can run the lookup, in order of preference. */
    private static final List<String> NAMESPACES = List.of("argocd", "traefik", "kube-system");

    /** The upstream images that are based on Ubuntu or Alpine. The other components' images have no tools. */
    private static final Pattern IMAGES_WITH_GETENT =
            Pattern.compile("(.*/)?(argocd|traefik|local-path-provisioner)[:@].*");

    /**
     * The name is relative, so it works with any cluster domain, and CoreDNS answers it without an upstream server. The
     * options make glibc give up after 6 s. musl gives up after 5 s.
     */
    private static final List<String> LOOKUP =
            List.of("env", "RES_OPTIONS=timeout:1 attempts:3", "getent", "ahostsv4", "kubernetes.default");

    /**
     * This name does not exist (RFC 6761). Pods try their search domains first, so it resolves if one of those has a
     * wildcard record, and then so does github.com.
     */
    private static final String MISSING_NAME = "hearth.invalid";

    /** The lookup of that name reaches the upstream DNS server, which may be down. */
    private static final Duration HIJACK_TIMEOUT = Duration.ofSeconds(3);

    /** getent prints the IP address, the socket type and the name that the resolver found. */
    private static final Pattern HIJACKED = Pattern.compile("(\\S+)\\s+STREAM\\s+(\\S+)");

    private static final int KEY_NOT_FOUND = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(9);

    private final ClusterSnapshot cluster;
    private final List<PodState> clients;

    /**
     * The result on one node.
     *
     * @param result empty if no pod could run the lookup
     * @param obstacle the raw error that prevented the lookup, unless the pods merely lack the command
     */
    private record Lookup(PodState pod, Optional<CommandResult> result, String obstacle) {}

    private record Hijack(PodState pod, String address, String name) {}

    private PodDnsProbe(ClusterSnapshot cluster, List<PodState> clients) {
        this.cluster = cluster;
        this.clients = clients;
    }

    /** Finds the pods that can run the lookup. */
    public static PodDnsProbe prepare(ClusterSnapshot cluster) throws ProblemException, InterruptedException {
        List<PodState> clients = new ArrayList<>();
        for (String namespace : NAMESPACES) {
            cluster.listActivePods(namespace, "").stream()
                    .filter(PodDnsProbe::isSuitable)
                    .forEach(clients::add);
        }
        return new PodDnsProbe(cluster, clients);
    }

    private static boolean isSuitable(PodState pod) {
        return pod.object().text("spec", "hostNetwork").filter("true"::equals).isEmpty()
                && pod.object().text("spec", "dnsPolicy").orElse("ClusterFirst").equals("ClusterFirst")
                && pod.firstContainer()
                        .flatMap(container -> container.text("image"))
                        .filter(IMAGES_WITH_GETENT.asMatchPredicate())
                        .isPresent();
    }

    /** Returns whether no suitable pod is ready yet, but one was just created. */
    boolean isWaitingForPod() {
        return clients.stream().noneMatch(PodState::isReady)
                && clients.stream().anyMatch(pod -> WorkloadHealth.isNew(pod.object(), cluster.now()));
    }

    /** Returns a node on which a pod can run the lookup. */
    public Optional<String> findClientNode() {
        return clients.stream().filter(PodState::isReady).map(PodState::node).findFirst();
    }

    /** Runs one lookup on a node and returns whether it succeeded. */
    public boolean resolvesOn(String node) throws InterruptedException {
        List<PodState> pods = clients.stream()
                .filter(pod -> pod.isReady() && pod.node().equals(node))
                .toList();
        return !pods.isEmpty()
                && lookUp(pods).result().filter(CommandResult::isSuccess).isPresent();
    }

    NodeCoverage run(boolean checkHijack) throws InterruptedException {
        Map<String, List<PodState>> byNode = clients.stream()
                .filter(pod -> pod.isReady() && cluster.isAvailable(pod.node()))
                .collect(Collectors.groupingBy(PodState::node, TreeMap::new, Collectors.toList()));
        NodeCoverage coverage = new NodeCoverage();
        List<PodState> failed = new ArrayList<>();
        List<PodState> working = new ArrayList<>();
        for (Lookup lookup : Parallel.map(List.copyOf(byNode.values()), this::lookUp)) {
            if (lookup.result().isEmpty()) {
                coverage.skip(lookup.pod().node(), lookup.obstacle());
            } else if (lookup.result().get().isSuccess()) {
                coverage.pass(lookup.pod().node());
                working.add(lookup.pod());
            } else {
                failed.add(lookup.pod());
            }
        }
        if (!failed.isEmpty()) {
            List<String> nodes = failed.stream().map(PodState::node).toList();
            ObjectRef pod = failed.getFirst().ref();
            coverage.fail(
                    nodes,
                    Problem.warning(ProblemCode.POD_DNS_FAILED)
                            .withArg("nodes", nodes)
                            .withDetail("kubectl exec -n %s %s -- getent ahostsv4 kubernetes.default: exit code %d"
                                    .formatted(pod.namespace(), pod.name(), KEY_NOT_FOUND)));
        }
        List<Hijack> hijacks = Parallel.map(checkHijack ? working : List.<PodState>of(), this::findHijack).stream()
                .flatMap(Optional::stream)
                .toList();
        if (!hijacks.isEmpty()) {
            List<String> nodes =
                    hijacks.stream().map(hijack -> hijack.pod().node()).toList();
            Hijack first = hijacks.getFirst();
            coverage.fail(
                    nodes,
                    Problem.warning(ProblemCode.POD_DNS_FAILED)
                            .withArg("nodes", nodes)
                            .withArg("code", "hijacked")
                            .withArg("address", first.address())
                            .withArg("name", first.name())
                            .withDetail("kubectl exec -n %s %s -- getent ahostsv4 %s"
                                    .formatted(
                                            first.pod().ref().namespace(),
                                            first.pod().ref().name(),
                                            MISSING_NAME)));
        }
        return coverage;
    }

    /** A resolver that answers the missing name itself, without a search domain, does not affect existing names. */
    private Optional<Hijack> findHijack(PodState pod) throws InterruptedException {
        try {
            CommandResult result = cluster.api()
                    .probes()
                    .exec(pod.ref(), containerOf(pod), List.of("getent", "ahostsv4", MISSING_NAME), HIJACK_TIMEOUT);
            return HIJACKED.matcher(result.stdout())
                    .results()
                    .findFirst()
                    .filter(answer -> result.isSuccess() && !answer.group(2).equals(MISSING_NAME))
                    .map(answer -> new Hijack(pod, answer.group(1), answer.group(2)));
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    private static String containerOf(PodState pod) {
        return pod.firstContainer().flatMap(found -> found.text("name")).orElse("");
    }

    /** Tries one node's pods until one can run the command. */
    private Lookup lookUp(List<PodState> pods) throws InterruptedException {
        String obstacle = "";
        for (PodState pod : pods) {

            try {
                CommandResult result = cluster.api().probes().exec(pod.ref(), containerOf(pod), LOOKUP, TIMEOUT);
                if (result.isSuccess() || result.exitCode() == KEY_NOT_FOUND) {
                    return new Lookup(pod, Optional.of(result), "");
                }
            } catch (ProblemException e) {
                if (e.problem().code() != ProblemCode.API_REJECTED) {
                    // The node's other pods would time out too.
                    return new Lookup(pod, Optional.empty(), ProbeFindings.reasonOf(e));
                }
                if (!e.problem().detail().contains("executable file not found")) {
                    obstacle = ProbeFindings.reasonOf(e);
                }
            }
        }
        return new Lookup(pods.getFirst(), Optional.empty(), obstacle);
    }
}
