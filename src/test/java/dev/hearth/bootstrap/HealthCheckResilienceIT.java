// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.LocalNetwork;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.health.ClusterHealthCheck;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HealthCheckResilienceIT extends AbstractCommandTest {
    private int remainingApiFailures;
    private int remainingPingFailures;

    /** Observed on a busy machine: all three servers responded, but the VIP responded slightly late. */
    @Test
    void toleratesOneTimeout() throws Exception {
        build(3, "control-plane");
        assertEquals(
                ClusterHealth.Level.HEALTHY,
                checkHealth(1, ProblemCode.API_UNREACHABLE).level(true));
        assertFalse(checkHealth(99, ProblemCode.API_UNREACHABLE).apiReachable());
    }

    /** This happens with another cluster's kubeconfig. The cluster is not broken; it only does not report its state. */
    @Test
    void treatsApiThatRejectsRequestAsReachable() throws Exception {
        build(3, "control-plane");
        remainingPingFailures = 1;
        ClusterHealth health = checkHealth(99, ProblemCode.API_CERTIFICATE);
        assertTrue(health.apiReachable());
        assertEquals(3, health.healthyMembers());
    }

    /**
     * The plan reserves an ingress IP for later use. The cluster's actual ingress has a different IP, which Hearth was
     * never asked about.
     */
    @Test
    void ignoresIngressIpWhenPlanHasNoPlatform() throws Exception {
        build(3, "platform");
        ClusterDraft built = adapters.planFiles().read(Path.of(plan)).draft();
        ClusterDraft.Network lan = built.network();
        adapters.planFiles()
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
        assertTrue(checkHealth(0, ProblemCode.API_UNREACHABLE).ingressReachable());
    }

    /**
     * Runs a health check.
     *
     * @param times how many requests to the API server at the VIP fail with the given problem
     */
    private ClusterHealth checkHealth(int times, ProblemCode problem) throws Exception {
        ClusterSpec spec = Objects.requireNonNull(ClusterDraftValidator.validate(
                        adapters.planFiles().read(Path.of(plan)).draft())
                .spec());
        remainingApiFailures = times;
        LocalNetwork network = intercept(
                LocalNetwork.class,
                adapters.network(),
                (method, firstArgument) -> method.equals("pingApi")
                                && spec.addresses().vip().equals(firstArgument)
                                && remainingPingFailures-- > 0
                        ? Optional.of(Optional.empty())
                        : Optional.empty());
        KubernetesApiFactory apis =
                intercept(KubernetesApiFactory.class, adapters.homelab().apis(), (method, firstArgument) -> {
                    if (!method.equals("open")) {
                        return Optional.empty();
                    }
                    return Optional.of(intercept(KubernetesApi.class, api(), (apiMethod, any) -> {
                        if (apiMethod.equals("nodes") && remainingApiFailures-- > 0) {
                            throw new ProblemException(Problem.blocking(problem, Map.of("host", "192.168.5.200")));
                        }
                        return Optional.empty();
                    }));
                });
        return ClusterHealthCheck.checkLeniently(
                spec,
                new StepPorts(
                        adapters.hosts(),
                        apis,
                        adapters.homelab().artifacts(),
                        network,
                        adapters.kubeconfigs(),
                        adapters.kubeconfig("practice")),
                adapters.clock().instant());
    }

    private interface Interceptor {
        /** Returns the result to substitute, or empty to call the real method. */
        Optional<Object> resultFor(String method, Object firstArgument) throws Exception;
    }

    private static <T> T intercept(Class<T> port, T real, Interceptor interceptor) {
        return port.cast(Proxy.newProxyInstance(
                port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> {
                    Optional<Object> replacement =
                            interceptor.resultFor(method.getName(), arguments == null ? "" : arguments[0]);
                    try {
                        return replacement.isPresent() ? replacement.get() : method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
