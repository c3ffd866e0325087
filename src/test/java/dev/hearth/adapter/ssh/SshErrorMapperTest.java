// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.support.OperatingSystem;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class SshErrorMapperTest {
    private static final SshAccess ACCESS = new SshAccess("node1", 22, "ann", new SshAccess.Login.Agent(), null, null);

    @Test
    void blamesThisComputerOnlyIfItHasNoRoute() {
        assertEquals(
                "This computer has no network route to node1", title(new SocketException("Network is unreachable")));
        assertEquals("node1 is unreachable over SSH", title(new NoRouteToHostException("No route to host")));
    }

    @Test
    void namesLocalNetworkPermissionOnlyOnMacOs() {
        for (OperatingSystem os : OperatingSystem.values()) {
            Problem problem = SshErrorMapper.connectProblem(ACCESS, new NoRouteToHostException("No route to host"), os);
            String fix =
                    ProblemText.of(problem, Texts.forLocale(Locale.ENGLISH)).fix();
            assertEquals(os == OperatingSystem.MACOS, fix.contains("Local Network"), fix);
        }
    }

    private static String title(Exception cause) {
        Problem problem = SshErrorMapper.connectProblem(ACCESS, new Exception(cause));
        return ProblemText.of(problem, Texts.forLocale(Locale.ENGLISH)).title();
    }
}
