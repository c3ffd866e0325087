// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.SecretRetentionPolicy;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.ui.testing.FakeWorkbench;
import dev.hearth.ui.testing.UiSamples;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CliSecretsTest {
    @Test
    void usesStoredGitTokenOnlyForItsHost() throws Exception {
        ClusterDraft plan = UiSamples.draft()
                .withPlatform(UiSamples.draft()
                        .platform()
                        .withGit(new ClusterDraft.Git("https", "https://git.example.com/home.git", "", "", "")));
        FakeWorkbench workbench = new FakeWorkbench();
        workbench
                .keychain()
                .store(
                        plan.name(),
                        SecretRetentionPolicy.selectForStorage(
                                Map.of(SecretRef.gitToken(), Secret.of("canary")), plan));
        CliSecrets.loadFromKeychain(
                workbench,
                plan.withPlatform(plan.platform()
                        .withGit(new ClusterDraft.Git("https", "https://git.elsewhere.example/home.git", "", "", ""))),
                Terminal.forCurrentProcess());
        assertEquals(Map.of(), workbench.secrets);
        CliSecrets.loadFromKeychain(workbench, plan, Terminal.forCurrentProcess());
        assertEquals(Optional.of(Secret.of("canary")), workbench.find(SecretRef.gitToken()));
    }

    @Test
    void doesNotStoreUnverifiedRecoveryPassphrase() throws Exception {
        ClusterDraft plan =
                UiSamples.draft().withPlatform(UiSamples.draft().platform().withScope("control-plane"));
        FakeWorkbench workbench = new FakeWorkbench();
        workbench.keychain().store(plan.name(), Map.of());
        workbench.secrets().put(SecretRef.recoveryPassphrase(), Secret.of("canary"));
        workbench.secrets().put(SecretRef.gitToken(), Secret.of("canary"));
        CliSecrets.updateKeychain(workbench, workbench.check(plan).spec(), plan, Terminal.forCurrentProcess());
        Map<SecretRef, Secret> stored = workbench.keychain().read(plan.name()).orElseThrow();
        assertEquals(Set.of(SecretRef.gitToken(), new SecretRef("recipients")), stored.keySet());
    }
}
