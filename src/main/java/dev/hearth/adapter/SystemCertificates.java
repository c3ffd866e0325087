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

/** The authorities that the system keeps for all of its programs. */
final class SystemCertificates {
    /**
     * Java's names for those of macOS, the user's and the system's, and of Windows; then the files of Debian and Arch,
     * Fedora, openSUSE, Alpine.
     */
    static final List<String> PLACES = List.of(
            "KeychainStore",
            "KeychainStore-ROOT",
            "Windows-ROOT",
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private SystemCertificates() {}

    /** @param places stores by Java's names, and files, of which the first that is there has all */
    static List<X509Certificate> all(List<String> places) {
        List<X509Certificate> all = new ArrayList<>();
        for (String place : places) {
            try {
                // Not so on Windows, where anybody could make such a file.
                if (place.startsWith(File.separator)) {
                    all.addAll(read(Files.readString(Path.of(place), StandardCharsets.ISO_8859_1)));
                    break;
                }
                KeyStore store = KeyStore.getInstance(place);
                store.load(null, null);
                for (String alias : Collections.list(store.aliases())) {
                    if (store.isCertificateEntry(alias)) {
                        all.add((X509Certificate) store.getCertificate(alias));
                    }
                }
            } catch (GeneralSecurityException | IOException e) {
                // that is another system's
            }
        }
        return all;
    }

    /**
     * @param pem certificates one after the other, and whatever stands in between; those of a kind that Java does not
     *     know are left out
     */
    static List<X509Certificate> read(String pem) {
        List<X509Certificate> read = new ArrayList<>();
        ByteArrayInputStream rest = new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1));
        while (rest.available() > 0) {
            try {
                read.add((X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(rest));
            } catch (CertificateException e) {
                // the next one may be whole
            }
        }
        return read;
    }
}
