// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Advanced;
import dev.hearth.domain.cluster.ClusterDraft.Git;
import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterDraft.Platform;
import dev.hearth.domain.cluster.ClusterDraft.Recovery;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.input.PathSyntax;
import dev.hearth.domain.platform.GitTarget;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * Converts paths between a plan file, where they are relative to its folder, and a draft, where they are absolute. That
 * allows a folder with a plan to be moved.
 */
final class PlanPathResolver {
    private final Path folder;

    PlanPathResolver(Path file) {
        Path parent = file.toAbsolutePath().normalize().getParent();
        folder = parent == null ? file.toAbsolutePath().normalize() : parent;
    }

    ClusterDraft resolve(ClusterDraft draft) {
        return mapPaths(draft, this::resolve);
    }

    ClusterDraft relativize(ClusterDraft draft) {
        return mapPaths(draft, this::relativize);
    }

    /** Makes a relative path absolute, and returns any other text unchanged. */
    String resolve(String text) {
        try {
            return PathSyntax.local()
                    .parse(text)
                    .filter(path -> isLocalPath(path) && !Path.of(path).isAbsolute())
                    .map(path -> folder.resolve(path).normalize().toString())
                    .orElse(text);
        } catch (InvalidPathException e) {
            return text;
        }
    }

    /** Relativizes a path only if it is inside the folder and resolves back to the same text. */
    private String relativize(String text) {
        try {
            if (isLocalPath(text) && Path.of(text).startsWith(folder)) {
                String relative = folder.relativize(Path.of(text)).toString();
                return resolve(relative).equals(text) ? relative : text;
            }
            return text;
        } catch (InvalidPathException e) {
            return text;
        }
    }

    /** Returns false for URLs, scp-style Git addresses and paths in the home folder, which are left unchanged. */
    private static boolean isLocalPath(String text) {
        return !text.isBlank()
                && !text.startsWith("~")
                && !GitTarget.isScpStyle(text.strip())
                && !text.matches("[A-Za-z][A-Za-z0-9+.-]+:.*");
    }

    private static ClusterDraft mapPaths(ClusterDraft draft, UnaryOperator<String> converter) {
        Advanced advanced = draft.advanced();
        return draft.withSsh(mapPaths(draft.ssh(), converter))
                .withNodes(draft.nodes().stream()
                        .map(node -> new Node(
                                node.name(),
                                node.host(),
                                node.address(),
                                node.role(),
                                node.networkInterface(),
                                mapPaths(node.ssh(), converter),
                                node.adopted()))
                        .toList())
                .withAdvanced(new Advanced(
                        converter.apply(advanced.mirror()),
                        converter.apply(advanced.releases()),
                        advanced.order(),
                        advanced.registries(),
                        advanced.acme()))
                .withPlatform(mapPaths(draft.platform(), converter));
    }

    private static Platform mapPaths(Platform platform, UnaryOperator<String> converter) {
        Git git = platform.git();
        Recovery recovery = platform.recovery();
        return platform.withGit(new Git(
                        git.kind(),
                        converter.apply(git.location()),
                        git.branch(),
                        converter.apply(git.key()),
                        git.user(),
                        git.ca()))
                .withRecovery(new Recovery(
                        converter.apply(recovery.file()),
                        recovery.backupLocation(),
                        converter.apply(recovery.restore())));
    }

    private static Ssh mapPaths(Ssh ssh, UnaryOperator<String> converter) {
        // On Linux and macOS, a Windows path is not a relative one. It stays as written for the error message.
        boolean foreign = PathSyntax.local() == PathSyntax.UNIX && PathSyntax.hasDrive(ssh.key());
        return new Ssh(
                ssh.user(),
                ssh.port(),
                ssh.login(),
                foreign ? ssh.key() : converter.apply(ssh.key()),
                ssh.sudo(),
                ssh.jump());
    }
}
