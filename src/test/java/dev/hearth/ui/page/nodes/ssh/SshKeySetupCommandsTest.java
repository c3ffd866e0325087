// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.support.OperatingSystem;
import dev.hearth.ui.testing.UiSamples;
import java.util.List;
import org.junit.jupiter.api.Test;

class SshKeySetupCommandsTest {
    @Test
    void usesPlaceholdersForEmptyDraft() {
        assertEquals(
                List.of("ssh-keygen -t ed25519 -f ~/.ssh/id_ed25519", "ssh-copy-id -i ~/.ssh/id_ed25519.pub USER@HOST"),
                SshKeySetupCommands.of(ClusterDraft.empty(), OperatingSystem.LINUX));
    }

    @Test
    void quotesInputAndPassesPortAndJumpHost() {
        ClusterDraft draft =
                UiSamples.draft().withSsh(new ClusterDraft.Ssh("ann", "2222", "", "~/ann's key", "", "gate"));

        assertEquals(
                "ssh-copy-id -i ~/'ann'\\''s key.pub' -p 2222 -o ProxyJump=gate ann@192.168.1.11",
                SshKeySetupCommands.of(draft, OperatingSystem.MACOS).get(1));
    }

    @Test
    void usesPowerShellOnWindows() {
        ClusterDraft draft = UiSamples.draft().withSsh(new ClusterDraft.Ssh("ann", "", "", "~\\ann's key", "", ""));

        assertEquals(
                List.of(
                        "ssh-keygen -t ed25519 -f (Join-Path $HOME 'ann''s key')",
                        "Get-Content (Join-Path $HOME 'ann''s key.pub') | ssh 'ann@192.168.1.11' 'umask 077; mkdir -p .ssh; "
                                + "echo >> .ssh/authorized_keys; cat >> .ssh/authorized_keys'"),
                SshKeySetupCommands.of(draft, OperatingSystem.WINDOWS).subList(1, 3));
    }
}
