// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.step;

import dev.hearth.engine.plan.StepContext;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.TransferListener;
import java.util.Locale;

/** Formats the progress and the result of file transfers. */
public final class TransferReports {
    private TransferReports() {}

    public static TransferListener progress(StepContext context) {
        return (bytes, total) -> context.reportProgress(
                total > 0 ? (double) bytes / total : 0,
                total > 0 ? megabytes(bytes) + " of " + megabytes(total) + " MB" : megabytes(bytes) + " MB");
    }

    public static String evidence(ArtifactRepository.CachedFile file) {
        return "sha256 " + file.sha256().substring(0, 12) + " "
                + file.checksumSource().name().toLowerCase(Locale.ROOT).replace('_', ' ') + ", "
                + megabytes(file.size())
                + " MB";
    }

    private static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f", bytes / 1e6);
    }
}
