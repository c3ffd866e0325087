// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenderPipelineSelectorTest {
    @TempDir
    Path devices;

    @Test
    void detectsDriOrNvidiaDeviceAsGpu() throws Exception {
        assertFalse(RenderPipelineSelector.hasGpu(devices));
        Files.createDirectory(devices.resolve("dri"));
        assertTrue(RenderPipelineSelector.hasGpu(devices));
        Files.delete(devices.resolve("dri"));
        Files.createFile(devices.resolve("nvidia0"));
        assertTrue(RenderPipelineSelector.hasGpu(devices));
    }
}
