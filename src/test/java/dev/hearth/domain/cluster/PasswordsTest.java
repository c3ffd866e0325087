// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.ui.kit.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A plan file of the same name gets what was kept only for those whom it was given for. */
class PasswordsTest {
    private static final ClusterDraft PLAN = Samples.draft()
            .withPlatform(Samples.draft()
                    .platform()
                    .withGit(new ClusterDraft.Git("https", "https://git.example.com/home.git", "", "", ""))
                    .withCertificates(new ClusterDraft.Certificates(
                            "home.example.com",
                            "",
                            "cloudflare",
                            ClusterDraft.Route53.empty(),
                            ClusterDraft.Rfc2136.empty())));
    private static final List<String> KEPT =
            List.of("dns/credential", "git/token", "key-passphrase", "recovery/passphrase", "sudo-password");

    private static Map<SecretRef, Secret> entry() {
        return Passwords.toKeep(KEPT.stream().collect(Collectors.toMap(SecretRef::new, Secret::of)), PLAN);
    }

    private static List<String> recalled(Map<SecretRef, Secret> entry, ClusterDraft plan) {
        return Passwords.recalled(entry, plan).keySet().stream()
                .map(SecretRef::name)
                .sorted()
                .toList();
    }

    private static List<String> without(String name) {
        return KEPT.stream().filter(each -> !each.equals(name)).toList();
    }

    @Test
    void theSamePlanGetsAllOfThem() {
        assertEquals(KEPT, recalled(entry(), PLAN));
        assertEquals(
                KEPT,
                recalled(
                        entry(),
                        PLAN.withPlatform(PLAN.platform()
                                .withGit(new ClusterDraft.Git("", "https://git.example.com/other.git", "", "", "")))),
                "the same host");
    }

    @Test
    void noOtherGitHostAndNoOtherProviderGetsThem() {
        assertEquals(
                without("git/token"),
                recalled(
                        entry(),
                        PLAN.withPlatform(PLAN.platform()
                                .withGit(new ClusterDraft.Git(
                                        "https", "https://git.elsewhere.example/home.git", "", "", "")))));
        assertEquals(
                without("dns/credential"),
                recalled(
                        entry(),
                        PLAN.withPlatform(PLAN.platform()
                                .withCertificates(new ClusterDraft.Certificates(
                                        "home.example.com",
                                        "",
                                        "digitalocean",
                                        ClusterDraft.Route53.empty(),
                                        ClusterDraft.Rfc2136.empty())))));
    }

    @Test
    void aMachineThatIsNewIsAskedForAndTheOthersAreNot() {
        List<ClusterDraft.Node> nodes = new ArrayList<>(PLAN.nodes());
        ClusterDraft.Node last = nodes.removeLast();
        nodes.add(new ClusterDraft.Node(last.name(), "192.168.1.99", "", "", "", ClusterDraft.Ssh.empty()));
        List<String> expected = new ArrayList<>(without("sudo-password"));
        nodes.subList(0, nodes.size() - 1).forEach(node -> expected.add(node.name() + "/sudo-password"));
        assertEquals(expected.stream().sorted().toList(), recalled(entry(), PLAN.withNodes(nodes)));
    }

    @Test
    void nobodyOnTheWayGetsThemWhoWasNotThereBefore() {
        ClusterDraft.Ssh ssh = PLAN.ssh();
        assertEquals(
                without("sudo-password"),
                recalled(
                        entry(),
                        PLAN.withSsh(new ClusterDraft.Ssh(
                                ssh.user(), ssh.port(), ssh.login(), ssh.key(), ssh.sudo(), "ann@elsewhere.example"))));
    }

    @Test
    void anEntryFromBeforeTheyWereWrittenDownIsWhole() {
        Map<SecretRef, Secret> old = KEPT.stream().collect(Collectors.toMap(SecretRef::new, Secret::of));
        assertEquals(KEPT, recalled(old, PLAN));
        assertEquals(entry(), Passwords.toKeep(Passwords.recalled(old, PLAN), PLAN), "the next one has them");
    }
}
