// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.DraftFixtures;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.ProbeResult;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DetectClusterStepTest {
    /** A two-node cluster may have lost its third node. It already exists and must keep working. */
    @Test
    void requiresThreeNodesForHaArgoCdOnlyInNewCluster() throws Exception {
        ClusterDraft three = DraftFixtures.validDraft()
                .withPlatform(ClusterDraft.Platform.empty().withHighAvailability("yes"));
        ClusterSpec two = Objects.requireNonNull(
                ClusterDraftValidator.validate(three.withNodes(three.nodes().subList(0, 2)))
                        .spec());
        FakeControlPlane fake = new FakeControlPlane().withFacts(1, "").withFacts(2, "");
        ProbeResult.Impossible blocked =
                assertInstanceOf(ProbeResult.Impossible.class, new DetectClusterStep(two, fake.ports()).probe(fake));
        assertEquals(ProblemCode.HIGH_AVAILABILITY_NODES, blocked.problem().code());
        assertInstanceOf(
                ProbeResult.Satisfied.class,
                new DetectClusterStep(
                                Objects.requireNonNull(
                                        ClusterDraftValidator.validate(three).spec()),
                                fake.withFacts(3, "").ports())
                        .probe(fake));
        fake.withFacts(1, "old.config=home\nold.data=server\n").withFacts(2, "old.config=home\nold.data=server\n");
        assertInstanceOf(ProbeResult.Satisfied.class, new DetectClusterStep(two, fake.ports()).probe(fake));
    }

    /**
     * The first server initialises a new cluster whenever it starts without its data. The majority is taken to be
     * right.
     */
    @ParameterizedTest
    @CsvSource({
        "new,old,old,SERVER_BEGAN_ANEW,node1",
        "old,new,old,NODE_FOREIGN_K3S,node2",
        "new,old,,SERVERS_DIVIDED,",
        "new,old,odd,SERVERS_DIVIDED,"
    })
    void reportsServerWhoseCaDiffersFromMajority(
            String first, String second, String third, ProblemCode code, String expectedNode) throws Exception {
        FakeControlPlane fake = new FakeControlPlane()
                .withFacts(1, surveyWithCa(first))
                .withFacts(2, surveyWithCa(second))
                .withFacts(3, third == null ? "" : surveyWithCa(third));
        Problem blocked = assertInstanceOf(
                        ProbeResult.Impossible.class,
                        new DetectClusterStep(FakeControlPlane.spec(), fake.ports()).probe(fake))
                .problem();
        assertEquals(code, blocked.code());
        assertEquals(expectedNode, blocked.args().get("node"));
        assertTrue(String.valueOf(blocked.args().get("found")).startsWith("node1"), blocked.args()::toString);
    }

    private static String surveyWithCa(String caHash) {
        return "old.config=home\nold.unit=k3s active\nold.data=server\nold.data=etcd\nold.authority=" + caHash + "\n";
    }
}
