// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.adapter.YamlReadException;
import dev.hearth.adapter.YamlTree;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.support.AtomicFile;
import dev.hearth.support.FileErrors;
import dev.hearth.support.TextFile;
import dev.hearth.support.UserPaths;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * Edits the user's kubeconfig.
 *
 * <p>Everything that Hearth did not add is preserved: other entries, unknown keys, order, quoting and comments,
 * although a comment at the end of a nested block may move by a line. Error messages name the file and never quote it.
 */
public final class LocalKubeconfigs implements KubeconfigStore {
    private static final DateTimeFormatter BACKUP_TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);
    private final Path file;
    private final Clock clock;

    /**
     * @param env the environment; the first file in KUBECONFIG is used, as it is by kubectl when writing
     * @param home the user's home folder
     */
    public LocalKubeconfigs(Map<String, String> env, Path home) {
        this(env, home, Clock.systemUTC());
    }

    LocalKubeconfigs(Map<String, String> env, Path home, Clock clock) {
        // Windows keeps the quotes of set KUBECONFIG="...", which may enclose one entry or the whole list.
        this.file = Arrays.stream(
                        env.getOrDefault("KUBECONFIG", "").replace("\"", "").split(File.pathSeparator))
                .flatMap(part -> UserPaths.tryParse(part, home).stream())
                .findFirst()
                .orElse(home.resolve(".kube").resolve("config"));
        this.clock = clock;
    }

    @Override
    public Path defaultFile() {
        return file;
    }

    @Override
    public boolean contains(Path path, String name, Secret kubeconfig) throws ProblemException {
        return Files.exists(path) && read(path).contains(name, parseClusterConfig(kubeconfig));
    }

    @Override
    public Optional<Path> merge(Path path, String name, Secret kubeconfig) throws ProblemException {
        KubeconfigTree clusterConfig = parseClusterConfig(kubeconfig);
        boolean exists = Files.exists(path);
        KubeconfigTree tree = exists ? read(path) : KubeconfigTree.empty();
        tree.put(name, clusterConfig);
        try {
            Optional<Path> backup = exists ? Optional.of(backup(path)) : Optional.empty();
            AtomicFile.replace(path, tree.toYaml().getBytes(StandardCharsets.UTF_8), AtomicFile::restrictToOwner);
            return backup;
        } catch (IOException e) {
            throw FileErrors.unwritable(path, e);
        }
    }

    @Override
    public Secret load(Path path) throws ProblemException {
        try {
            return Secret.of(TextFile.read(path).text());
        } catch (IOException e) {
            throw Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE)
                    .withArg("file", path)
                    .withDetail(String.valueOf(e.getMessage()))
                    .asException();
        }
    }

    @Override
    public void archive(Path path) throws ProblemException {
        if (Files.exists(path)) {
            try {
                backup(path);
            } catch (IOException e) {
                throw FileErrors.unwritable(path, e);
            }
            delete(path);
        }
    }

    private Path backup(Path path) throws IOException {
        Path real = path.toRealPath();
        String name = real.getFileName() + ".before-hearth-" + BACKUP_TIMESTAMP.format(clock.instant());
        Path backup = real.resolveSibling(name);
        for (int i = 2; Files.exists(backup, LinkOption.NOFOLLOW_LINKS); i++) {
            backup = real.resolveSibling(name + "-" + i);
        }
        Files.copy(real, backup, StandardCopyOption.COPY_ATTRIBUTES);
        AtomicFile.restrictToOwner(backup);
        return backup;
    }

    private static KubeconfigTree read(Path path) throws ProblemException {
        try {
            return KubeconfigTree.parse(YamlTree.readText(path));
        } catch (YamlReadException e) {
            throw unreadable(path.toString(), e).asException();
        } catch (IOException e) {
            throw new ProblemException(
                    unreadable(path.toString(), new YamlReadException("", null))
                            .withDetail(e.getClass().getSimpleName()),
                    e);
        }
    }

    private static KubeconfigTree parseClusterConfig(Secret kubeconfig) throws ProblemException {
        try {
            return KubeconfigTree.parse(kubeconfig.revealText());
        } catch (YamlReadException e) {
            throw unreadable("k3s.yaml", e).asException();
        }
    }

    private static Problem unreadable(String path, YamlReadException error) {
        return Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("file", path))
                .withDetail(error.line()
                        .map(line -> "line " + line)
                        .orElse(error.code().equals("large") ? error.reason() : ""));
    }
}
