// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class AuthorityLookTest extends TypedCommands {
    @Test
    void theCertificateThatBrowsersAreToldToTrustComesFromTheCluster() throws Exception {
        build(1, "platform");
        assertTrue(bench.operations().authority(spec()).startsWith("-----BEGIN CERTIFICATE-----\n"));
    }

    @Test
    void aClusterWithoutAnAuthorityHasNone() throws Exception {
        build(1, "control-plane");
        assertEquals(
                ProblemCode.AUTHORITY_ABSENT,
                assertThrows(ProblemException.class, () -> bench.operations().authority(spec()))
                        .problem()
                        .code());
    }

    private ClusterSpec spec() throws Exception {
        return Objects.requireNonNull(
                bench.check(bench.planFiles().read(Path.of(plan)).draft()).spec());
    }
}
