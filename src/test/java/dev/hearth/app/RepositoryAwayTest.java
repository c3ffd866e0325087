// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.Retry;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Event;
import dev.hearth.port.GitRemotes;
import dev.hearth.port.KnownSums;
import dev.hearth.practice.Fault;
import dev.hearth.recipe.shared.PlatformIds;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.changes.Postponed;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node joins whatever the repository says; a repair writes there later. */
@Timeout(180)
class RepositoryAwayTest extends TypedCommands {
    private ClusterDraft three() {
        ClusterDraft draft = bench.firstDraft();
        return draft.withNodes(draft.nodes().subList(0, 3))
                .withPlatform(draft.platform()
                        .withGit(new ClusterDraft.Git("ssh", "git@git.example.com:ann/home.git", "", "", "")));
    }

    private void build() throws Exception {
        bench.planFiles().write(three(), Path.of(plan));
        assertEquals(ExitCodes.OK, run("apply", plan, "--accept-new-host-keys"), this::all);
    }

    @Test
    void aNodeIsAddedByACommand() throws Exception {
        build();
        bench.homelab().set(Fault.GIT_HOST_KEY_CHANGED, true);
        assertEquals(
                ExitCodes.OK,
                run("add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--accept-new-host-keys"),
                this::all);
        assertTrue(out.toString().contains("The node joins without the repository."), this::all);
        assertEquals(List.of("node1", "node2", "node3", "node4"), members());
        bench.homelab().set(Fault.GIT_HOST_KEY_CHANGED, false);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
    }

    /** While a node is to join, a look takes whoever is silent for one that comes up later. */
    @Test
    void aHostThatIsSilentIsFoundBefore() throws Exception {
        build();
        GitRemotes silent = new ShutRemotes(
                bench.git(),
                Problem.blocking(ProblemCode.GIT_UNREACHABLE, Map.of("host", "git.example.com"))
                        .retry(Retry.SOON));
        Workbench away = (Workbench) Proxy.newProxyInstance(
                Workbench.class.getClassLoader(),
                new Class<?>[] {Workbench.class},
                (proxy, method, arguments) ->
                        method.getName().equals("git") ? silent : method.invoke(bench, arguments));
        ClusterDraft.Node node4 = new ClusterDraft.Node("node4", "192.168.5.14", "", "", "", ClusterDraft.Ssh.empty());
        ClusterSpec grown = Objects.requireNonNull(
                bench.check(three().withNodes(Stream.concat(three().nodes().stream(), Stream.of(node4))
                                .toList()))
                        .spec());
        bench.hosts()
                .pin(
                        grown.nodes().getLast().access(),
                        bench.hosts().hostKey(grown.nodes().getLast().access()));
        Workbench.Prepared prepared = new RecipeOperations(
                        new Recipes(away, bench.hosts(), bench.homelab().apis(), KnownSums.inMemory()))
                .grow(grown);
        Map<StepId, Problem> failed = new ConcurrentHashMap<>();
        assertEquals(
                Event.Outcome.FAILED,
                bench.start(
                                prepared,
                                Event.Mode.DRY_RUN,
                                entry -> {
                                    if (entry.event() instanceof Event.StepFailed failure) {
                                        failed.put(failure.step(), failure.problem());
                                    }
                                },
                                line -> {})
                        .await());
        Postponed later = Postponed.of(failed, prepared.plan());
        assertEquals(failed.keySet(), later.steps());
        assertTrue(prepared.without(later.steps())
                .plan()
                .ordinal(PlatformIds.REPOSITORY)
                .isEmpty());
        assertTrue(
                prepared.without(later.steps())
                        .plan()
                        .ordinal(PlatformIds.RECOVERY_KIT_COMPLETE)
                        .isPresent(),
                failed::toString);
    }
}
