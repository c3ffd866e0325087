// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.metallb;

import dev.hearth.domain.net.AddressPlan;
import dev.hearth.domain.net.AddressRange;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.manifest.MetalLb;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.LiveObject;
import java.time.Duration;
import java.util.List;

/**
 * MetalLB refuses two pools that have an address in common, on the way from one plan to the next too: so the rest gives
 * up what it loses, then Traefik's pool moves, and the rest can take what it gains.
 */
final class PoolRoom {
    /** The webhook knows the other pools from its cache. */
    private static final Duration HEARD = Duration.ofSeconds(1);

    private PoolRoom() {}

    /**
     * Where the owner's own pool is in the way, nothing is changed: what goes on using the rest would lose its
     * addresses for nothing.
     */
    static void make(AddressPlan plan, ClusterApi api, StepContext context)
            throws ProblemException, InterruptedException {
        for (LiveObject other :
                api.objects().list(MetalLb.REST.apiVersion(), MetalLb.REST.kind(), MetalLb.NAMESPACE, "")) {
            boolean ours = other.ref().equals(MetalLb.REST)
                    || other.ref().equals(MetalLb.pools(plan).getFirst().ref());
            if (!ours && MetalLb.ranges(other.content()).stream().anyMatch(plan.pool()::overlaps)) {
                return;
            }
        }
        List<AddressRange> wanted = plan.pool().minus(AddressRange.single(plan.traefik()));
        List<AddressRange> before = api.objects()
                .get(MetalLb.REST)
                .map(pool -> MetalLb.ranges(pool.content()))
                .orElse(List.of());
        List<AddressRange> kept = before.stream()
                .flatMap(range -> wanted.stream().flatMap(next -> range.intersection(next).stream()))
                .toList();
        if (kept.isEmpty()) {
            api.objects().delete(MetalLb.REST);
        } else {
            api.apply(MetalLb.rest(kept));
        }
        context.pause(HEARD);
        api.apply(MetalLb.pools(plan).getFirst());
        context.pause(HEARD);
    }
}
