// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.application.AddNode;
import dev.hearth.application.BuildCluster;
import dev.hearth.application.CheckHealth;
import dev.hearth.application.ExportScript;
import dev.hearth.application.ImportCluster;
import dev.hearth.application.IncreaseReplicas;
import dev.hearth.application.UseCases;
import dev.hearth.application.WatchNodes;
import dev.hearth.application.run.ActiveRun;
import dev.hearth.application.run.LogLine;
import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.application.run.RunPreparedPlan;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterImportResult;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.DownloadEstimate;
import dev.hearth.port.NodeWatch;
import dev.hearth.port.Preflight;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Use cases that answer immediately from the fields of {@link FakeAdapters}. They are scripted instead of simulated
 * because a view-model test runs on one thread and needs an exact result or order of events.
 */
final class ScriptedUseCases extends UseCases {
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

    private final FakeAdapters adapters;

    ScriptedUseCases(FakeAdapters adapters) {
        super(adapters);
        this.adapters = adapters;
    }

    @Override
    public BuildCluster buildCluster() {
        return new BuildCluster(ports) {
            @Override
            public PreparedPlan plan(ClusterSpec spec) throws ProblemException {
                adapters.prepareCount++;
                if (adapters.planProblem.isPresent()) {
                    throw adapters.planProblem.get().asException();
                }
                return new PreparedPlan(spec, FakeAdapters.releases(), FakeSteps.plan(spec));
            }

            @Override
            public DownloadEstimate estimateDownloads(ClusterSpec spec, Releases releases, List<ReleaseFile> files) {
                return downloadEstimate(files);
            }
        };
    }

    @Override
    public RunPreparedPlan runPlan() {
        return new ScriptedRunPlan(adapters) {
            // Delivers all events before returning.
            @Override
            public ActiveRun start(
                    PreparedPlan preparedPlan,
                    RunEvent.Mode mode,
                    Consumer<JournalEntry> listener,
                    Consumer<LogLine> log) {
                List<RunEvent> events = adapters.accessProblem
                        .map(problem -> FakeSteps.accessDeniedEvents(preparedPlan.plan(), problem))
                        .orElseGet(() -> FakeSteps.successfulRunEvents(preparedPlan.plan(), mode));
                for (int i = 0; i < events.size(); i++) {
                    listener.accept(new JournalEntry(i + 1, UiSamples.NOW.plus(Duration.ofSeconds(i)), events.get(i)));
                }
                return finishedRun(cancel -> {});
            }
        };
    }

    @Override
    public WatchNodes watchNodes() {
        return new WatchNodes(ports) {
            @Override
            public NodeWatch start(ClusterSpec spec, Consumer<NodeWatch.Snapshot> listener) {
                listener.accept(new NodeWatch.Snapshot(
                        spec.nodes().stream()
                                .map(node -> new KubernetesNode(
                                        node.name(),
                                        Map.of("Ready", "True", "EtcdIsVoter", "True"),
                                        List.of(node.address().toString()),
                                        "v1.36.3+k3s1",
                                        Map.of("node-role.kubernetes.io/control-plane", "true")))
                                .toList(),
                        Optional.empty()));
                adapters.openWatches++;
                return () -> adapters.openWatches--;
            }
        };
    }

    @Override
    public CheckHealth checkHealth() {
        return new CheckHealth(ports, adapters.clusters()) {
            @Override
            public ClusterHealth check(ClusterSpec spec) {
                int servers = spec.servers().size();
                return new ClusterHealth(true, new Quorum(servers), servers, Set.of(), true, Map.of());
            }
        };
    }

    @Override
    public IncreaseReplicas increaseReplicas() {
        return new IncreaseReplicas(ports, adapters.clusters()) {
            @Override
            public List<ReplicaIncrease> suggest(ClusterSpec spec) {
                return adapters.replicaIncreases;
            }
        };
    }

    @Override
    public ImportCluster importCluster() {
        return new ImportCluster(ports, adapters.hosts(), adapters.apis(), adapters.network(), adapters.kubeconfigs()) {
            @Override
            public ClusterImportResult discover(ClusterDraft seed) throws ProblemException {
                adapters.adoptionCount++;
                return adapters.adoption.orElseThrow(() -> Problem.blocking(
                                ProblemCode.ADOPT_NO_SERVER, Map.of("host", "192.168.1.11", "found", "k3s absent"))
                        .asException());
            }

            @Override
            public List<ClusterDraft.Node> findServers(Path kubeconfig) throws ProblemException {
                return adapters.servers.orElseThrow(() -> Problem.blocking(
                                ProblemCode.ADOPT_KUBECONFIG,
                                Map.of("file", kubeconfig.toString(), "found", "server https://127.0.0.1:6443"))
                        .asException());
            }
        };
    }

    @Override
    public AddNode addNode() {
        return new AddNode(ports, adapters.preflight()) {
            @Override
            public List<Preflight.Finding> checkJoin(ClusterSpec spec, NodeSpec node) {
                return List.of();
            }

            @Override
            public PreparedPlan plan(ClusterSpec spec) throws ProblemException, InterruptedException {
                return buildCluster().plan(spec).withOperation(OperationType.ADD_NODE);
            }
        };
    }

    @Override
    public ExportScript exportScript() {
        return new ExportScript(ports) {
            @Override
            public String render(ClusterSpec spec) {
                return SCRIPT;
            }
        };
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
