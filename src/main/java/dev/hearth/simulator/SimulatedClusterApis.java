// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sCertificateExpiry;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.simulator.data.SimulatedCertificate;
import dev.hearth.simulator.model.SimulatedWorld;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/** Opens clients for the simulated cluster's API. */
record SimulatedClusterApis(SimulatedWorld world) implements KubernetesApiFactory {
    private static final String SERVER = "https://127.0.0.1:6443";

    @Override
    public KubernetesApi open(String address, Secret kubeconfig) throws ProblemException {
        return new SimulatedClusterApi(
                world, address, matchesCluster(kubeconfig), K3sCertificateExpiry.expiry(kubeconfig));
    }

    @Override
    public String serverUrl(Secret kubeconfig) throws ProblemException {
        matchesCluster(kubeconfig);
        return kubeconfig
                .revealText()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("server:"))
                .findFirst()
                .orElseThrow()
                .substring("server:".length())
                .strip();
    }

    @Override
    public SequencedMap<String, Secret> splitByContext(Secret kubeconfig) {
        return new LinkedHashMap<>(Map.of("default", kubeconfig));
    }

    @Override
    public Secret rewriteKubeconfig(Secret kubeconfig, String address, String name) throws ProblemException {
        matchesCluster(kubeconfig);
        return Secret.of(kubeconfig
                .revealText()
                .replaceAll("server: https://\\S+", "server: https://" + address + ":6443")
                .replaceAll("(name|cluster|user|current-context): \\S+", "$1: " + name));
    }

    /** Returns whether the kubeconfig belongs to this cluster. */
    private boolean matchesCluster(Secret kubeconfig) throws ProblemException {
        String text = kubeconfig.revealText();
        if (!text.contains("kind: Config") || !text.contains("server: ")) {
            throw Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("file", "kubeconfig"))
                    .withDetail("not a kubeconfig")
                    .asException();
        }
        String expected = world.withLock(now -> world.cluster().kubeconfig("", SimulatedCertificate.NONE));
        return expected.contains(SERVER)
                && text.lines()
                        .filter(line -> line.contains("certificate-authority-data:"))
                        .allMatch(line -> expected.contains(line.strip()));
    }
}
