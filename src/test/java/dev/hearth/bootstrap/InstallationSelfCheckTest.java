// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.node.NodeScripts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("platform")
class InstallationSelfCheckTest {
    @Test
    void rejectsScriptWithCrlfLineEndings() {
        assertThrows(
                IllegalStateException.class,
                () -> InstallationSelfCheck.checkLineEndings(List.of("true\n", "true\r\n")));
    }

    @Test
    void acceptsShippedScripts() {
        assertEquals(NodeScripts.all().size() + " scripts", InstallationSelfCheck.checkLineEndings(NodeScripts.all()));
    }
}
