// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.Download;
import dev.hearth.domain.release.K3sVersion;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.NodeShell;
import dev.hearth.port.Artifacts;
import dev.hearth.port.KnownSums;
import dev.hearth.port.ShellWords;
import dev.hearth.recipe.script.Script;
import dev.hearth.recipe.script.Scripted;
import dev.hearth.recipe.shared.Downloads;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.Standing;
import dev.hearth.recipe.shared.StepIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Puts the k3s program on a node, so that the node itself needs no way to the internet for it. A node that has a
 * cluster's data keeps the version that it has: another one would start at the next restart, whenever that is, and
 * {@code recipe.upgrade} brings it in order. A node without data gets none of another minor than the cluster's: a
 * kubelet must not be newer than the API servers, nor servers more than a minor apart.
 */
final class UploadK3sStep implements Step, Scripted {
    private final ClusterSpec spec;
    private final NodeSpec node;
    private final Releases.K3s planned;
    private final Ports ports;

    UploadK3sStep(ClusterSpec spec, NodeSpec node, Releases.K3s planned, Ports ports) {
        this.spec = spec;
        this.node = node;
        this.planned = planned;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        List<Edge> edges = new ArrayList<>(List.of(
                Edge.hard(StepIds.DOWNLOAD_K3S, "file"),
                Edge.hard(StepIds.facts(node), "facts"),
                Edge.hard(StepIds.STANDING, "standing")));
        NodeSpec first = spec.firstServer();
        // where the cluster begins: all others wait for that server
        if (!node.equals(first) && !first.adopted()) {
            edges.add(Edge.settled(StepIds.uploadK3s(first), "first"));
        }
        return NodeStepInfo.beside(
                StepIds.uploadK3s(node),
                "k3s",
                node,
                Patience.upTo(Duration.ofMinutes(20), Duration.ofSeconds(5), "sha256sum " + K3sPaths.BINARY),
                edges.toArray(Edge[]::new));
    }

    @Override
    public List<Change> foreseen() {
        return List.of(new Change(Change.Verb.UPLOAD, K3sPaths.BINARY, node.name()));
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        NodeFacts facts = context.require(Keys.facts(node.name()));
        // the version was settled before the upload
        boolean chooses = !facts.k3s().data() && !context.acted();
        Releases.K3s k3s = chooses ? new JoiningK3s(spec, planned, ports).in(context) : planned;
        Optional<String> cluster = chooses ? otherMinor(k3s, context) : Optional.empty();
        if (cluster.isPresent()) {
            return new Probe.Impossible(Problem.blocking(
                    ProblemCode.ADD_VERSION_SKEW,
                    Map.of("node", node.name(), "found", cluster.get(), "required", k3s.version())));
        }
        Optional<String> sum = sum(
                facts,
                context.acted()
                        ? ports.shell(node).stamp(K3sPaths.BINARY)
                        : facts.survey().one("old.k3s-file"));
        Arch arch = facts.arch().orElseThrow();
        Optional<String> there = context.find(Keys.binary(arch)).map(Artifacts.Fetched::sha256);
        if (sum.isPresent() && sum.equals(there)) {
            return right(sum.get());
        }
        Optional<String> other = facts.k3s().data()
                ? ports.shell(node).k3sVersion().filter(found -> !found.equals(k3s.version()))
                : Optional.empty();
        if (other.isPresent()) {
            return Probe.satisfied("k3s " + other.get() + ", planned " + k3s.version());
        }
        if (sum.isPresent()
                && there.isEmpty()
                && sum.equals(published(k3s.binary().get(arch)))) {
            return right(sum.get());
        }
        return Probe.needed(
                K3sPaths.BINARY + (sum.isPresent() ? " sha256 " + sum.get().substring(0, 12) : " absent"),
                new Change(Change.Verb.UPLOAD, K3sPaths.BINARY, node.name()));
    }

    /** The version of the cluster that it would join, if that is of another minor. */
    private Optional<String> otherMinor(Releases.K3s k3s, StepContext context)
            throws ProblemException, InterruptedException {
        Standing standing = context.require(Keys.STANDING);
        return standing.begun()
                ? ports.shell(standing.lead()).k3sVersion().filter(found -> !K3sVersion.sameMinor(found, k3s.version()))
                : Optional.empty();
    }

    private static Probe right(String sum) {
        return Probe.satisfied(K3sPaths.BINARY + " sha256 " + sum.substring(0, 12));
    }

    /** The release publishes the sum of the right one: on another computer nothing has to be downloaded for a look. */
    private Optional<String> published(@Nullable Download download) throws ProblemException, InterruptedException {
        return download == null
                ? Optional.empty()
                : ports.artifacts().expected(download).sha256();
    }

    /**
     * Reading 175 MB takes a small node seconds. A file that is the same to its file system, down to the nanosecond in
     * which its inode was last changed, has the sum that it had.
     *
     * @param stamp of the file as it is now
     */
    private Optional<String> sum(NodeFacts facts, Optional<String> stamp)
            throws ProblemException, InterruptedException {
        Optional<String> question = stamp.map(now -> question(facts, now));
        Optional<String> known = question.flatMap(ports.artifacts()::made);
        if (known.isPresent()) {
            return known;
        }
        Optional<String> sum = ports.shell(node).sum(K3sPaths.BINARY);
        if (question.isPresent() && sum.isPresent()) {
            ports.artifacts().keep(question.get(), sum::get);
        }
        return sum;
    }

    private static String question(NodeFacts facts, String stamp) {
        return KnownSums.sum(List.of("sha256", facts.survey().one("id.machine").orElse(""), K3sPaths.BINARY, stamp));
    }

    @Override
    public void script(Script script) {
        script.line("machine_arch=$(arch " + ShellWords.readable(node.name()) + ")");
        script.line(ShellWords.readable("upload", node.name()) + " \"" + DownloadK3sStep.FILE + "$machine_arch\" "
                + ShellWords.readable(K3sPaths.BINARY, "0755"));
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        NodeFacts facts = context.require(Keys.facts(node.name()));
        Artifacts.Fetched binary = context.require(Keys.binary(facts.arch().orElseThrow()));
        NodeShell shell = ports.shell(node);
        shell.host().upload(binary.file(), K3sPaths.BINARY, "0755", binary.sha256(), Downloads.progress(context));
        // the upload has just read the sum from the node's disk
        shell.stamp(K3sPaths.BINARY).ifPresent(stamp -> ports.artifacts().keep(question(facts, stamp), binary::sha256));
    }
}
