// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.domain.checksum.Sha256;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Computes the CA hash in a k3s token (docs/facts.md, k3s: CA hash). */
final class K3sCaHash {

    private K3sCaHash() {}

    /**
     * Hashes the root certificate of a bundle with several certificates, as a custom CA has. For a single certificate,
     * or a bundle without a chain to a root, k3s hashes the exact bytes of the file.
     */
    static String of(byte[] bundle) {
        try {
            List<X509Certificate> certificates =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(bundle))
                            .stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            Optional<X509Certificate> root = certificates.size() > 1 ? findRoot(certificates) : Optional.empty();
            return Sha256.hexOf(root.isPresent() ? root.get().getEncoded() : bundle);
        } catch (CertificateException e) {
            return Sha256.hexOf(bundle);
        }
    }

    /** Follows the issuers from the first certificate to a self-signed one among the others. */
    private static Optional<X509Certificate> findRoot(List<X509Certificate> certificates) {
        List<X509Certificate> candidates = new ArrayList<>(certificates.subList(1, certificates.size()));
        Optional<X509Certificate> issuer = findIssuer(certificates.getFirst(), candidates);
        while (issuer.isPresent() && !isSignedBy(issuer.get(), issuer.get())) {
            candidates.remove(issuer.get());
            issuer = findIssuer(issuer.get(), candidates);
        }
        return issuer;
    }

    private static Optional<X509Certificate> findIssuer(X509Certificate certificate, List<X509Certificate> candidates) {
        return candidates.stream()
                .filter(candidate -> isSignedBy(certificate, candidate))
                .findFirst();
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
