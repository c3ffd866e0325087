// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.kubevip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.port.LocalNetwork;
import dev.hearth.provision.context.OutputKeys;
import dev.hearth.provision.k3s.FakeControlPlane;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Only a response with this cluster's CA and with the VIP as a SAN counts. */
class AwaitVipStepTest {
    private static final List<String> SANS_WITH_VIP = List.of("10.43.0.1", "192.168.5.200");
    private final FakeControlPlane fake = new FakeControlPlane();

    private ProbeResult probe(boolean pong, List<String> sans, String ca) throws Exception {
        fake.apiResponse = Optional.of(new LocalNetwork.ApiPingResult(pong, sans, ca));
        return new AwaitVipStep(FakeControlPlane.spec(), fake.ports()).probe(fake);
    }

    @Test
    void acceptsResponseWithOwnCa() throws Exception {
        ProbeResult.Satisfied found =
                assertInstanceOf(ProbeResult.Satisfied.class, probe(true, SANS_WITH_VIP, FakeControlPlane.CA));
        assertEquals(
                Ipv4.of("192.168.5.200"), found.outputs().find(OutputKeys.VIP).orElseThrow());
    }

    @Test
    void rejectsOtherCaAndReportsBothHashes() throws Exception {
        ProbeResult.Impossible blocked =
                assertInstanceOf(ProbeResult.Impossible.class, probe(true, SANS_WITH_VIP, "ff00".repeat(16)));
        assertEquals(ProblemCode.VIP_OTHER_CERTIFICATE, blocked.problem().code());
        assertEquals("ff00ff00ff00", String.valueOf(blocked.problem().args().get("found")));
        assertEquals("ab12ab12ab12", String.valueOf(blocked.problem().args().get("required")));
    }

    @Test
    void reportsPodFailureWhenVipIsUnreachable() throws Exception {
        putObject("apps/v1", "DaemonSet", "kube-vip-ds", "spec: {selector: {matchLabels: {app: kube-vip}}}");
        putObject(
                "v1",
                "Pod",
                "kube-vip-ds-x",
                "spec: {nodeName: node1}\nstatus: {containerStatuses: [{name: kube-vip, image: ghcr.io/kube-vip/kube-vip, "
                        + "state: {waiting: {reason: ErrImagePull, message: 429 Too Many Requests}}}]}");
        ProbeResult.Stalled found = assertInstanceOf(
                ProbeResult.Stalled.class, new AwaitVipStep(FakeControlPlane.spec(), fake.ports()).probe(fake));
        assertEquals(ProblemCode.IMAGE_RATE_LIMITED, found.suspectedCause().code());
        assertEquals("192.168.5.200 silent, lease node1, ErrImagePull ghcr.io/kube-vip/kube-vip", found.reason());
    }

    private void putObject(String version, String kind, String name, String rest) {
        ObjectRef ref = new ObjectRef(version, kind, "kube-system", name);
        fake.objects.objects.put(
                ref,
                new LiveObject(
                        ref,
                        YamlDocuments.parse(
                                        "metadata: {name: %s, namespace: kube-system, labels: {app: kube-vip}}\n%s\n"
                                                .formatted(name, rest))
                                .getFirst()));
    }

    @Test
    void waitsOnTimeoutStartingServerOrMissingSan() throws Exception {
        assertInstanceOf(ProbeResult.Needed.class, new AwaitVipStep(FakeControlPlane.spec(), fake.ports()).probe(fake));
        assertInstanceOf(ProbeResult.Needed.class, probe(false, SANS_WITH_VIP, ""));
        assertInstanceOf(ProbeResult.Needed.class, probe(true, List.of("10.43.0.1"), FakeControlPlane.CA));
    }
}
