// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Change;
import dev.hearth.node.K3sConfig;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeShell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** A node's config.yaml, which is written anew; what stood there before is kept beside it (docs/adr/0025). */
final class ConfigFile {
    private static final String MODE = "0600";

    private ConfigFile() {}

    /**
     * What writing it does to a file that is there.
     *
     * @param own settings in it that Hearth has not
     */
    static List<Change> changes(String node, List<String> own) {
        List<Change> changes = new ArrayList<>(List.of(
                new Change(Change.Verb.WRITE, K3sPaths.CONFIG, node),
                new Change(Change.Verb.CREATE, K3sPaths.CONFIG_BEFORE, node)));
        if (!own.isEmpty()) {
            changes.add(new Change(
                    Change.Verb.REMOVE,
                    String.join(", ", own) + " in " + K3sPaths.CONFIG + "; own settings belong in "
                            + K3sPaths.OWN_CONFIGS,
                    node));
        }
        return changes;
    }

    /** Settings in a file that Hearth would not write; none in one that is no YAML. */
    static List<String> own(String text, K3sConfig wanted) {
        TreeSet<String> own = new TreeSet<>(ForeignSettings.parsed(text).keySet());
        own.removeAll(wanted.values().keySet());
        own.removeAll(wanted.lists().keySet());
        own.removeAll(Configs.UNTOLD);
        return List.copyOf(own);
    }

    static void write(NodeShell shell, K3sConfig wanted) throws ProblemException, InterruptedException {
        Secret text = wanted.render();
        Optional<String> before = shell.read(K3sPaths.CONFIG).filter(there -> !there.equals(text.revealText()));
        if (before.isPresent()) {
            keep(shell, before.get());
        }
        shell.write(K3sPaths.CONFIG, MODE, text);
    }

    /** Under the first name that is free: an earlier one may have what nobody has looked for yet. */
    private static void keep(NodeShell shell, String before) throws ProblemException, InterruptedException {
        String path = K3sPaths.CONFIG_BEFORE;
        Optional<String> there = shell.read(path);
        for (int number = 2; there.isPresent() && !there.get().equals(before); number++) {
            path = K3sPaths.CONFIG_BEFORE + "-" + number;
            there = shell.read(path);
        }
        if (there.isEmpty()) {
            shell.write(path, MODE, Secret.of(before));
        }
    }
}
