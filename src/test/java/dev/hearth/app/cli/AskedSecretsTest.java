// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.store.MemorySecretStore;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Role;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.platform.AcmeServers;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.RecoverySpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.text.Texts;
import dev.hearth.ui.kit.FakeHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AskedSecretsTest {
    private final MemorySecretStore store = new MemorySecretStore();
    private final FakeHosts hosts = new FakeHosts();
    private final List<String> asked = new ArrayList<>();
    /** By name; who is asked for another one presses Enter. */
    private Map<String, String> typed = Map.of();

    private final AskedSecrets secrets = new AskedSecrets(store, hosts, Texts.in(Locale.ENGLISH), name -> {
        asked.add(name);
        return typed.getOrDefault(name, "").toCharArray();
    });

    @Test
    void aLockedKeyIsAskedForOnceHoweverManyNodesItOpens() {
        hosts.locked.add("locked");
        hosts.problems.put("missing", Problem.blocking(ProblemCode.SSH_KEY_UNREADABLE, Map.of()));
        typed = Map.of("node1/key-passphrase", "canary");
        secrets.nodes(List.of(
                node("node1", "locked"), node("node2", "locked"), node("node3", "open"), node("node4", "missing")));
        assertEquals(List.of("node1/key-passphrase"), asked);
        assertEquals(
                "canary",
                store.find(SecretRef.keyPassphrase("node2")).orElseThrow().revealText());
    }

    @Test
    void fromTheSecondNodeOnAnEmptyLineIsTheSameAsBefore() {
        typed = Map.of(
                "node1/sudo-password",
                "canary",
                "node3/sudo-password (Enter: the same as node2/sudo-password)",
                "other");
        List<NodeSpec> nodes = Stream.of("node1", "node2", "node3", "node4")
                .map(AskedSecretsTest::behindSudo)
                .toList();
        secrets.nodes(nodes);
        assertEquals(
                List.of("canary", "canary", "other", "other"),
                nodes.stream()
                        .map(node -> store.find(SecretRef.sudoPassword(node.name()))
                                .orElseThrow()
                                .revealText())
                        .toList());
        assertEquals("node2/sudo-password (Enter: the same as node1/sudo-password)", asked.get(1));
    }

    @Test
    void whereNobodyCanBeAskedNothingIsTakenForTheSame() {
        store.put(SecretRef.sudoPassword("node1"), Secret.of("canary"));
        new AskedSecrets(store, hosts, Texts.in(Locale.ENGLISH), name -> null)
                .nodes(List.of(behindSudo("node1"), behindSudo("node2")));
        assertEquals(Optional.empty(), store.find(SecretRef.sudoPassword("node2")));
    }

    private static NodeSpec behindSudo(String name) {
        return new NodeSpec(
                name,
                Role.SERVER,
                new SshAccess(name, 22, "homelab", new SshAccess.Login.Agent(), SecretRef.sudoPassword(name), null),
                Ipv4.of("192.168.5.11"),
                null);
    }

    @Test
    void theDnsProviderAndTheGitServerAreAskedForAndAnEmptyLineLeavesThemOut() {
        typed = Map.of("git/token", "canary");
        PlatformSpec platform = platform(new GitTarget.Https("https://git.home/home.git", "main", "git"));
        secrets.platform(platform, false);
        secrets.platform(platform, false);
        secrets.platform(platform, true);
        assertEquals(
                List.of("dns/credential", "git/token", "dns/credential"),
                asked,
                "a cluster that was built here has the provider's");
        assertEquals("canary", store.find(SecretRef.gitToken()).orElseThrow().revealText());
        assertEquals(false, store.find(SecretRef.dnsCredential()).isPresent());
    }

    @Test
    void aKeyForGitIsAskedForWhenItIsLocked() {
        store.put(SecretRef.dnsCredential(), Secret.of("given"));
        hosts.locked.add("locked");
        secrets.platform(platform(new GitTarget.Ssh("git@git.home:home.git", "main", null)), false);
        secrets.platform(platform(new GitTarget.Ssh("git@git.home:home.git", "main", "open")), false);
        assertEquals(List.of(), asked);
        secrets.platform(platform(new GitTarget.Ssh("git@git.home:home.git", "main", "locked")), false);
        assertEquals(List.of("git/key-passphrase"), asked);
    }

    private static NodeSpec node(String name, String key) {
        return new NodeSpec(
                name,
                Role.SERVER,
                new SshAccess(
                        name,
                        22,
                        "homelab",
                        new SshAccess.Login.KeyFile(key, SecretRef.keyPassphrase(name)),
                        null,
                        null),
                Ipv4.of("192.168.5.11"),
                null);
    }

    private static PlatformSpec platform(GitTarget git) {
        return new PlatformSpec(
                "home.example.com",
                new CertificateSource.Acme(null, new DnsProvider.Cloudflare(), AcmeServers.LETS_ENCRYPT),
                git,
                new RecoverySpec("kit.age", null, null),
                List.of(),
                false);
    }
}
