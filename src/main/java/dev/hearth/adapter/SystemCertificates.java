// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Loads the CA certificates from the operating system's trust store. */
final class SystemCertificates {
    /**
     * The JDK's key store types for macOS (user and system) and Windows, followed by the bundle files of Debian and
     * Arch, Fedora, openSUSE and Alpine.
     */
    static final List<String> LOCATIONS = List.of(
            "KeychainStore",
            "KeychainStore-ROOT",
            "Windows-ROOT",
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private SystemCertificates() {}

    /**
     * @param locations key store types and bundle files; only the first file that exists is read, because it contains
     *     all certificates
     */
    static List<X509Certificate> load(List<String> locations) {
        List<X509Certificate> certificates = new ArrayList<>();
        for (String location : locations) {
            try {
                // The bundle files are Unix paths, so this condition skips them on Windows, where any user could create
                // a file at such a path.
                if (location.startsWith(File.separator)) {
                    certificates.addAll(parsePem(Files.readString(Path.of(location), StandardCharsets.ISO_8859_1)));
                    break;
                }
                KeyStore store = KeyStore.getInstance(location);
                store.load(null, null);
                for (String alias : Collections.list(store.aliases())) {
                    if (store.isCertificateEntry(alias)) {
                        certificates.add((X509Certificate) store.getCertificate(alias));
                    }
                }
            } catch (GeneralSecurityException | IOException e) {
                // This location belongs to another operating system.
            }
        }
        return certificates;
    }

    /**
     * Parses a PEM bundle, skipping certificates that the JDK does not support.
     *
     * @param pem concatenated certificates, with any text in between
     */
    static List<X509Certificate> parsePem(String pem) {
        List<X509Certificate> certificates = new ArrayList<>();
        ByteArrayInputStream input = new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1));
        while (input.available() > 0) {
            try {
                certificates.add((X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(input));
            } catch (CertificateException e) {
                // Skip the unsupported certificate. The next one may be valid.
            }
        }
        return certificates;
    }
}
