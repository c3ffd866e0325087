// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.kit;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.release.Download;
import dev.hearth.port.Artifacts;
import dev.hearth.port.Supplies;
import dev.hearth.ui.Errand;
import dev.hearth.ui.Operations;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What pages ask of a cluster that stands, answered by a fake workbench. */
final class FakeOperations {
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

    private FakeOperations() {}

    static Operations of(FakeWorkbench bench) {
        return (Operations) Proxy.newProxyInstance(
                Operations.class.getClassLoader(),
                new Class<?>[] {Operations.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "health" -> {
                        int servers = ((ClusterSpec) arguments[0]).servers().size();
                        yield new Health(true, new Quorum(servers), servers, Set.of(), true, Map.of());
                    }
                    case "copies" -> bench.copies;
                    case "adopt" -> {
                        bench.adoptions++;
                        yield bench.adoption.orElseThrow(() -> Problem.blocking(
                                        ProblemCode.ADOPT_NO_SERVER,
                                        Map.of("host", "192.168.1.11", "found", "k3s absent"))
                                .asException());
                    }
                    case "servers" ->
                        bench.servers.orElseThrow(() -> Problem.blocking(
                                        ProblemCode.ADOPT_KUBECONFIG,
                                        Map.of(
                                                "file",
                                                arguments[0].toString(),
                                                "found",
                                                "server https://127.0.0.1:6443"))
                                .asException());
                    case "newcomer" -> List.of();
                    case "grow" -> bench.prepare((ClusterSpec) arguments[0]).as(Errand.GROWTH);
                    case "script" -> SCRIPT;
                    case "supplies" ->
                        supplies(((List<?>) arguments[2])
                                .stream().map(Download.class::cast).toList());
                    default -> throw new UnsupportedOperationException("no page does this");
                });
    }

    /** Nothing is here yet, and one server does not say how large its file is. */
    private static Supplies supplies(List<Download> files) {
        return new Supplies(
                files.stream()
                        .map(file -> new Supplies.File(
                                file,
                                file.checksums() == null
                                        ? new Artifacts.Expected(
                                                Optional.empty(),
                                                Optional.empty(),
                                                Artifacts.Provenance.FIRST_SEEN,
                                                false)
                                        : new Artifacts.Expected(
                                                Optional.of("5f".repeat(32)),
                                                Optional.of(71_000_000L),
                                                Artifacts.Provenance.PUBLISHED,
                                                false)))
                        .toList(),
                new TreeMap<>(Map.of(
                        "ghcr.io",
                        List.of(new Supplies.Pull("ghcr.io/kube-vip/kube-vip:v1.0.1", 3, Optional.of(18_000_000L))))),
                false,
                Optional.empty(),
                Optional.of(Duration.ofMillis(2)));
    }
}
