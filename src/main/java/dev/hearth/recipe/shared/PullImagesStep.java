// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Download;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.Images;
import dev.hearth.node.NodeCommands;
import dev.hearth.node.NodeShell;
import dev.hearth.port.Artifacts;
import dev.hearth.port.ClusterObjects;
import dev.hearth.port.Manifest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Has a node fetch the images that it will need, while the chain before them is still being built. Only those of which
 * there is a pod for each node, so that nothing is fetched in vain, and only of what does not run yet. Nothing waits
 * for this step, and an image that does not come is no failure here: the kubelet asks for it again, and the step that
 * needs its pod says what is wrong.
 */
public final class PullImagesStep implements Step {
    private final ClusterSpec spec;
    private final NodeSpec node;
    private final StepId ready;
    private final List<Source> sources;
    private final Ports ports;

    /**
     * A manifest of upstream, whose images count.
     *
     * @param namespace of objects that name none
     */
    public record Source(Download manifest, String namespace) {
        private List<Manifest> workloads(Artifacts artifacts) throws ProblemException, InterruptedException {
            return new Upstream(artifacts, manifest)
                    .manifests(namespace, files -> Images.workloads(files.getFirst(), namespace));
        }
    }

    /** @param ready the step after which the node runs containers */
    public PullImagesStep(ClusterSpec spec, NodeSpec node, StepId ready, List<Source> sources, Ports ports) {
        this.spec = spec;
        this.node = node;
        this.ready = ready;
        this.sources = List.copyOf(sources);
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.beside(
                StepIds.of(node, "pull-images"),
                "join",
                node,
                Patience.upTo(Duration.ofMinutes(30), Duration.ofSeconds(20), "k3s ctr images ls"),
                Edge.hard(ready, "containers"),
                Edge.hard(StepIds.api(spec), "api"),
                Edge.hard(PlatformIds.DOWNLOAD_MANIFESTS, "manifest"));
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        if (context.acted()) {
            return Probe.satisfied("asked for");
        }
        Set<String> wanted = wanted(context);
        Set<String> absent = new TreeSet<>(wanted);
        absent.removeAll(wanted.isEmpty() ? Set.of() : ports.shell(node).images());
        return absent.isEmpty()
                ? Probe.satisfied(wanted.isEmpty() ? "0 images absent" : wanted.size() + " images")
                : new Probe.Needed(
                        absent.size() + " images",
                        absent.stream()
                                .map(image -> new Change(Change.Verb.DOWNLOAD, image, node.name()))
                                .toList());
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        NodeShell shell = ports.shell(node);
        Set<String> wanted = wanted(context);
        int done = 0;
        for (String image : wanted) {
            context.progress((double) done++ / wanted.size(), image);
            try {
                shell.done(NodeCommands.pullImage(image));
                context.log("pulled " + image);
            } catch (ProblemException e) {
                context.log("not pulled: " + image + ", " + e.problem().code().id() + " "
                        + e.problem().detail());
            }
        }
    }

    private Set<String> wanted(StepContext context) throws ProblemException, InterruptedException {
        ClusterObjects objects = ports.apis()
                .open(spec.addresses().vip().toString(), context.require(Keys.KUBECONFIG))
                .objects();
        Set<String> wanted = new TreeSet<>();
        for (Source source : sources) {
            List<Manifest> workloads = source.workloads(ports.artifacts());
            if (!runs(workloads, objects)) {
                wanted.addAll(
                        Images.of(workloads.stream().map(Documents::content).toList())
                                .onEach(spec.nodes().size()));
            }
        }
        return wanted;
    }

    /** One of them is enough: they are applied together. */
    private static boolean runs(List<Manifest> workloads, ClusterObjects objects)
            throws ProblemException, InterruptedException {
        for (Manifest workload : workloads) {
            if (objects.get(workload.ref()).isPresent()) {
                return true;
            }
        }
        return false;
    }
}
