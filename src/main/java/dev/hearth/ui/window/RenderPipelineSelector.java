// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Selects the JavaFX rendering pipeline. On Linux without a GPU, JavaFX would load Mesa and its compiler (50 MB) only
 * to fall back to software rendering.
 */
final class RenderPipelineSelector {
    private static final String PRISM_ORDER_PROPERTY = "prism.order";

    private RenderPipelineSelector() {}

    /** Call before the toolkit starts. An explicitly configured pipeline is respected. */
    static void configure() {
        if (System.getProperty(PRISM_ORDER_PROPERTY) == null
                && System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("linux")
                && !hasGpu(Path.of("/dev"))) {
            System.setProperty(PRISM_ORDER_PROPERTY, "sw");
        }
    }

    /** Returns whether there is a kernel DRI device or an NVIDIA device. */
    static boolean hasGpu(Path devices) {
        return Stream.of("dri", "nvidia0").anyMatch(name -> Files.exists(devices.resolve(name)));
    }
}
