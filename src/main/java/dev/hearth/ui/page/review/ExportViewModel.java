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
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/** Exports the plan as a plan file, or as a script that builds the cluster without Hearth. */
public final class ExportViewModel {
    /** The file extension that Hearth's installers associate with the application through a MIME type. */
    static final String PLAN_EXTENSION = ".hearth.yaml";

    static final String SCRIPT_EXTENSION = ".sh";
    private final PageContext context;
    private final ExportScript exportScript;
    private final PlanFileStore planFiles;
    private final AsyncValue<Path> planExport;
    private final AsyncValue<Path> scriptExport;

    public ExportViewModel(PageContext context, ExportScript exportScript, PlanFileStore planFiles) {
        this.exportScript = exportScript;
        this.planFiles = planFiles;
        this.context = context;
        this.planExport = new AsyncValue<>(context.background(), context.ui());
        this.scriptExport = new AsyncValue<>(context.background(), context.ui());
        // A file that was saved earlier no longer matches a changed plan.
        context.draft().draftProperty().subscribe(() -> {
            planExport.reset();
            scriptExport.reset();
        });
    }

    ObservableValue<AsyncValue.State<Path>> planExportProperty() {
        return planExport.stateProperty();
    }

    ObservableValue<AsyncValue.State<Path>> scriptExportProperty() {
        return scriptExport.stateProperty();
    }

    /** Whether a script can be generated, which requires a plan without blocking problems. */
    ObservableValue<Boolean> canExportScriptProperty() {
        return context.draft().validationProperty().map(checked -> checked.spec() != null);
    }

    String fileName(String extension) {
        String name = context.draft().get().name().strip();
        return (name.isEmpty() ? "cluster" : name) + extension;
    }

    void savePlan(Path file) {
        ClusterDraft draft = context.draft().get();
        planExport.load(() -> {
            planFiles.write(draft, file);
            return file;
        });
    }

    /** Writes the script. Does nothing while there is a blocking problem. */
    void saveScript(Path file) {
        Optional<ClusterSpec> spec = context.draft().spec();
        if (spec.isPresent()) {
            scriptExport.load(() -> {
                UserFileWriter.writeExecutable(file, exportScript.render(spec.get()));
                return file;
            });
        }
    }
}
