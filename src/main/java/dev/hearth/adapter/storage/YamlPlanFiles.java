// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.adapter.YamlReadException;
import dev.hearth.adapter.YamlTextRepair;
import dev.hearth.adapter.YamlTree;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.SshAliases;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.ssh.SshConfig;
import dev.hearth.port.PlanFileStore;
import dev.hearth.support.AtomicFile;
import dev.hearth.support.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.yaml.snakeyaml.nodes.MappingNode;

/**
 * Reads and writes plan files in the format described in docs/plan-file.md. Paths in a plan file are relative to its
 * folder.
 */
public final class YamlPlanFiles implements PlanFileStore {
    private final Supplier<SshConfig> sshConfig;

    /** Creates a store that knows no SSH host aliases. */
    public YamlPlanFiles() {
        this(SshConfig::empty);
    }

    /** @param sshConfig reads the user's SSH configuration; called only for a plan that has host names */
    public YamlPlanFiles(Supplier<SshConfig> sshConfig) {
        this.sshConfig = sshConfig;
    }

    @Override
    public ClusterDraft applySshAliases(ClusterDraft draft) {
        return SshAliases.apply(draft, sshConfig, problem -> {});
    }

    @Override
    public ReadResult read(Path file) throws ProblemException {
        try {
            return load(YamlTextRepair.repair(YamlTree.readText(file)), file);
        } catch (YamlReadException e) {
            throw new ProblemException(unreadable(file.toString(), e), e);
        } catch (IOException e) {
            throw new ProblemException(unreadable(file.toString(), YamlReadException.of(file, e)), e);
        }
    }

    /** Parses the text of a plan file, and resolves what it refers to: paths, CA files and SSH host aliases. */
    private ReadResult load(String text, Path file) throws YamlReadException, ProblemException {
        ReadResult result = read(YamlTree.parse(text), file.toString());
        List<Problem> problems = new ArrayList<>(result.problems());
        PlanPathResolver paths = new PlanPathResolver(file);
        ClusterDraft draft = new CaFileLoader(paths, problems).load(paths.resolve(result.draft()));
        return new ReadResult(SshAliases.apply(draft, sshConfig, problems::add), problems);
    }

    @Override
    public String format(ClusterDraft draft) {
        return PlanFileWriter.write(draft);
    }

    /** Replaces the file atomically and keeps its permissions. */
    @Override
    public void write(ClusterDraft draft, Path file) throws ProblemException {
        String text = PlanFileWriter.write(new PlanPathResolver(file).relativize(draft));
        try {
            AtomicFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw FileErrors.unwritable(file, e);
        }
    }

    @Override
    public boolean writeNodes(Path file, List<ClusterDraft.Node> nodes) throws ProblemException {
        ClusterDraft draft = read(file).draft();
        List<String> remainingNames =
                nodes.stream().map(node -> node.name().strip()).toList();
        for (ClusterDraft.Node removed : draft.nodes().stream()
                .filter(node -> !remainingNames.contains(node.name().strip()))
                .toList()) {
            draft = draft.withoutNode(removed.name().strip());
        }
        ClusterDraft updated = draft.withNodes(nodes);
        return edit(
                file,
                updated,
                text -> PlanNodesEditor.replaceNodes(text, new PlanPathResolver(file).relativize(updated)));
    }

    @Override
    public boolean writeHighAvailability(Path file) throws ProblemException {
        ClusterDraft draft = read(file).draft();
        return edit(
                file,
                draft.withPlatform(draft.platform().withHighAvailability("yes")),
                PlanArgoCdEditor::enableHighAvailability);
    }

    /** Edits the text of a plan file. Returns the possible results, none of which has to be right. */
    @FunctionalInterface
    private interface TextEdit {
        List<String> apply(String text) throws YamlReadException;
    }

    private boolean edit(Path file, ClusterDraft draft, TextEdit edit) throws ProblemException {
        try {
            String original = YamlTree.readText(file);
            ClusterDraft expected = applySshAliases(new PlanPathResolver(file).resolve(draft));
            Optional<String> edited = edit.apply(YamlTextRepair.repair(original)).stream()
                    .filter(text -> loadsAs(expected, text, file))
                    .findFirst()
                    .map(text -> original.contains("\r\n") ? text.replace("\n", "\r\n") : text);
            if (edited.isEmpty()) {
                write(draft, file);
                return false;
            }
            AtomicFile.replace(file, edited.get().getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (YamlReadException e) {
            throw new ProblemException(unreadable(file.toString(), e), e);
        } catch (IOException e) {
            throw FileErrors.unwritable(file, e);
        }
    }

    private boolean loadsAs(ClusterDraft expected, String text, Path file) {
        try {
            return load(text, file).draft().equals(expected);
        } catch (YamlReadException | ProblemException e) {
            return false;
        }
    }

    @Override
    public ReadResult parse(String text, String source) throws ProblemException {
        try {
            return read(YamlTree.parse(text), source);
        } catch (YamlReadException e) {
            throw new ProblemException(unreadable(source, e), e);
        }
    }

    private static ReadResult read(MappingNode root, String source) throws ProblemException {
        String schema = PlanFileReader.readSchema(root);
        if (PlanFileReader.isNewerSchema(schema)) {
            throw Problem.blocking(
                            ProblemCode.STORE_NEWER,
                            Map.of("path", source, "found", schema, "required", String.valueOf(PlanFileReader.SCHEMA)))
                    .asException();
        }
        return PlanFileReader.read(root);
    }

    private static Problem unreadable(String file, YamlReadException error) {
        return Problem.blocking(ProblemCode.PLAN_FILE_UNREADABLE, error.problemArgs(file))
                .withArg("found", error.reason());
    }
}
