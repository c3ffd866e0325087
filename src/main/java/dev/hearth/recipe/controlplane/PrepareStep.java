// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeCommands;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.NodeShell;
import dev.hearth.node.RegistriesFile;
import dev.hearth.recipe.script.Script;
import dev.hearth.recipe.script.Scripted;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.StepIds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Raises the kernel's limits on watched files where they are too low for a node full of pods (Debian's 128 instances
 * run out: "too many open files" in kubelet and in pods). Only what is too low is written.
 */
final class PrepareStep implements Step, Scripted {
    private static final String MARK = "# Written by Hearth: limits for many pods\n";
    private static final Map<String, Long> LEAST =
            new TreeMap<>(Map.of("fs.inotify.max_user_instances", 512L, "fs.inotify.max_user_watches", 524_288L));

    private static final Secret NO_MIRRORS = RegistriesFile.render(Collections.emptySortedMap());

    private final NodeSpec node;
    private final boolean mirrored;
    private final Ports ports;

    /** @param mirrored whether the plan names mirrors */
    PrepareStep(NodeSpec node, boolean mirrored, Ports ports) {
        this.node = node;
        this.mirrored = mirrored;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.onNode(
                StepIds.prepare(node),
                "nodes",
                node,
                Patience.none("cat " + K3sPaths.SYSCTL),
                Edge.hard(StepIds.facts(node), "facts"));
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        NodeFacts facts = context.require(Keys.facts(node.name()));
        List<String> why = new ArrayList<>();
        List<Change> changes = new ArrayList<>();
        if (!limited(context)) {
            low(facts)
                    .keySet()
                    .forEach(key -> why.add(key + "=" + facts.sysctl(key).orElse(0L)));
            changes.add(new Change(Change.Verb.WRITE, K3sPaths.SYSCTL, node.name()));
        }
        if (mirroredBefore()) {
            why.add(K3sPaths.REGISTRIES + " has mirrors");
            changes.add(new Change(Change.Verb.WRITE, K3sPaths.REGISTRIES, node.name()));
        }
        return changes.isEmpty()
                ? Probe.satisfied(LEAST.keySet().stream()
                        .map(key -> key + "="
                                + facts.sysctl(key).map(String::valueOf).orElse("?"))
                        .collect(Collectors.joining(" ")))
                : new Probe.Needed(String.join(" ", why), changes);
    }

    /**
     * The facts are of before this step acted. A file that was written and not loaded proves nothing at any other time.
     */
    private boolean limited(StepContext context) throws ProblemException, InterruptedException {
        Map<String, Long> low = low(context.require(Keys.facts(node.name())));
        return low.isEmpty() || (context.acted() && written().containsAll(low.keySet()));
    }

    /** The limits that Hearth's file has. */
    private Set<String> written() throws ProblemException, InterruptedException {
        String text = ports.shell(node)
                .read(K3sPaths.SYSCTL)
                .filter(found -> found.startsWith(MARK))
                .orElse("");
        return LEAST.keySet().stream().filter(text::contains).collect(Collectors.toSet());
    }

    /** Whether mirrors of an older plan are there still. A file of somebody else's stays. */
    private boolean mirroredBefore() throws ProblemException, InterruptedException {
        return !mirrored
                && ports.shell(node)
                        .read(K3sPaths.REGISTRIES)
                        .filter(RegistriesFile::ours)
                        .filter(text -> !text.equals(NO_MIRRORS.revealText()))
                        .isPresent();
    }

    @Override
    public void script(Script script) {
        List<Object> words = new ArrayList<>(List.of("limits", node.name(), K3sPaths.SYSCTL, MARK.strip()));
        LEAST.forEach((key, least) -> words.addAll(List.of(key, least)));
        script.call(words.toArray());
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        NodeShell shell = ports.shell(node);
        Set<String> low = low(context.require(Keys.facts(node.name()))).keySet();
        if (!low.isEmpty()) {
            Set<String> keys = new TreeSet<>(written());
            keys.addAll(low);
            shell.write(
                    K3sPaths.SYSCTL,
                    "0644",
                    Secret.of(MARK
                            + keys.stream()
                                    .map(key -> key + " = " + LEAST.get(key) + "\n")
                                    .collect(Collectors.joining())));
            shell.done(NodeCommands.loadSysctl(K3sPaths.SYSCTL));
        }
        if (mirroredBefore()) {
            // not removed: by the file's time ReloadStep knows that k3s has not read it
            shell.write(K3sPaths.REGISTRIES, "0600", NO_MIRRORS);
        }
    }

    private static Map<String, Long> low(NodeFacts facts) {
        return LEAST.entrySet().stream()
                .filter(entry -> facts.sysctl(entry.getKey())
                        .filter(value -> value < entry.getValue())
                        .isPresent())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, two) -> one, TreeMap::new));
    }
}
