// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.ssh;

import dev.hearth.domain.cluster.ClusterDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Generates the commands that create an SSH key and install it on the nodes. The user runs them; Hearth does not. */
public final class SshKeySetupCommands {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private SshKeySetupCommands() {}

    /** Returns the commands for the nodes that log in with the default key. */
    public static List<String> of(ClusterDraft draft) {
        ClusterDraft.Ssh defaults = draft.ssh();
        String key = orElse(defaults.key(), SshKeyFileCheck.DEFAULT_KEY);
        List<String> commands = new ArrayList<>(List.of("ssh-keygen -t ed25519 -f " + quote(key)));
        List<ClusterDraft.Node> nodes = draft.nodes().stream()
                .filter(node -> !node.host().isBlank() && node.ssh().key().isBlank())
                .toList();
        for (ClusterDraft.Node node : nodes.isEmpty() ? List.of(ClusterDraft.Node.empty()) : nodes) {
            String port = orElse(node.ssh().port(), defaults.port());
            String jump = orElse(node.ssh().jump(), defaults.jump());
            commands.add("ssh-copy-id -i " + quote(key + ".pub")
                    + (port.isEmpty() ? "" : " -p " + quote(port))
                    + (jump.isEmpty() || jump.equals("none") ? "" : " -o " + quote("ProxyJump=" + jump))
                    + " "
                    + quote(orElse(node.ssh().user(), orElse(defaults.user(), "USER")) + "@"
                            + orElse(node.host(), "HOST")));
        }
        return commands;
    }

    private static String orElse(String text, String fallback) {
        return (text.isBlank() ? fallback : text).strip();
    }

    /** Quotes a word for a POSIX shell. A leading {@code ~/} stays outside the quotes, so that it is expanded. */
    private static String quote(String word) {
        if (word.startsWith("~/")) {
            return "~/" + quote(word.substring(2));
        }
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
