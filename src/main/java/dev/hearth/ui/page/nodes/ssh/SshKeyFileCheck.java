// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.ssh;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.cluster.SshAccess.Login.KeyFile;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.RemoteHosts;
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
 * Checks the entered SSH key files. Problems are reported at the key's field, and a passphrase-protected key makes the
 * passphrase field appear.
 */
public final class SshKeyFileCheck {
    public static final String DEFAULT_KEY = "~/.ssh/id_ed25519";
    /**
     * A placeholder reference. The passphrase is the only node-specific input, and checking the key file does not need
     * it.
     */
    private static final SecretRef UNUSED_PASSPHRASE = SecretRef.keyPassphrase("any");

    private final PageContext context;
    private final RemoteHosts remoteHosts;
    private final ReadOnlyObjectWrapper<Set<String>> protectedPaths = new ReadOnlyObjectWrapper<>(Set.of());
    /** The key file for which a problem was reported, by field. */
    private final Map<FieldPath, String> reportedPaths = new HashMap<>();

    public SshKeyFileCheck(PageContext context, RemoteHosts remoteHosts) {
        this.remoteHosts = remoteHosts;
        this.context = context;
        context.draft()
                .draftProperty()
                .addListener((observable, oldValue, newValue) -> List.copyOf(reportedPaths.entrySet()).stream()
                        .filter(entry -> !isUsed(newValue, entry.getKey(), entry.getValue()))
                        .forEach(entry -> publish(entry.getKey(), entry.getValue(), List.of())));
    }

    /** The paths of the keys known to be passphrase-protected. */
    public ReadOnlyObjectProperty<Set<String>> protectedPathsProperty() {
        return protectedPaths.getReadOnlyProperty();
    }

    public static boolean isPassphraseProtected(Set<String> paths, String text) {
        return paths.contains(effectivePath(text));
    }

    /**
     * Checks a key file in the background.
     *
     * @param text the path as typed, or empty for the default key
     * @param report whether to report problems; false until the user has visited the field
     */
    public void check(FieldPath field, String text, boolean report) {
        String path = effectivePath(text);
        context.background().execute(() -> {
            List<Problem> problems = List.of();
            boolean needsPassphrase = false;
            try {
                KeyFile file = new KeyFile(path, UNUSED_PASSPHRASE);
                needsPassphrase = remoteHosts.isPassphraseProtected(file);
                problems = remoteHosts.checkKeyPermissions(file).map(problem -> problem.withField(field)).stream()
                        .toList();
            } catch (ProblemException e) {
                problems = List.of(e.problem().withField(field));
            }
            boolean isProtected = needsPassphrase;
            List<Problem> reported = report ? problems : List.of();
            context.ui().execute(() -> {
                setProtected(path, isProtected);
                publish(field, path, isUsed(context.draft().get(), field, path) ? reported : List.of());
            });
        });
    }

    private void publish(FieldPath field, String path, List<Problem> problems) {
        reportedPaths.put(field, path);
        if (problems.isEmpty()) {
            reportedPaths.remove(field);
        }
        context.draft().reportProblems("key of " + field.path(), problems);
    }

    /** Returns whether the field's value causes this key file to be used for login. */
    private static boolean isUsed(ClusterDraft draft, FieldPath field, String path) {
        Ssh defaults = draft.ssh();
        Ssh own = IntStream.range(0, draft.nodes().size())
                .filter(index -> FieldPath.node(index, "ssh.key").equals(field))
                .mapToObj(index -> draft.nodes().get(index).ssh())
                .findFirst()
                .orElse(field.path().startsWith("nodes") ? Ssh.empty() : defaults);
        String login = own.login().isBlank() ? defaults.login() : own.login();
        return effectivePath(own.key()).equals(path)
                && (login.isBlank() || login.strip().equals("key"));
    }

    private void setProtected(String path, boolean needsPassphrase) {
        Set<String> paths = new HashSet<>(protectedPaths.get());
        if (needsPassphrase ? paths.add(path) : paths.remove(path)) {
            protectedPaths.set(Set.copyOf(paths));
        }
    }

    private static String effectivePath(String text) {
        return text.isBlank() ? DEFAULT_KEY : text.strip();
    }
}
