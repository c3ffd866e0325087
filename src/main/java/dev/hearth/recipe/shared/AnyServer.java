// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.port.ClusterApi;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's API at whichever address answers: the VIP, then each server. One server without power keeps nobody
 * waiting for it.
 */
public final class AnyServer {
    /** Another address may still be a server of this cluster. */
    private static final Set<ProblemCode> NOT_HERE = Set.of(
            ProblemCode.API_UNREACHABLE,
            ProblemCode.API_CERTIFICATE,
            ProblemCode.API_CERTIFICATE_TIME,
            ProblemCode.API_NOT_KUBERNETES);

    private AnyServer() {}

    /** What is asked; asked again elsewhere when there is no answer. */
    @FunctionalInterface
    public interface Question<T> {
        T of(ClusterApi api) throws ProblemException, InterruptedException;
    }

    /** @throws ProblemException as {@link ClusterApi}; when nobody answers, what came of the last address */
    public static <T> T ask(ClusterSpec spec, Ports ports, StepContext context, Question<T> question)
            throws ProblemException, InterruptedException {
        return ask(spec, ports, context, context.require(Keys.KUBECONFIG), question);
    }

    /** For who has just read the kubeconfig. */
    public static <T> T ask(ClusterSpec spec, Ports ports, StepContext context, Secret kubeconfig, Question<T> question)
            throws ProblemException, InterruptedException {
        return ask(addresses(spec, context), ports, kubeconfig, question);
    }

    /** Of a cluster that stands, for who asks without a run. */
    public static <T> T ask(ClusterSpec spec, Ports ports, Secret kubeconfig, Question<T> question)
            throws ProblemException, InterruptedException {
        return ask(all(spec, spec.addresses().vip().toString()), ports, kubeconfig, question);
    }

    private static <T> T ask(Set<String> addresses, Ports ports, Secret kubeconfig, Question<T> question)
            throws ProblemException, InterruptedException {
        @Nullable ProblemException last = null;
        for (String address : addresses) {
            try {
                return question.of(ports.apis().open(address, kubeconfig));
            } catch (ProblemException e) {
                if (!silent(e)) {
                    throw e;
                }
                last = e;
            }
        }
        throw Optional.ofNullable(last).orElseThrow();
    }

    /** Whether this came of asking because nobody answered for the cluster. */
    static boolean silent(ProblemException e) {
        return NOT_HERE.contains(e.problem().code());
    }

    /**
     * While the cluster begins there is one server and no VIP: asking others would only wait for silence. One that was
     * cut short before kube-vip, or has lost it, has no VIP either, and every question would wait three seconds there:
     * its server is asked first.
     */
    private static Set<String> addresses(ClusterSpec spec, StepContext context) {
        Standing standing = context.require(Keys.STANDING);
        String vip = spec.addresses().vip().toString();
        String lead = standing.lead().address().toString();
        if ((standing.begun() && carried(spec, context))
                || context.find(Keys.VIP).isPresent()) {
            return all(spec, vip, lead);
        }
        return standing.begun() ? all(spec, lead, vip) : Set.of(lead);
    }

    /** Whether a server had the VIP when it was looked at. */
    private static boolean carried(ClusterSpec spec, StepContext context) {
        return spec.servers().stream()
                .anyMatch(server -> context.find(Keys.facts(server.name()))
                        .flatMap(facts -> facts.interfaceOf(spec.addresses().vip()))
                        .isPresent());
    }

    private static Set<String> all(ClusterSpec spec, String... before) {
        return Stream.concat(
                        Stream.of(before),
                        spec.servers().stream().map(NodeSpec::address).map(Object::toString))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
