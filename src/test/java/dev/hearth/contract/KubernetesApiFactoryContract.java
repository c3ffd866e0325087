// SPDX-License-Identifier: Apache-2.0
package dev.hearth.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link KubernetesApiFactory}, real or simulated. */
public abstract class KubernetesApiFactoryContract {
    protected abstract KubernetesApiFactory apis();

    /** Returns a kubeconfig as k3s writes it. */
    protected abstract Secret kubeconfig();

    /** Returns an address where no API server responds. */
    protected abstract String unreachableAddress();

    @Test
    protected void rewritesKubeconfigWithVipAndClusterName() throws Exception {
        String text = apis().rewriteKubeconfig(kubeconfig(), "192.168.5.200", "home")
                .revealText()
                .replace("\"", "");
        assertTrue(text.contains("server: https://192.168.5.200:6443\n"), text);
        assertTrue(text.contains("current-context: home\n"), text);
        assertFalse(text.contains("127.0.0.1"), text);
        assertFalse(text.contains("default"), text);
        assertEquals(
                text,
                apis().rewriteKubeconfig(Secret.of(text), "192.168.5.200", "home")
                        .revealText()
                        .replace("\"", ""));
        assertEquals("https://192.168.5.200:6443", apis().serverUrl(Secret.of(text)));
    }

    @Test
    protected void rejectsInvalidKubeconfig() {
        for (String text : new String[] {"", "just words", "[1, 2]", "kind: Config\n"}) {
            assertEquals(
                    ProblemCode.KUBECONFIG_UNREADABLE,
                    problemOf(() -> apis().open("192.168.5.11", Secret.of(text)))
                            .code(),
                    text);
            assertEquals(
                    ProblemCode.KUBECONFIG_UNREADABLE,
                    problemOf(() -> apis().rewriteKubeconfig(Secret.of(text), "192.168.5.11", "home"))
                            .code(),
                    text);
        }
    }

    @Test
    protected void reportsUnreachableApiAsRetryable() throws Exception {
        try (KubernetesApi api = apis().open(unreachableAddress(), kubeconfig())) {
            for (org.junit.jupiter.api.function.Executable call : new org.junit.jupiter.api.function.Executable[] {
                api::version,
                api::nodes,
                () -> api.daemonSetRollout("kube-system", "kube-vip-ds"),
                () -> api.leaseHolder("kube-system", "plndr-cp-lock")
            }) {
                Problem problem = problemOf(call);
                assertEquals(ProblemCode.API_UNREACHABLE, problem.code());
                assertEquals(RetryHint.SOON, problem.retry());
            }
        }
    }

    private static Problem problemOf(org.junit.jupiter.api.function.Executable call) {
        return assertThrows(ProblemException.class, call).problem();
    }
}
