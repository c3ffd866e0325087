// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import dev.hearth.domain.net.AddressRange;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.MetalLb;
import dev.hearth.port.Manifest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** MetalLB's own look at a pool: no address may be in two. */
final class PoolWebhook {
    private PoolWebhook() {}

    /** @throws ProblemException API_REJECTED */
    static void judge(Manifest object, PracticeCluster cluster) throws ProblemException {
        Optional<Manifest> other = cluster.objects().values().stream()
                .filter(each -> !each.ref().equals(object.ref()) && overlap(each, object))
                .findFirst();
        if (other.isPresent()) {
            throw Problem.blocking(
                            ProblemCode.API_REJECTED,
                            Map.of("address", "practice", "object", object.ref().toString()))
                    .detail(
                            "admission webhook \"ipaddresspoolvalidationwebhook.metallb.io\" denied the request: CIDR overlaps with pool "
                                    + other.get().ref().name())
                    .asException();
        }
    }

    private static boolean overlap(Manifest one, Manifest another) {
        return ranges(one).stream().anyMatch(range -> ranges(another).stream().anyMatch(range::overlaps));
    }

    private static List<AddressRange> ranges(Manifest object) {
        return object.ref().kind().equals(MetalLb.REST.kind()) ? MetalLb.ranges(Documents.content(object)) : List.of();
    }
}
