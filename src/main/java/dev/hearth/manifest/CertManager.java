// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.OutsideService;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** cert-manager with the names of all that Hearth has it do. */
public final class CertManager {
    public static final String NAMESPACE = "cert-manager";
    public static final String API = "cert-manager.io/v1";
    public static final String ACME_API = "acme.cert-manager.io/v1";
    public static final ObjectRef CONTROLLER = new ObjectRef("apps/v1", "Deployment", NAMESPACE, "cert-manager");
    /** What Traefik serves. */
    public static final ObjectRef WILDCARD = certificate("wildcard");
    /** Proves the way to a certificate where that costs nothing; nobody serves it. */
    public static final ObjectRef STAGING = certificate("wildcard-staging");

    public static final ObjectRef STAGING_SECRET =
            new ObjectRef("v1", "Secret", Traefik.NAMESPACE, "wildcard-staging-tls");
    /** What cert-manager notes on the Secret of a certificate, and goes by when it finds one. */
    public static final String ANNOTATIONS = "cert-manager.io/";

    public static final String ISSUER_NAME = ANNOTATIONS + "issuer-name";
    /** On the staging certificate: which way it has proved. */
    public static final String WAY = "hearth.dev/way";

    private static final String RESOLVERS = "--dns01-recursive-nameservers";
    /**
     * For the search for a zone and its name servers, which then are asked for the proof: where a router answers for
     * the domain by itself, the cluster's own would never find them. The next one is asked where one does not answer: a
     * router may let nobody ask others (docs/facts.md, cert-manager: name servers).
     */
    private static final String PUBLIC_FIRST = RESOLVERS + "=1.1.1.1:53,8.8.8.8:53,kube-dns.kube-system:53";

    /**
     * For a CA of the home's own, which signs what it is asked for; ACME servers decide on their own (docs/facts.md,
     * cert-manager: usages).
     */
    private static final List<String> USAGES = List.of("digital signature", "key encipherment", "server auth");

    private CertManager() {}

    /**
     * As upstream publishes it, in its order.
     *
     * @param world whether public resolvers are asked before the home's
     */
    public static List<Manifest> install(List<Map<String, Object>> upstream, boolean world) {
        if (world) {
            Arguments.add(upstream, CONTROLLER, List.of(PUBLIC_FIRST));
        }
        return upstream.stream().map(Documents::manifest).toList();
    }

    /** Whether the controller that is there asks public resolvers, as {@link #install} has it. */
    public static boolean asksWorld(LiveObject controller) {
        return controller
                .items("spec", "template", "spec", "containers")
                .toString()
                .contains(RESOLVERS);
    }

    /** An object that is right and asks nothing of anybody. */
    public static Manifest trial() {
        return Custom.resource(
                new ObjectRef(API, "Issuer", NAMESPACE, "hearth-trial"), Custom.map("selfSigned", Map.of()));
    }

    /** The certificate that Traefik serves, and the namespace that it is in. */
    public static List<Manifest> wildcard(PlatformSpec platform, ObjectRef issuer) {
        Map<String, Object> spec = certificate(Traefik.CERTIFICATE.name(), issuer, names(platform));
        if (platform.certificates() instanceof CertificateSource.PrivateCa) {
            spec.put("usages", USAGES);
        }
        return List.of(Traefik.namespace(), Custom.resource(WILDCARD, spec));
    }

    /**
     * A wildcard does not cover the domain itself. With a CA of the home's own each page is named too: home.arpa is a
     * public suffix, and Chrome, Edge and Brave take no wildcard directly under one.
     */
    private static List<String> names(PlatformSpec platform) {
        List<String> names = new ArrayList<>(List.of(platform.wildcard(), platform.domain()));
        if (platform.certificates() instanceof CertificateSource.PrivateCa) {
            names.addAll(pages(platform));
        }
        return names;
    }

    /** Names of the pages that Hearth makes. */
    public static List<String> pages(PlatformSpec platform) {
        return Stream.concat(
                        Stream.of(ArgoCd.HOST, Traefik.HOST),
                        platform.services().stream().map(OutsideService::name))
                .map(platform::host)
                .toList();
    }

    /**
     * For the wildcard alone: the domain itself is proved by the same record, and cert-manager never takes two
     * challenges of one record at a time (its documentation, Challenge Scheduling): each costs a minute or more.
     *
     * @param way what it proves, as text: with another one it has to be proved anew
     */
    public static List<Manifest> staging(PlatformSpec platform, ObjectRef issuer, String way) {
        Map<String, Object> certificate = Documents.content(
                Custom.resource(STAGING, certificate(STAGING_SECRET.name(), issuer, List.of(platform.wildcard()))));
        Documents.at(certificate, "metadata", "annotations").put(WAY, way);
        return List.of(Traefik.namespace(), Documents.manifest(certificate));
    }

    /** Without a duration: ACME servers decide on their own. */
    private static Map<String, Object> certificate(String secret, ObjectRef issuer, List<String> names) {
        return Custom.map("secretName", secret, "dnsNames", names, "issuerRef", issuer(issuer.name()));
    }

    static ObjectRef clusterIssuer(String name) {
        return new ObjectRef(API, "ClusterIssuer", "", name);
    }

    static Map<String, Object> issuer(String name) {
        return Custom.map("group", "cert-manager.io", "kind", "ClusterIssuer", "name", name);
    }

    private static ObjectRef certificate(String name) {
        return new ObjectRef(API, "Certificate", Traefik.NAMESPACE, name);
    }
}
