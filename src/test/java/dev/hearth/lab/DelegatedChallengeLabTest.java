// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Obtains a certificate through a CNAME record at {@code _acme-challenge} that points into another zone. */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class DelegatedChallengeLabTest {
    private static final String TARGET = "home.acme.lab.example";

    @TempDir
    Path directory;

    @BeforeAll
    static void requireSimulatedInternet() {
        Lab.requireOffline("its ACME servers, Route 53 API and name server");
    }

    @Test
    void detectsCnameAndIssuesCertificateOnceDelegated() throws IOException {
        HearthCli hearth = FullPlatformFixture.prepare(directory, 1);
        SimulatedInternet.delegateChallenge(TARGET);
        CommandResult refused = hearth.run("apply");
        assertEquals(List.of("dns-challenge-cname"), refused.failureCodes(), refused.output());

        FullPlatformFixture.writePlan(hearth, 1, "challenge-cname: " + TARGET);
        // The lab's Route 53 user can change only TXT records.
        hearth.run("apply", "--create-dns-record").assertSuccess().assertOutputContains("dns-record-forbidden");
        FullPlatformFixture.assertWorking(hearth);
        hearth.run("apply").assertNoChanges();
    }
}
