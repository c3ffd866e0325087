// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import dev.hearth.domain.net.AddressPlan;
import dev.hearth.domain.net.AddressRange;
import dev.hearth.domain.net.Cidr;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** MetalLB in layer 2 mode. */
public final class MetalLb {
    public static final String NAMESPACE = "metallb-system";
    /** Who asks for an address from a pool that is not handed out by itself. */
    public static final String ADDRESS_ANNOTATION = "metallb.io/loadBalancerIPs";

    private static final String API = "metallb.io/v1beta1";

    /** The pool of all that is not Traefik's. */
    public static final ObjectRef REST = new ObjectRef(API, "IPAddressPool", NAMESPACE, "lan");

    /** For documents, and in nobody's network (RFC 5737). */
    private static final AddressRange NOWHERE = AddressRange.of("192.0.2.1");

    private MetalLb() {}

    /** As upstream publishes it, in its order. */
    public static List<Manifest> install(List<Map<String, Object>> upstream) {
        return upstream.stream().map(Documents::manifest).toList();
    }

    /**
     * A pool for Traefik's one address, which nobody else can get, one for the rest when there is any, and the
     * announcement of both. The annotation alone would be no reservation: a Service made earlier could take the address
     * (docs/facts.md, MetalLB: pools).
     */
    public static List<Manifest> pools(AddressPlan plan) {
        List<Manifest> manifests = new ArrayList<>();
        manifests.add(pool(
                "traefik",
                List.of(AddressRange.single(plan.traefik())),
                Custom.map(
                        "autoAssign",
                        false,
                        "serviceAllocation",
                        Custom.map("priority", 1, "namespaces", List.of(Traefik.NAMESPACE)))));
        List<AddressRange> rest = plan.pool().minus(AddressRange.single(plan.traefik()));
        if (!rest.isEmpty()) {
            manifests.add(rest(rest));
        }
        List<String> pools =
                manifests.stream().map(manifest -> manifest.ref().name()).toList();
        manifests.add(Custom.resource(
                new ObjectRef(API, "L2Advertisement", NAMESPACE, "lan"), Custom.map("ipAddressPools", pools)));
        return List.copyOf(manifests);
    }

    /** @param ranges one or more */
    public static Manifest rest(List<AddressRange> ranges) {
        return pool(REST.name(), ranges, Custom.map("avoidBuggyIPs", true));
    }

    /** A pool that is right whatever pools there are: MetalLB refuses two that have an address in common. */
    public static Manifest trial() {
        return pool("hearth-trial", List.of(NOWHERE), Custom.map("autoAssign", false));
    }

    /** What an IPAddressPool gives out. */
    public static List<AddressRange> ranges(Map<String, Object> pool) {
        return pool.get("spec") instanceof Map<?, ?> spec && spec.get("addresses") instanceof List<?> addresses
                ? addresses.stream()
                        .map(String::valueOf)
                        .flatMap(text -> AddressRange.parse(text)
                                .or(() -> Cidr.parse(text).map(Cidr::range))
                                .stream())
                        .toList()
                : List.of();
    }

    private static Manifest pool(String name, List<AddressRange> ranges, Map<String, Object> more) {
        // MetalLB reads a range or a CIDR, never a single address
        List<String> addresses =
                ranges.stream().map(range -> range.first() + "-" + range.last()).toList();
        Map<String, Object> spec = Custom.map("addresses", addresses);
        spec.putAll(more);
        return Custom.resource(new ObjectRef(API, "IPAddressPool", NAMESPACE, name), spec);
    }
}
