// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.support.OperatingSystem;
import org.junit.jupiter.api.Test;

class AccessInstructionsTest {
    @Test
    void savesCaCertificateWithPowerShellOnWindows() {
        assertEquals(
                "[IO.File]::WriteAllBytes(\"$PWD\\ca.crt\", [Convert]::FromBase64String((kubectl --kubeconfig "
                        + "'C:\\Users\\O''Neil\\config' get secret ca -o jsonpath='{.data.tls\\.crt}')))",
                AccessInstructions.saveCaCommand(
                        "C:\\Users\\O'Neil\\config", "get secret ca", "ca.crt", OperatingSystem.WINDOWS));
    }
}
