// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A plan of all that Hearth can build: certificates through Route 53 with the key that cert-manager's page asks for,
 * Argo CD on a repository over SSH.
 */
final class WholePlatform {
    static final String DOMAIN = "home.example.com";

    private WholePlatform() {}

    /** Hearth at the desk with a plan for three machines. */
    static HearthAtDesk at(Path folder) throws IOException {
        HearthAtDesk hearth = new HearthAtDesk(folder);
        hearth.secret("dns/credential", leastUser().get("secret_access_key").asText());
        hearth.secret("recovery/passphrase", "correct horse battery staple nine");
        plan(hearth, folder, 3);
        return hearth;
    }

    /** What is the same of every machine of the lab is accepted, of one that may be added later too. */
    static void plan(HearthAtDesk hearth, Path folder, int nodes) throws IOException {
        hearth.plan(
                nodes,
                """
                certificates:
                  domain: %s
                  email: ann@lab.example
                  provider: route53
                  route53: {access-key-id: %s}
                git:
                  place: git@git.lab.example:homelab.git
                  key: %s
                recovery:
                  file: %s
                  kept-at: a drawer
                """.formatted(
                                DOMAIN,
                                leastUser().get("access_key_id").asText(),
                                Lab.STATE.resolve("world/git_ed25519"),
                                folder.resolve("home.kit.age")),
                List.of("releases: " + Lab.STATE.resolve("mirror/releases-upstream.yaml")));
    }

    private static JsonNode leastUser() throws IOException {
        for (JsonNode user : new ObjectMapper()
                .readTree(Lab.STATE.resolve("world/accounts.json").toFile())
                .at("/route53/users")) {
            if (user.get("role").asText().equals("least")) {
                return user;
            }
        }
        throw new IllegalStateException("the world has no such user");
    }
}
