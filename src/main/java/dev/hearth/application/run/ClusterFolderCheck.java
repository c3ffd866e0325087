// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.node.NodeFacts;
import dev.hearth.provision.common.context.StepPorts;
import dev.hearth.support.Parallel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a plan means the cluster that the folder of its name belongs to. The CA in the folder's kubeconfig
 * identifies that cluster. An uninstall deletes the kubeconfig, which frees the folder.
 *
 * @param formerServers the IP addresses of that cluster's servers; empty if they are unknown
 */
record ClusterFolderCheck(ClusterSpec spec, StepPorts ports, Path folder, List<String> formerServers) {

    /** @param failure why the server could not be asked */
    record Answer(NodeSpec server, Optional<String> ca, boolean hasData, Optional<Problem> failure) {}

    /** What the servers of the plan report about their cluster. */
    record Servers(List<Answer> answers) {
        /** Returns whether every server confirms that it has no cluster. */
        boolean areEmpty() {
            return answers.stream()
                    .allMatch(
                            answer -> answer.ca().isEmpty() && answer.failure().isEmpty());
        }

        /** Returns the servers that may have to start: those with data or no answer, or all if none reports data. */
        List<NodeSpec> possibleMembers() {
            boolean unknown = answers.stream().noneMatch(Answer::hasData);
            return answers.stream()
                    .filter(answer ->
                            unknown || answer.hasData() || answer.failure().isPresent())
                    .map(Answer::server)
                    .toList();
        }
    }

    /**
     * Returns CLUSTER_FOLDER_TAKEN if the plan's servers are other, empty machines.
     *
     * @param recovers whether the plan restores a recovery kit or a snapshot, which replaces a cluster that is gone
     * @throws ProblemException CLUSTER_MISMATCH, or the reason why no server could be asked
     */
    Optional<Problem> findProblem(boolean recovers) throws ProblemException, InterruptedException {
        Optional<String> ca = ports.kubeconfigs().caFingerprint(ports.kubeconfig());
        if (ca.isEmpty() || includesAllFormerServers()) {
            return Optional.empty();
        }
        List<Answer> answers = askServers().answers();
        if (answers.stream().anyMatch(answer -> answer.ca().equals(ca))) {
            return Optional.empty();
        }
        for (Answer answer : answers) {
            if (answer.ca().isPresent()) {
                throw Problem.blocking(ProblemCode.CLUSTER_MISMATCH)
                        .withArg("node", answer.server().name())
                        .withArg("host", answer.server().address())
                        .withArg("path", ports.kubeconfig())
                        .asException();
            }
        }
        if (answers.stream().allMatch(answer -> answer.failure().isPresent())) {
            throw answers.getFirst().failure().orElseThrow().asException();
        }
        return recovers && !isFormerClusterRunning()
                ? Optional.empty()
                : Optional.of(Problem.blocking(ProblemCode.CLUSTER_FOLDER_TAKEN)
                        .withArg("name", spec.name())
                        .withArg("path", folder)
                        .withArg("servers", formerServers.isEmpty() ? List.of("-") : formerServers));
    }

    /** The steps then inspect those machines, and create a new cluster only if the former one is gone. */
    private boolean includesAllFormerServers() {
        return !formerServers.isEmpty()
                && spec.nodes().stream()
                        .map(node -> node.address().toString())
                        .toList()
                        .containsAll(formerServers);
    }

    Servers askServers() throws InterruptedException {
        return new Servers(Parallel.map(spec.servers(), this::ask));
    }

    private Answer ask(NodeSpec server) throws InterruptedException {
        try {
            NodeFacts.ExistingK3s k3s = ports.shell(server)
                    .collectBriefFacts(spec.addresses().vip())
                    .k3s();
            return new Answer(server, k3s.caFingerprint(), k3s.hasServerData(), Optional.empty());
        } catch (ProblemException e) {
            return new Answer(server, Optional.empty(), false, Optional.of(e.problem()));
        }
    }

    private boolean isFormerClusterRunning() throws InterruptedException {
        return Parallel.findFirst(formerServers, this::findVersion).isPresent();
    }

    private Optional<String> findVersion(String server) throws InterruptedException {
        try {
            return Optional.of(ports.apis()
                    .open(server, ports.kubeconfigs().load(ports.kubeconfig()))
                    .version());
        } catch (ProblemException unreachable) {
            return Optional.empty();
        }
    }
}
