// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * The certificates that k3s signs for its own parts and for the kubeconfig. They hold for a year, and k3s renews them
 * only when it starts shortly before their end (docs/facts.md, k3s: ageing). The one that its port 6443 shows tells
 * nothing of them: that one renews itself.
 */
public final class K3sCertificate {
    /**
     * With less than this left, a start renews them. k3s says 120 days, releases before May 2025 say 90 (k3s
     * documentation, "k3s certificate"); two days less, because clocks differ.
     */
    public static final Duration RENEWABLE = Duration.ofDays(88);

    /** With less than this left nobody has restarted k3s in time, and people are told. */
    private static final Duration DUE = Duration.ofDays(60);

    private static final String CLIENT = "client-certificate-data:";

    private K3sCertificate() {}

    /**
     * When it ends.
     *
     * @param base64 of a certificate, or of its PEM; of several there the first counts
     * @return empty for what is none
     */
    static Optional<Instant> end(String base64) {
        try {
            var in = new ByteArrayInputStream(Base64.getDecoder().decode(base64));
            return CertificateFactory.getInstance("X.509").generateCertificate(in)
                            instanceof X509Certificate certificate
                    ? Optional.of(certificate.getNotAfter().toInstant())
                    : Optional.empty();
        } catch (CertificateException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** When the client certificate in a kubeconfig ends; empty when it has none that can be read. */
    public static Optional<Instant> end(Secret kubeconfig) {
        return kubeconfig
                .revealText()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith(CLIENT))
                .findFirst()
                .flatMap(line ->
                        end(line.substring(CLIENT.length()).replace("\"", "").strip()));
    }

    /** When k3s's certificates end, as a kubeconfig of theirs tells, where that is due; empty while there is time. */
    public static Optional<LocalDate> due(Secret kubeconfig, Instant now) {
        return end(kubeconfig)
                .filter(until -> until.isBefore(now.plus(DUE)))
                .map(until -> LocalDate.ofInstant(until, ZoneOffset.UTC));
    }

    /** Whether a start of k3s makes a newer one than this by now. */
    public static boolean renewable(Secret kubeconfig, Instant now) {
        return end(kubeconfig)
                .filter(until -> until.isBefore(now.plus(RENEWABLE)))
                .isPresent();
    }

    /**
     * Why a cluster refuses a kubeconfig, when it is because that has ended.
     *
     * @param place where the kubeconfig is
     */
    public static Optional<Problem> ended(Secret kubeconfig, String place, Instant now) {
        return end(kubeconfig)
                .filter(until -> until.isBefore(now))
                .map(until -> Problem.blocking(
                        ProblemCode.K3S_CERTIFICATE_ENDED, Map.of("place", place, "until", until.toString())));
    }
}
