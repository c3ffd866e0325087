// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision;

import static dev.hearth.provision.context.FakePorts.port;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.provision.context.FakeCluster;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.step.StepIds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PullImagesStepTest {
    private static final String SPEAKER = """
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: speaker}
            spec: {template: {spec: {containers: [{name: a, image: "quay.io/metallb/speaker:1"}, {name: b, image: "quay.io/frr:2"}]}}}
            """;

    @TempDir
    Path folder;

    private final FakeCluster cluster = new FakeCluster();
    private final Set<String> onNode = new TreeSet<>();
    private final List<String> commands = new ArrayList<>();
    private String failingImage = "";
    private PullImagesStep step;

    @BeforeEach
    void setUp() throws Exception {
        Path file = Files.writeString(folder.resolve("metallb.yaml"), SPEAKER);
        ReleaseFile download = new ReleaseFile("metallb", "https://example.com/metallb.yaml", null, null);
        RemoteHost host = port(RemoteHost.class, (name, arguments) -> respond((RemoteCommand) arguments[0]));
        ArtifactRepository artifacts = port(
                ArtifactRepository.class,
                (name, arguments) -> Optional.of(
                        new ArtifactRepository.CachedFile(file, "ab", 1, ArtifactRepository.ChecksumSource.PINNED)));
        ClusterSpec spec = FakeCluster.spec(ClusterDraft.Recovery.empty());
        StepPorts ports = new StepPorts(
                port(RemoteHosts.class, (name, arguments) -> host),
                cluster.ports().apis(),
                artifacts,
                cluster.ports().network(),
                cluster.ports().kubeconfigs(),
                folder);
        step = new PullImagesStep(
                spec,
                spec.firstServer(),
                StepIds.READY,
                List.of(new PullImagesStep.ImageSource(download, "metallb-system")),
                ports);
    }

    private CommandResult respond(RemoteCommand command) {
        commands.add(command.name());
        String image = command.arguments().getLast();
        if (command.name().equals("pull-image")) {
            if (image.equals(failingImage)) {
                return new CommandResult(1, "", "429 Too Many Requests");
            }
            onNode.add(image);
        }
        return new CommandResult(0, String.join("\n", onNode), "");
    }

    @Test
    void pullsRequiredImagesOnce() throws Exception {
        onNode.add("quay.io/frr:2");
        ProbeResult.Needed needed = assertInstanceOf(ProbeResult.Needed.class, step.probe(cluster));
        assertEquals(
                List.of(new PlannedChange(PlannedChange.Verb.DOWNLOAD, "quay.io/metallb/speaker:1", "node1")),
                needed.changes());
        step.apply(cluster);
        assertEquals(Set.of("quay.io/frr:2", "quay.io/metallb/speaker:1"), onNode);
        assertEquals(
                "2 images",
                assertInstanceOf(ProbeResult.Satisfied.class, step.probe(cluster))
                        .evidence());
    }

    @Test
    void skipsInstalledComponent() throws Exception {
        ObjectRef speaker = new ObjectRef("apps/v1", "DaemonSet", "metallb-system", "speaker");
        cluster.objects.put(
                speaker, new LiveObject(speaker, YamlDocuments.parse(SPEAKER).getFirst()));
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(cluster));
        assertEquals(List.of(), commands, "its owner may have another version by now");
    }

    @Test
    void logsFailedPullWithoutFailing() throws Exception {
        failingImage = "quay.io/frr:2";
        step.apply(cluster);
        assertEquals(Set.of("quay.io/metallb/speaker:1"), onNode);
        assertTrue(
                cluster.log.stream()
                        .anyMatch(line -> line.startsWith("not pulled: quay.io/frr:2") && line.contains("429")),
                cluster.log::toString);
    }
}
