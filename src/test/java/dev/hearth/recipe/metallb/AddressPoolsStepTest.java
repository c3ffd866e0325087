// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.metallb;

import static dev.hearth.recipe.shared.PlayedPort.port;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Patience;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.MetalLb;
import dev.hearth.node.NodeFacts;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.recipe.shared.ApplyStep;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.PlatformIds;
import dev.hearth.recipe.shared.PlayedCluster;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.Standing;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Somebody answers for 192.168.5.201, which is to be Traefik's. */
class AddressPoolsStepTest {
    private static final String MAC = "b8:27:eb:99:00:aa";
    private final PlayedCluster world = new PlayedCluster();
    private final ClusterSpec spec = PlayedCluster.spec(ClusterDraft.Recovery.empty());

    @BeforeEach
    void stands() {
        world.outputs = world.outputs.with(Keys.STANDING, new Standing(spec.firstServer(), true));
    }

    @Test
    void anAddressIsAskedForUnlessTheClusterHasAnnouncedThisOne() throws Exception {
        assertEquals(ProblemCode.POOL_ADDRESS_TAKEN, refused());
        announces("192.168.5.210-192.168.5.210");
        assertEquals(ProblemCode.POOL_ADDRESS_TAKEN, refused());
        announces("192.168.5.201-192.168.5.201");
        step().act(world);
        assertEquals(
                Set.copyOf(MetalLb.pools(spec.addresses())), Set.copyOf(world.applied), "side by side, in any order");
    }

    @Test
    void aMachineOfTheClusterIsNoStranger() throws Exception {
        announces("192.168.5.210-192.168.5.210");
        world.outputs = world.outputs.with(
                Keys.facts("node1"), NodeFacts.parse("node1", "survey=1\nnet.link=eth0 " + MAC + " 1500\nend=ok\n"));
        step().act(world);
        assertEquals(
                Set.copyOf(MetalLb.pools(spec.addresses())), Set.copyOf(world.applied), "side by side, in any order");
    }

    private void announces(String range) {
        world.put(Documents.manifest(Documents.parse(
                        "apiVersion: metallb.io/v1beta1\nkind: IPAddressPool\nmetadata: {name: traefik, namespace: metallb-system}\nspec: {addresses: ["
                                + range + "]}\n")
                .getFirst()));
    }

    private ProblemCode refused() {
        return assertThrows(ProblemException.class, () -> step().act(world))
                .problem()
                .code();
    }

    private AddressPoolsStep step() {
        RemoteHost host = port(RemoteHost.class, (name, arguments) -> new CommandResult(0, MAC + "\n", ""));
        Ports all = world.ports();
        Ports ports = new Ports(
                port(RemoteHosts.class, (name, arguments) -> host),
                all.apis(),
                all.artifacts(),
                all.network(),
                all.kubeconfigs(),
                all.kubeconfig());
        return new AddressPoolsStep(
                new ApplyStep(
                        NodeStepInfo.onCluster(PlatformIds.ADDRESS_POOLS, "metallb", Patience.none(""), List.of()),
                        context -> MetalLb.pools(spec.addresses()),
                        spec,
                        ports),
                spec,
                ports);
    }
}
