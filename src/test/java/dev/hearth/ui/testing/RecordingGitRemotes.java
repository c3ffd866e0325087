// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.GitRemote;
import dev.hearth.port.GitRemoteFactory;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.fixture.ForwardingGitRemote;
import dev.hearth.simulator.model.SimulatedWorld;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The simulator's Git remotes, with a record of the opened targets and with injectable failures. */
public final class RecordingGitRemotes implements GitRemoteFactory {
    public final List<GitTarget> opened = new CopyOnWriteArrayList<>();
    /** If present, the problem with which listing the branches fails. */
    public Optional<Problem> problem = Optional.empty();

    public boolean readOnly;

    /** Whether a plan is running. Only its steps may read the credential; pages may not. */
    volatile boolean runInProgress;

    private final SimulatedHomelab homelab;

    RecordingGitRemotes(SimulatedHomelab homelab) {
        this.homelab = homelab;
    }

    /** Commits files, given by path, as another user of the repository would. */
    public void push(String branch, Map<String, String> files) {
        SimulatedWorld world = homelab.world();
        var _ = world.withLock(now -> world.cluster().git().commit(branch, files, List.of(), now));
    }

    @Override
    public GitRemote open(GitTarget target, Path folder) throws ProblemException {
        opened.add(target);
        return new ForwardingGitRemote(homelab.git().open(target, folder)) {
            @Override
            public SortedMap<String, String> heads() throws ProblemException, InterruptedException {
                if (problem.isPresent()) {
                    throw problem.get().asException();
                }
                return super.heads();
            }

            @Override
            public void checkWriteAccess() throws ProblemException {
                if (readOnly) {
                    throw Problem.blocking(ProblemCode.GIT_READ_ONLY, Map.of("url", target.toString()))
                            .asException();
                }
            }

            @Override
            public String commit(String branch, Map<String, String> put, List<String> remove, String message) {
                throw new AssertionError("a page must not write to the repository");
            }

            @Override
            public Map<String, Secret> readCredential() throws ProblemException {
                assertTrue(runInProgress, "a page must not read the repository's credential");
                return super.readCredential();
            }
        };
    }
}
