// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.Passwords;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.Samples;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GivenSecretsTest {
    @Test
    void aTokenThatIsKeptIsForItsHostAlone() throws Exception {
        ClusterDraft plan = Samples.draft()
                .withPlatform(Samples.draft()
                        .platform()
                        .withGit(new ClusterDraft.Git("https", "https://git.example.com/home.git", "", "", "")));
        FakeWorkbench bench = new FakeWorkbench();
        bench.keychain().keep(plan.name(), Passwords.toKeep(Map.of(SecretRef.gitToken(), Secret.of("canary")), plan));
        GivenSecrets.recall(
                bench,
                plan.withPlatform(plan.platform()
                        .withGit(new ClusterDraft.Git("https", "https://git.elsewhere.example/home.git", "", "", ""))),
                Terminal.ofThisProcess());
        assertEquals(Map.of(), bench.secrets);
        GivenSecrets.recall(bench, plan, Terminal.ofThisProcess());
        assertEquals(Optional.of(Secret.of("canary")), bench.find(SecretRef.gitToken()));
    }

    @Test
    void aPassphraseThatNoKitHasProvedIsNotKept() throws Exception {
        ClusterDraft plan =
                Samples.draft().withPlatform(Samples.draft().platform().withScope("control-plane"));
        FakeWorkbench bench = new FakeWorkbench();
        bench.keychain().keep(plan.name(), Map.of());
        bench.secrets().put(SecretRef.recoveryPassphrase(), Secret.of("canary"));
        bench.secrets().put(SecretRef.gitToken(), Secret.of("canary"));
        GivenSecrets.keep(bench, bench.check(plan).spec(), plan, Terminal.ofThisProcess());
        Map<SecretRef, Secret> kept = bench.keychain().read(plan.name()).orElseThrow();
        assertEquals(Set.of(SecretRef.gitToken(), new SecretRef("recipients")), kept.keySet());
    }
}
