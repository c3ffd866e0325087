// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Drafts;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.Probe;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandingStepTest {
    /** One of two nodes may have been the third's: its cluster stands, and goes on. */
    @Test
    void aHighlyAvailableArgoCdBeginsOnThreeNodesAndSurvivesOnTwo() throws Exception {
        ClusterDraft three =
                Drafts.good().withPlatform(ClusterDraft.Platform.empty().withHighAvailability("yes"));
        ClusterSpec two = Objects.requireNonNull(
                ClusterDrafts.check(three.withNodes(three.nodes().subList(0, 2)))
                        .spec());
        Played world = new Played().facts(1, "").facts(2, "");
        Probe.Impossible refused =
                assertInstanceOf(Probe.Impossible.class, new StandingStep(two, world.ports()).probe(world));
        assertEquals(ProblemCode.HIGH_AVAILABILITY_NODES, refused.problem().code());
        assertInstanceOf(
                Probe.Satisfied.class,
                new StandingStep(
                                Objects.requireNonNull(
                                        ClusterDrafts.check(three).spec()),
                                world.facts(3, "").ports())
                        .probe(world));
        world.facts(1, "old.config=home\nold.data=server\n").facts(2, "old.config=home\nold.data=server\n");
        assertInstanceOf(Probe.Satisfied.class, new StandingStep(two, world.ports()).probe(world));
    }

    /** The first server begins a cluster whenever it starts without its data; the others are many, and right. */
    @ParameterizedTest
    @CsvSource({
        "new,old,old,SERVER_BEGAN_ANEW,node1",
        "old,new,old,NODE_FOREIGN_K3S,node2",
        "new,old,,SERVERS_DIVIDED,",
        "new,old,odd,SERVERS_DIVIDED,"
    })
    void theServerOfAnotherClusterThanMostIsTheOneThatIsNamed(
            String first, String second, String third, ProblemCode code, String named) throws Exception {
        Played world =
                new Played().facts(1, has(first)).facts(2, has(second)).facts(3, third == null ? "" : has(third));
        Problem refused = assertInstanceOf(
                        Probe.Impossible.class, new StandingStep(Played.spec(), world.ports()).probe(world))
                .problem();
        assertEquals(code, refused.code());
        assertEquals(named, refused.args().get("node"));
        assertTrue(String.valueOf(refused.args().get("found")).startsWith("node1"), refused.args()::toString);
    }

    private static String has(String authority) {
        return "old.config=home\nold.unit=k3s active\nold.data=server\nold.data=etcd\nold.authority=" + authority
                + "\n";
    }
}
