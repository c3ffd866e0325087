// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.application.ExportScript;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.port.PlanFileStore;
import dev.hearth.support.UserFileWriter;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import javafx.beans.value.ObservableValue;

/** Exports the plan as a plan file, or as a script that builds the cluster without Hearth. */
public final class ExportViewModel {
    /** The file extension that Hearth's installers associate with the application through a MIME type. */
    static final String PLAN_EXTENSION = ".hearth.yaml";

    static final String SCRIPT_EXTENSION = ".sh";
    private final PageContext context;
    private final ExportScript exportScript;
    private final PlanFileStore planFiles;
    private final AsyncValue<Path> export;
    private final AsyncValue<List<String>> scriptPreview;

    public ExportViewModel(PageContext context, ExportScript exportScript, PlanFileStore planFiles) {
        this.exportScript = exportScript;
        this.planFiles = planFiles;
        this.context = context;
        this.export = new AsyncValue<>(context.background(), context.ui());
        this.scriptPreview = new AsyncValue<>(context.background(), context.ui());
        context.draft().draftProperty().addListener((observable, oldValue, newValue) -> closeScript());
    }

    /** The file that was written last, or the failure. */
    ObservableValue<AsyncValue.State<Path>> stateProperty() {
        return export.stateProperty();
    }

    /** The lines of the script while it is shown, or the failure to generate it. */
    ObservableValue<AsyncValue.State<List<String>>> scriptProperty() {
        return scriptPreview.stateProperty();
    }

    /** Shows the script that would be exported. Does nothing while there is a blocking problem. */
    void showScript() {
        context.draft()
                .spec()
                .ifPresent(spec -> scriptPreview.load(
                        () -> exportScript.render(spec).lines().toList()));
    }

    void closeScript() {
        scriptPreview.reset();
    }

    /** Finds the next line that contains the text, ignoring case and wrapping around at the end. */
    static OptionalInt find(List<String> lines, String query, int from) {
        String needle = query.strip().toLowerCase(Locale.ROOT);
        return needle.isEmpty()
                ? OptionalInt.empty()
                : IntStream.range(0, lines.size())
                        .map(offset -> (from + offset) % lines.size())
                        .filter(line -> lines.get(line).toLowerCase(Locale.ROOT).contains(needle))
                        .findFirst();
    }

    /** Whether a script can be generated, which requires a plan without blocking problems. */
    ObservableValue<Boolean> canExportScriptProperty() {
        return context.draft().validationProperty().map(checked -> checked.spec() != null);
    }

    /** Returns the suggested file name with the given extension. */
    String fileName(String extension) {
        String name = context.draft().get().name().strip();
        return (name.isEmpty() ? "cluster" : name) + extension;
    }

    void savePlan(Path file) {
        ClusterDraft draft = context.draft().get();
        export.load(() -> {
            planFiles.write(draft, file);
            return file;
        });
    }

    /** Writes the script. Does nothing while there is a blocking problem. */
    void saveScript(Path file) {
        Optional<ClusterSpec> spec = context.draft().spec();
        if (spec.isPresent()) {
            export.load(() -> {
                UserFileWriter.writeExecutable(file, exportScript.render(spec.get()));
                return file;
            });
        }
    }
}
