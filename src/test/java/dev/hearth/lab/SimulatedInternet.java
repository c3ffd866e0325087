// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The downloads, ACME servers, Route 53 account and Git host of the offline lab. */
final class SimulatedInternet {
    /** The directory that was given to {@code lab setup --offline}. */
    static final Path SOURCE = Lab.STATE.resolve("offline");
    /** Lists the versions that the offline lab serves, which differ from those that Hearth ships. */
    static final Path RELEASES = Lab.STATE.resolve("mirror/releases-upstream.yaml");

    static final Path TRUST_STORE = Lab.STATE.resolve("world/truststore.p12");
    static final Path CA_CERTIFICATE = Lab.STATE.resolve("ca/ca.crt");
    static final Path ACME_PRODUCTION_ROOT = Lab.STATE.resolve("world/acme-production-root.pem");
    static final String GIT_URL = "git@git.lab.example:homelab.git";
    static final Path GIT_KEY = Lab.STATE.resolve("world/git_ed25519");

    private static final String CHALLENGE = "_acme-challenge.home.example.com.";
    private static final Path GIT_REPOSITORY = Lab.STATE.resolve("world/git/homelab.git");
    private static final Path ACCOUNTS = Lab.STATE.resolve("world/accounts.json");
    private static final ObjectMapper JSON = new ObjectMapper();

    private SimulatedInternet() {}

    /** Empties the Git repository and removes a delegation of the DNS-01 challenge. */
    static void reset() throws IOException {
        Lab.execute(List.of(SOURCE.resolve("world/world").toString(), "git-reset"));
        updateZone("update delete " + CHALLENGE + " CNAME");
    }

    /** Points the domain's {@code _acme-challenge} name at a name in another zone. */
    static void delegateChallenge(String target) throws IOException {
        updateZone("update add " + CHALLENGE + " 30 CNAME " + target + ".");
    }

    private static void updateZone(String command) throws IOException {
        JsonNode tsig = JSON.readTree(Lab.STATE.resolve("world/tsig.json").toFile());
        Path script = Files.writeString(Lab.STATE.resolve("nsupdate.txt"), """
                server %s
                key %s:%s %s
                zone home.example.com.
                %s
                send
                """.formatted(
                        tsig.get("server").asText(),
                        tsig.at("/key/algorithm").asText(),
                        tsig.at("/key/name").asText(),
                        tsig.at("/key/secret").asText(),
                        command));
        Lab.run("exec", "nsupdate", script.toString());
    }

    /** Returns the ID of the latest commit in the Git host's repository. */
    static String gitHead() {
        return Lab.execute(List.of("git", "--git-dir=" + GIT_REPOSITORY, "rev-parse", "main"))
                .strip();
    }

    static String readFromGit(String path) {
        return Lab.execute(List.of("git", "--git-dir=" + GIT_REPOSITORY, "show", "main:" + path));
    }

    /** Pushes files as the cluster's owner would, from a new clone in the given directory. */
    static void push(Path directory, Map<String, String> files) throws IOException {
        Path clone = Files.createTempDirectory(directory, "clone");
        git(clone, "clone", "--branch=main", GIT_URL, ".");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = clone.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        git(clone, "add", ".");
        git(
                clone,
                "-c",
                "user.name=Lab",
                "-c",
                "user.email=lab@example.com",
                "commit",
                "--allow-empty",
                "-m",
                "Add an app");
        git(clone, "push");
    }

    private static void git(Path clone, String... arguments) {
        String ssh = "core.sshCommand=ssh -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -i " + GIT_KEY;
        Lab.run(Lab.concat(List.of("exec", "git", "-C", clone.toString(), "-c", ssh), arguments)
                .toArray(String[]::new));
    }

    /** Returns the Route 53 user that has only the permissions listed in cert-manager's documentation. */
    static JsonNode route53User() throws IOException {
        return route53User(JSON.readTree(ACCOUNTS.toFile()));
    }

    private static ObjectNode route53User(JsonNode accounts) {
        for (JsonNode user : accounts.at("/route53/users")) {
            if (user.get("role").asText().equals("least")) {
                return (ObjectNode) user;
            }
        }
        throw new IllegalStateException(ACCOUNTS + " has no Route 53 user with the role 'least'");
    }

    /** Replaces the permissions of {@link #route53User()} and returns the previous ones. */
    static List<String> setRoute53Permissions(List<String> actions) throws IOException {
        JsonNode accounts = JSON.readTree(ACCOUNTS.toFile());
        JsonNode previous = route53User(accounts).replace("allow", JSON.valueToTree(actions));
        JSON.writerWithDefaultPrettyPrinter().writeValue(ACCOUNTS.toFile(), accounts);
        return previous.valueStream().map(JsonNode::asText).toList();
    }
}
