// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.simulator.fault.FaultScenarios;
import dev.hearth.simulator.fault.SimulatedFault;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DnsCommandIT extends AbstractCommandTest {
    @BeforeEach
    void writePlan() throws Exception {
        verbose = false;
        adapters.planFiles()
                .write(
                        FaultScenarios.prepareDraft(SimulatedFault.DNS_KEY_TXT_ONLY, adapters.initialDraft()),
                        Path.of(plan));
        adapters.secrets().put(SecretRef.dnsCredential(), Secret.of("token"));
    }

    @Test
    void createsRecordOnlyWithOption() {
        assertEquals(ExitCodes.FAILED, run("dns", plan), this::output);
        assertTrue(output().contains("argocd.home.example.com does not resolve"), this::output);
        assertEquals(ExitCodes.OK, run("dns", plan, "--create-record"), this::output);
        assertTrue(output().contains("Created the A record"), this::output);
    }

    @Test
    void applySucceedsIfRecordCannotBeCreated() {
        adapters.homelab().setFault(SimulatedFault.DNS_KEY_TXT_ONLY, true);
        assertEquals(ExitCodes.OK, run("apply", plan, "--accept-new-host-keys", "--create-dns-record"), this::output);
        assertTrue(output().contains("not allowed to create"), this::output);
    }
}
