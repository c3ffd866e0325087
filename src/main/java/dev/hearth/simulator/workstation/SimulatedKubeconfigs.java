// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.workstation;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.KubeconfigStore;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** In-memory kubeconfigs, because Practice mode must not touch the user's own. */
public final class SimulatedKubeconfigs implements KubeconfigStore {
    private final Path home;
    private final Map<Path, Map<String, Secret>> files = new HashMap<>();

    public SimulatedKubeconfigs(Path home) {
        this.home = home;
    }

    @Override
    public Path defaultFile() {
        return home.resolve(".kube").resolve("config");
    }

    @Override
    public synchronized boolean contains(Path file, String name, Secret kubeconfig) {
        return Optional.ofNullable(files.get(file))
                .map(names -> names.get(name))
                .filter(kubeconfig::equals)
                .isPresent();
    }

    @Override
    public synchronized Optional<Path> merge(Path file, String name, Secret kubeconfig) {
        boolean existed = files.containsKey(file);
        files.computeIfAbsent(file, path -> new HashMap<>()).put(name, kubeconfig);
        return existed ? Optional.of(file.resolveSibling(file.getFileName() + ".before-hearth")) : Optional.empty();
    }

    @Override
    public synchronized void archive(Path file) {
        files.remove(file);
    }

    @Override
    public synchronized void delete(Path file) {
        files.remove(file);
    }

    /**
     * Returns the kubeconfig that was stored in a file. A simulated file is a map from names to complete kubeconfigs.
     */
    @Override
    public synchronized Secret load(Path file) throws ProblemException {
        return Optional.ofNullable(files.get(file))
                .flatMap(names -> names.values().stream().findFirst())
                .orElseThrow(() -> Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE)
                        .withArg("file", file)
                        .asException());
    }
}
