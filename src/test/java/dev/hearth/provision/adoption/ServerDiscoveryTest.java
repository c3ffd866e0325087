// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.adoption;

import static dev.hearth.provision.context.FakePorts.port;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.LocalNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerDiscoveryTest {
    private final List<KubernetesNode> nodes = new ArrayList<>();
    private final List<String> opened = new ArrayList<>();
    private Optional<ProblemException> failure = Optional.empty();

    private void addNode(String name, String address, String role, boolean ready) {
        nodes.add(new KubernetesNode(
                name,
                Map.of("Ready", ready ? "True" : "Unknown"),
                List.of(address),
                "v1.36.3+k3s1",
                Map.of("node-role.kubernetes.io/" + role, "true")));
    }

    private List<String> findServers(String server) throws ProblemException, InterruptedException {
        KubernetesApiFactory apis = port(KubernetesApiFactory.class, (name, arguments) -> {
            if (name.equals("serverUrl")) {
                if (failure.isPresent()) {
                    throw failure.get();
                }
                return server;
            }
            opened.add((String) arguments[0]);
            return port(KubernetesApi.class, (call, callArguments) -> nodes);
        });
        LocalNetwork network = port(
                LocalNetwork.class,
                (name, arguments) -> arguments[0].equals("k3s.home.arpa")
                        ? Optional.of(Ipv4.of("192.168.5.200"))
                        : Optional.empty());
        return new ServerDiscovery(apis, network)
                .findServers("home.yaml", Secret.of("kubeconfig")).stream()
                        .map(ClusterDraft.Node::host)
                        .toList();
    }

    private Problem expectProblem(String server) {
        return assertThrows(ProblemException.class, () -> findServers(server)).problem();
    }

    @Test
    void listsReadyServersFirst() throws Exception {
        addNode("node1", "192.168.5.11", "control-plane", false);
        addNode("worker", "192.168.5.20", "worker", true);
        addNode("node3", "192.168.5.13", "control-plane", true);
        addNode("node2", "192.168.5.12", "control-plane", true);
        assertEquals(
                List.of("192.168.5.12", "192.168.5.13", "192.168.5.11"), findServers("https://192.168.5.200:6443"));
    }

    @ParameterizedTest
    @CsvSource({"https://192.168.5.11:6443, 192.168.5.11", "https://k3s.home.arpa:6443, 192.168.5.200"})
    void connectsToServerFromKubeconfig(String server, String address) throws Exception {
        addNode("node1", "192.168.5.11", "control-plane", true);
        findServers(server);
        assertEquals(List.of(address), opened);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://127.0.0.1:6443",
                "https://127.9.9.9:6443",
                "https://192.168.5.11",
                "https://192.168.5.11:443",
                "https://unknown.home.arpa:6443",
                "192.168.5.11:6443",
                "",
                "https://a b:6443"
            })
    void rejectsUnusableServerUrl(String server) {
        Problem problem = expectProblem(server);
        assertEquals(ProblemCode.ADOPT_KUBECONFIG, problem.code());
        assertEquals(Map.of("file", "home.yaml", "found", "server " + server), problem.args());
        assertEquals(List.of(), opened);
    }

    @Test
    void reportsUnreadableKubeconfigWithFileName() {
        failure = Optional.of(Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("file", "kubeconfig"))
                .withDetail("exec in users")
                .asException());
        assertEquals(
                Map.of("file", "home.yaml", "found", "exec in users"),
                expectProblem("").args());
    }

    @Test
    void rejectsClusterWithoutServers() {
        addNode("worker", "192.168.5.20", "worker", true);
        assertEquals(
                ProblemCode.ADOPT_KUBECONFIG,
                expectProblem("https://192.168.5.200:6443").code());
    }
}
