// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.DownloadEstimate;
import dev.hearth.ui.ClusterOperations;
import dev.hearth.ui.OperationType;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Implements the cluster operations that pages use, based on a fake workbench. */
final class FakeClusterOperations {
    private static final String SCRIPT = """
            #!/usr/bin/env bash
            #
            # home: a k3s cluster, as Hearth builds it.
            set -euo pipefail

            first=node1
            k3s_config=/etc/rancher/k3s/config.yaml

            main() {
              section 'node1: k3s'
              upload node1 "$work/k3s" /usr/local/bin/k3s 0755
              write node1 "$k3s_config" 0600 <<'END'
            cluster-init: true
            tls-san:
            - 192.168.1.200
            - k8s.home.arpa
            disable:
            - servicelb
            END
              run node1 'INSTALL_K3S_SKIP_DOWNLOAD=true sh /usr/local/lib/hearth/install.sh server'

              section 'node2: joins as a server'
              upload node2 "$work/k3s" /usr/local/bin/k3s 0755
              run node2 'INSTALL_K3S_SKIP_DOWNLOAD=true sh /usr/local/lib/hearth/install.sh server'
            }

            main "$@"
            """;

    private FakeClusterOperations() {}

    static ClusterOperations of(FakeWorkbench workbench) {
        return (ClusterOperations) Proxy.newProxyInstance(
                ClusterOperations.class.getClassLoader(),
                new Class<?>[] {ClusterOperations.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "health" -> {
                        int servers = ((ClusterSpec) arguments[0]).servers().size();
                        yield new ClusterHealth(true, new Quorum(servers), servers, Set.of(), true, Map.of());
                    }
                    case "suggestReplicaIncreases" -> workbench.replicaIncreases;
                    case "adopt" -> {
                        workbench.adoptionCount++;
                        yield workbench.adoption.orElseThrow(() -> Problem.blocking(
                                        ProblemCode.ADOPT_NO_SERVER,
                                        Map.of("host", "192.168.1.11", "found", "k3s absent"))
                                .asException());
                    }
                    case "servers" ->
                        workbench.servers.orElseThrow(() -> Problem.blocking(
                                        ProblemCode.ADOPT_KUBECONFIG,
                                        Map.of(
                                                "file",
                                                arguments[0].toString(),
                                                "found",
                                                "server https://127.0.0.1:6443"))
                                .asException());
                    case "checkJoin" -> List.of();
                    case "addNode" ->
                        workbench.prepare((ClusterSpec) arguments[0]).withOperation(OperationType.GROWTH);
                    case "exportScript" -> SCRIPT;
                    case "estimateDownloads" ->
                        downloadEstimate(((List<?>) arguments[2])
                                .stream().map(ReleaseFile.class::cast).toList());
                    default -> throw new UnsupportedOperationException("no page does this");
                });
    }

    /** Returns an estimate in which nothing is cached and one server does not report its file size. */
    private static DownloadEstimate downloadEstimate(List<ReleaseFile> files) {
        return new DownloadEstimate(
                files.stream()
                        .map(file -> new DownloadEstimate.FileDownload(
                                file,
                                file.checksums() == null
                                        ? new ArtifactRepository.DownloadInfo(
                                                Optional.empty(),
                                                Optional.empty(),
                                                ArtifactRepository.ChecksumSource.FIRST_SEEN,
                                                false)
                                        : new ArtifactRepository.DownloadInfo(
                                                Optional.of("5f".repeat(32)),
                                                Optional.of(71_000_000L),
                                                ArtifactRepository.ChecksumSource.PUBLISHED,
                                                false)))
                        .toList(),
                new TreeMap<>(Map.of(
                        "ghcr.io",
                        List.of(new DownloadEstimate.ImagePull(
                                "ghcr.io/kube-vip/kube-vip:v1.0.1", 3, Optional.of(18_000_000L))))),
                false,
                Optional.empty(),
                Optional.of(Duration.ofMillis(2)));
    }
}
