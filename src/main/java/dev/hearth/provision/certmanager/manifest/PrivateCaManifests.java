// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.certmanager.manifest;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.manifest.CertManagerManifests;
import dev.hearth.manifest.CustomResources;
import java.util.List;
import java.util.Map;

/**
 * A private CA that cert-manager creates and stores. It issues certificates without a registered domain or a DNS
 * provider.
 */
public final class PrivateCaManifests {
    public static final ObjectRef ISSUER = CertManagerManifests.clusterIssuer("hearth-ca");
    public static final ObjectRef CERTIFICATE =
            new ObjectRef(CertManagerManifests.API, "Certificate", CertManagerManifests.NAMESPACE, "hearth-ca");
    /** The CA's Secret. Its {@code tls.crt} is the certificate that browsers must trust. */
    public static final ObjectRef SECRET = new ObjectRef("v1", "Secret", CertManagerManifests.NAMESPACE, "hearth-ca");

    public static final ObjectRef SELF_SIGNED_ISSUER = CertManagerManifests.clusterIssuer("hearth-selfsigned");

    /** The objects that Hearth creates for the private CA, except the CA's Secret, which devices trust. */
    public static final List<ObjectRef> OBJECTS = List.of(CERTIFICATE, ISSUER, SELF_SIGNED_ISSUER);

    /** Ten years, because a new CA must be installed on every device manually. */
    private static final String DURATION = "87600h0m0s";

    /** The limit ub-common-name from RFC 5280. */
    private static final int MAX_COMMON_NAME_LENGTH = 64;

    private PrivateCaManifests() {}

    /**
     * Returns the issuers and the CA certificate.
     *
     * @param clusterName the cluster name, which lets a user with two clusters tell their CAs apart
     */
    public static List<KubernetesManifest> manifests(String clusterName) {
        String commonName = "Hearth CA of " + clusterName;
        return List.of(
                CustomResources.create(SELF_SIGNED_ISSUER, CustomResources.orderedMap("selfSigned", Map.of())),
                CustomResources.create(
                        CERTIFICATE,
                        CustomResources.orderedMap(
                                "isCA",
                                true,
                                "commonName",
                                commonName.length() > MAX_COMMON_NAME_LENGTH
                                        ? commonName.substring(0, MAX_COMMON_NAME_LENGTH)
                                        : commonName,
                                "secretName",
                                SECRET.name(),
                                "duration",
                                DURATION,
                                "privateKey",
                                CustomResources.orderedMap(
                                        "algorithm", "ECDSA", "size", 256, "rotationPolicy", "Never"),
                                "issuerRef",
                                CertManagerManifests.issuerRef(SELF_SIGNED_ISSUER.name()))),
                CustomResources.create(
                        ISSUER,
                        CustomResources.orderedMap("ca", CustomResources.orderedMap("secretName", SECRET.name()))));
    }
}
