// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.cli.ExitCodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** With a custom CA bundle, the hash in the token is not the checksum of the CA file (docs/facts.md, k3s: CA hash). */
@Timeout(180)
class CustomCaBundleIT extends AbstractCommandTest {
    @Test
    void recognizesItsClusterAlthoughTokenAndKubeconfigHashesDiffer() throws Exception {
        adapters.homelab().world().cluster().useCaBundle();
        build(2, "control-plane");
        assertEquals(ExitCodes.OK, run("apply", plan), this::output);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::output);
    }
}
