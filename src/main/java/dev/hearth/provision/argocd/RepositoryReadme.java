// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.argocd;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.manifest.ArgoCdManifests;
import dev.hearth.manifest.PrivateCaManifests;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Renders the README of the GitOps repository from a template resource. */
final class RepositoryReadme {
    private static final String TEMPLATE_DIRECTORY = "/dev/hearth/texts/";

    private RepositoryReadme() {}

    static String render(ClusterSpec spec, PlatformSpec platform) {
        boolean privateCa = platform.certificates() instanceof CertificateSource.PrivateCa;
        return loadTemplate(platform.git() instanceof GitTarget.Folder ? "folder-readme.md" : "repository-readme.md")
                // Drop the lines that apply only to the other certificate source.
                .replaceAll(privateCa ? "\\{acme}.*\n" : "\\{ca}.*\n", "")
                .replaceAll("\\{(acme|ca)}", "")
                .replace("{cluster}", spec.name())
                .replace("{domain}", platform.domain())
                .replace("{argocd}", "https://" + platform.host(ArgoCdManifests.HOST))
                .replace("{issuer}", PrivateCaManifests.ISSUER.name())
                .replace("{vip}", spec.addresses().vip().toString());
    }

    private static String loadTemplate(String name) {
        try (InputStream in = RepositoryReadme.class.getResourceAsStream(TEMPLATE_DIRECTORY + name)) {
            if (in == null) {
                throw new IllegalStateException("no " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
