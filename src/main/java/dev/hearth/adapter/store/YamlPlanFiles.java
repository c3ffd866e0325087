// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.store;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.AtomicFile;
import dev.hearth.port.PlanFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.nodes.MappingNode;

/** Plan files; docs/plan-file.md describes the format. Paths in them are relative to the folder of the file. */
public final class YamlPlanFiles implements PlanFiles {
    @Override
    public Read read(Path file) throws ProblemException {
        try {
            Read read = read(YamlTree.read(file), file.toString());
            return new Read(new PlanPaths(file).resolve(read.draft()), read.problems());
        } catch (YamlFault e) {
            throw new ProblemException(unreadable(file.toString(), e), e);
        } catch (IOException e) {
            throw new ProblemException(unreadable(file.toString(), YamlFault.of(file, e)), e);
        }
    }

    /** Replaces the file at once or not at all; who may read it stays as it was. */
    @Override
    public void write(ClusterDraft draft, Path file) throws ProblemException {
        String text = PlanWriter.write(new PlanPaths(file).relativize(draft));
        try {
            AtomicFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new ProblemException(
                    Problem.blocking(ProblemCode.STORE_UNWRITABLE, Map.of("path", file.toString()))
                            .detail(e.toString()),
                    e);
        }
    }

    @Override
    public boolean writeNodes(Path file, List<ClusterDraft.Node> nodes) throws ProblemException {
        ClusterDraft draft = read(file).draft();
        List<String> staying = nodes.stream().map(node -> node.name().strip()).toList();
        for (ClusterDraft.Node gone : draft.nodes().stream()
                .filter(node -> !staying.contains(node.name().strip()))
                .toList()) {
            draft = draft.without(gone.name().strip());
        }
        ClusterDraft wanted = draft.withNodes(nodes);
        return edit(file, wanted, text -> PlanNodes.edited(text, new PlanPaths(file).relativize(wanted)));
    }

    @Override
    public boolean writeHighAvailability(Path file) throws ProblemException {
        ClusterDraft draft = read(file).draft();
        return edit(
                file, draft.withPlatform(draft.platform().withHighAvailability("yes")), PlanArgoCd::highlyAvailable);
    }

    /** Changes the text of a plan file; empty when it cannot be done that way. */
    @FunctionalInterface
    private interface Edit {
        Optional<String> of(String text) throws YamlFault;
    }

    private boolean edit(Path file, ClusterDraft draft, Edit edit) throws ProblemException {
        try {
            Optional<String> edited = edit.of(YamlTree.text(file));
            if (edited.isEmpty()) {
                write(draft, file);
                return false;
            }
            AtomicFile.replace(file, edited.get().getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (YamlFault e) {
            throw new ProblemException(unreadable(file.toString(), e), e);
        } catch (IOException e) {
            throw new ProblemException(
                    Problem.blocking(ProblemCode.STORE_UNWRITABLE, Map.of("path", file.toString()))
                            .detail(e.toString()),
                    e);
        }
    }

    @Override
    public Read parse(String text, String place) throws ProblemException {
        try {
            return read(YamlTree.parse(text), place);
        } catch (YamlFault e) {
            throw new ProblemException(unreadable(place, e), e);
        }
    }

    private static Read read(MappingNode root, String place) throws ProblemException {
        String schema = PlanReader.schema(root);
        if (PlanReader.newer(schema)) {
            throw Problem.blocking(
                            ProblemCode.STORE_NEWER,
                            Map.of("path", place, "found", schema, "required", String.valueOf(PlanKeys.SCHEMA)))
                    .asException();
        }
        return PlanReader.read(root);
    }

    private static Problem unreadable(String file, YamlFault fault) {
        return Problem.blocking(ProblemCode.PLAN_FILE_UNREADABLE, fault.args(file))
                .with("found", fault.found());
    }
}
