// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.argocd;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.manifest.ArgoCd;
import dev.hearth.manifest.PrivateAuthority;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The page that the repository's owner reads first; its words are in a resource. */
final class Readme {
    private static final String TEXTS = "/dev/hearth/texts/";

    private Readme() {}

    static String of(ClusterSpec spec, PlatformSpec platform) {
        boolean own = platform.certificates() instanceof CertificateSource.PrivateCa;
        return text(platform.git() instanceof GitTarget.Folder ? "folder-readme.md" : "repository-readme.md")
                // lines for one kind of certificates alone
                .replaceAll(own ? "\\{acme}.*\n" : "\\{ca}.*\n", "")
                .replaceAll("\\{(acme|ca)}", "")
                .replace("{cluster}", spec.name())
                .replace("{domain}", platform.domain())
                .replace("{argocd}", "https://" + platform.host(ArgoCd.HOST))
                .replace("{issuer}", PrivateAuthority.ISSUER.name())
                .replace("{vip}", spec.addresses().vip().toString());
    }

    private static String text(String name) {
        try (InputStream in = Readme.class.getResourceAsStream(TEXTS + name)) {
            if (in == null) {
                throw new IllegalStateException("no " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
