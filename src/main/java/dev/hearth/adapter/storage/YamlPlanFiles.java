// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.PlanFileStore;
import dev.hearth.support.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.nodes.MappingNode;

/**
 * Reads and writes plan files in the format described in docs/plan-file.md. Paths in a plan file are relative to its
 * folder.
 */
public final class YamlPlanFiles implements PlanFileStore {
    @Override
    public ReadResult read(Path file) throws ProblemException {
        try {
            ReadResult result = read(YamlTree.read(file), file.toString());
            return new ReadResult(new PlanPathResolver(file).resolve(result.draft()), result.problems());
        } catch (YamlReadException e) {
            throw new ProblemException(unreadable(file.toString(), e), e);
        } catch (IOException e) {
            throw new ProblemException(unreadable(file.toString(), YamlReadException.of(file, e)), e);
        }
    }

    /** Replaces the file atomically and keeps its permissions. */
    @Override
    public void write(ClusterDraft draft, Path file) throws ProblemException {
        String text = PlanFileWriter.write(new PlanPathResolver(file).relativize(draft));
        try {
            AtomicFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new ProblemException(
                    Problem.blocking(ProblemCode.STORE_UNWRITABLE, Map.of("path", file.toString()))
                            .withDetail(e.toString()),
                    e);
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

    /** Edits the text of a plan file. Returns empty if the change cannot be made in place. */
    @FunctionalInterface
    private interface TextEdit {
        Optional<String> apply(String text) throws YamlReadException;
    }

    private boolean edit(Path file, ClusterDraft draft, TextEdit edit) throws ProblemException {
        try {
            Optional<String> edited = edit.apply(YamlTree.readText(file));
            if (edited.isEmpty()) {
                write(draft, file);
                return false;
            }
            AtomicFile.replace(file, edited.get().getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (YamlReadException e) {
            throw new ProblemException(unreadable(file.toString(), e), e);
        } catch (IOException e) {
            throw new ProblemException(
                    Problem.blocking(ProblemCode.STORE_UNWRITABLE, Map.of("path", file.toString()))
                            .withDetail(e.toString()),
                    e);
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
                            Map.of("path", source, "found", schema, "required", String.valueOf(PlanFileKeys.SCHEMA)))
                    .asException();
        }
        return PlanFileReader.read(root);
    }

    private static Problem unreadable(String file, YamlReadException error) {
        return Problem.blocking(ProblemCode.PLAN_FILE_UNREADABLE, error.problemArgs(file))
                .withArg("found", error.reason());
    }
}
