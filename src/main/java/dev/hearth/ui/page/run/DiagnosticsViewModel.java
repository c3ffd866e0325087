// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.application.SaveDiagnostics;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.PageContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Saves the diagnostics archive for a bug report to a file that the user chooses. Used on the FX thread. */
public final class DiagnosticsViewModel {
    private final PageContext context;
    private final SaveDiagnostics diagnostics;
    private final DesktopIntegration desktop;
    private boolean saving;

    public DiagnosticsViewModel(PageContext context, SaveDiagnostics diagnostics, DesktopIntegration desktop) {
        this.context = context;
        this.diagnostics = diagnostics;
        this.desktop = desktop;
    }

    /**
     * Asks for a file and writes it in the background.
     *
     * @param status receives the progress and then the result
     */
    void save(Consumer<String> status) {
        if (saving) {
            return;
        }
        Texts texts = context.texts();
        ClusterDraft draft = context.draft().get();
        desktop.chooseSaveFile(texts.get("run.diagnostics.title"), diagnostics.suggestFileName(draft))
                .ifPresent(file -> {
                    saving = true;
                    status.accept(texts.get("diagnostics.collecting"));
                    context.background().execute(() -> {
                        String result = write(draft, file, texts);
                        context.ui().execute(() -> {
                            saving = false;
                            status.accept(result);
                        });
                    });
                });
    }

    private String write(ClusterDraft draft, Path file, Texts texts) {
        try {
            SaveDiagnostics.Result result = diagnostics.save(draft, file);
            return Stream.concat(
                            Stream.of(texts.get("diagnostics.saved", Map.of("file", result.file())) + " "
                                    + texts.get("diagnostics.privacy")),
                            result.describeMissing(texts).stream())
                    .collect(Collectors.joining("\n"));
        } catch (ProblemException e) {
            return ProblemText.of(e.problem(), texts).toParagraph();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }
}
