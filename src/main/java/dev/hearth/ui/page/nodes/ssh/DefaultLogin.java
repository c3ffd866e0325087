// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.ssh;

import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.port.RemoteHosts;
import java.util.ArrayList;
import java.util.List;

/** Proposes a login method that exists on this computer. */
public final class DefaultLogin {
    private static final List<String> KEY_FILES =
            List.of(SshKeyFileCheck.DEFAULT_KEY, "~/.ssh/id_ecdsa", "~/.ssh/id_rsa");

    private DefaultLogin() {}

    /**
     * Returns the first that is available of a key without a passphrase, an SSH agent with keys, a key with a
     * passphrase, and a password. Only the login and the key of the result are set. Blocks while it reads files.
     */
    public static Ssh detect(RemoteHosts hosts, LocalSshSettings settings) {
        List<String> protectedKeys = new ArrayList<>();
        for (String path : KEY_FILES) {
            try {
                if (!hosts.isPassphraseProtected(new SshAccess.Login.KeyFile(path, SecretRef.keyPassphrase("any")))) {
                    return login("key", path);
                }
                protectedKeys.add(path);
            } catch (ProblemException e) {
                // A missing or unusable file is not proposed.
            }
        }
        if (settings.hasAgentKey()) {
            return login("agent", "");
        }
        return protectedKeys.isEmpty() ? login("password", "") : login("key", protectedKeys.getFirst());
    }

    private static Ssh login(String method, String key) {
        return new Ssh("", "", method, key, "", "");
    }
}
