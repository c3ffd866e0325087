// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.cluster.SshAccess.Login.KeyFile;
import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.ui.wizard.PageContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Looks at the key files that are named: what is wrong with one is told at its field, and a locked one asks for its
 * passphrase.
 */
final class KeyFiles {
    static final String USUAL = "~/.ssh/id_ed25519";
    /** Only its passphrase belongs to a node, and that is not needed for looking. */
    private static final SecretRef ANY = SecretRef.keyPassphrase("any");

    private final PageContext context;
    private final ReadOnlyObjectWrapper<Set<String>> locked = new ReadOnlyObjectWrapper<>(Set.of());
    /** Of which file something was said at which field. */
    private final Map<Field, String> said = new HashMap<>();

    KeyFiles(PageContext context) {
        this.context = context;
        context.draft()
                .draftProperty()
                .addListener((all, was, is) -> List.copyOf(said.entrySet()).stream()
                        .filter(one -> !used(is, one.getKey(), one.getValue()))
                        .forEach(one -> say(one.getKey(), one.getValue(), List.of())));
    }

    /** Paths of keys that are known to be locked. */
    ReadOnlyObjectProperty<Set<String>> lockedProperty() {
        return locked.getReadOnlyProperty();
    }

    static boolean locked(Set<String> paths, String text) {
        return paths.contains(path(text));
    }

    /**
     * @param text as typed; empty for the usual key
     * @param tell whether what is wrong is said, too: not before anybody was at the field
     */
    void look(Field field, String text, boolean tell) {
        String path = path(text);
        context.background().execute(() -> {
            List<Problem> wrong = List.of();
            boolean asks = false;
            try {
                KeyFile file = new KeyFile(path, ANY);
                asks = context.bench().hosts().locked(file);
                wrong = context.bench().hosts().exposed(file).map(problem -> problem.at(field)).stream()
                        .toList();
            } catch (ProblemException e) {
                wrong = List.of(e.problem().at(field));
            }
            boolean found = asks;
            List<Problem> told = tell ? wrong : List.of();
            context.ui().execute(() -> {
                mark(path, found);
                say(field, path, used(context.draft().get(), field, path) ? told : List.of());
            });
        });
    }

    private void say(Field field, String path, List<Problem> problems) {
        said.put(field, path);
        if (problems.isEmpty()) {
            said.remove(field);
        }
        context.draft().tell("key of " + field.path(), problems);
    }

    /** Whether somebody logs in with that file because of what stands at the field. */
    private static boolean used(ClusterDraft draft, Field field, String path) {
        Ssh all = draft.ssh();
        Ssh here = IntStream.range(0, draft.nodes().size())
                .filter(index -> Field.node(index, "ssh.key").equals(field))
                .mapToObj(index -> draft.nodes().get(index).ssh())
                .findFirst()
                .orElse(field.path().startsWith("nodes") ? Ssh.empty() : all);
        String login = here.login().isBlank() ? all.login() : here.login();
        return path(here.key()).equals(path)
                && (login.isBlank() || login.strip().equals("key"));
    }

    private void mark(String path, boolean asks) {
        Set<String> paths = new HashSet<>(locked.get());
        if (asks ? paths.add(path) : paths.remove(path)) {
            locked.set(Set.copyOf(paths));
        }
    }

    private static String path(String text) {
        return text.isBlank() ? USUAL : text.strip();
    }
}
