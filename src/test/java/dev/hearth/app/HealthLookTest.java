// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.ClusterApis;
import dev.hearth.port.Network;
import dev.hearth.recipe.health.HealthLook;
import dev.hearth.recipe.shared.Ports;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HealthLookTest extends TypedCommands {
    private int late;
    private int latePongs;

    /** Seen on a busy machine: three servers answered, and the shared address was a moment late. */
    @Test
    void oneLateAnswerIsNoBrokenCluster() throws Exception {
        build(3, "control-plane");
        assertEquals(Health.Level.HEALTHY, look(1, ProblemCode.API_UNREACHABLE).level(true));
        assertFalse(look(99, ProblemCode.API_UNREACHABLE).answers());
    }

    /** As with the kubeconfig of another cluster: this one is not broken, it only does not say how it is. */
    @Test
    void aClusterThatRefusesTheQuestionAnswers() throws Exception {
        build(3, "control-plane");
        latePongs = 1;
        Health found = look(99, ProblemCode.API_CERTIFICATE);
        assertTrue(found.answers());
        assertEquals(3, found.voting());
    }

    /** Its plan has an address for pages that it could give; its pages have another, which nobody asked for. */
    @Test
    void anAdoptedClusterIsNotBrokenForPagesThatItsPlanDoesNotHave() throws Exception {
        build(3, "platform");
        ClusterDraft built = bench.planFiles().read(Path.of(plan)).draft();
        ClusterDraft.Network lan = built.network();
        bench.planFiles()
                .write(
                        built.withPlatform(built.platform().withScope("control-plane"))
                                .withNetwork(new ClusterDraft.Network(
                                        lan.subnet(),
                                        lan.gateway(),
                                        lan.dns(),
                                        lan.dhcp(),
                                        lan.vip(),
                                        lan.pool(),
                                        "192.168.5.219",
                                        lan.apiName())),
                        Path.of(plan));
        assertTrue(look(0, ProblemCode.API_UNREACHABLE).served());
    }

    /** @param times how often the API at the shared address answers with this problem */
    private Health look(int times, ProblemCode problem) throws Exception {
        ClusterSpec spec = Objects.requireNonNull(
                bench.check(bench.planFiles().read(Path.of(plan)).draft()).spec());
        late = times;
        Network network = over(
                Network.class,
                bench.network(),
                (method, first) ->
                        method.equals("api") && spec.addresses().vip().equals(first) && latePongs-- > 0
                                ? Optional.of(Optional.empty())
                                : Optional.empty());
        ClusterApis apis = over(ClusterApis.class, bench.homelab().apis(), (method, first) -> {
            if (!method.equals("open")) {
                return Optional.empty();
            }
            return Optional.of(over(ClusterApi.class, api(), (asked, any) -> {
                if (asked.equals("nodes") && late-- > 0) {
                    throw new ProblemException(Problem.blocking(problem, Map.of("host", "192.168.5.200")));
                }
                return Optional.empty();
            }));
        });
        return HealthLook.of(
                spec,
                new Ports(
                        bench.hosts(),
                        apis,
                        bench.homelab().artifacts(),
                        network,
                        bench.kubeconfigs(),
                        bench.kubeconfig("practice")),
                bench.clock().instant());
    }

    private interface Instead {
        /** Empty: as it is. */
        Optional<Object> of(String method, Object first) throws Exception;
    }

    private static <T> T over(Class<T> port, T real, Instead instead) {
        return port.cast(Proxy.newProxyInstance(
                port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> {
                    Optional<Object> other = instead.of(method.getName(), arguments == null ? "" : arguments[0]);
                    try {
                        return other.isPresent() ? other.get() : method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
