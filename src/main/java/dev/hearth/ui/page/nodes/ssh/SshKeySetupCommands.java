// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.ssh;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.support.OperatingSystem;
import dev.hearth.support.ShellQuoting;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Generates the commands that create an SSH key and install it on the nodes. The user runs them; Hearth does not. */
public final class SshKeySetupCommands {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");
    /** Replaces ssh-copy-id, which Windows lacks. The line break keeps the key apart from an unterminated last line. */
    private static final String APPEND_KEY =
            "umask 077; mkdir -p .ssh; echo >> .ssh/authorized_keys; cat >> .ssh/authorized_keys";

    private SshKeySetupCommands() {}

    /** Returns the commands for the nodes that log in with the default key. On Windows, they are for PowerShell. */
    public static List<String> of(ClusterDraft draft, OperatingSystem os) {
        boolean windows = os == OperatingSystem.WINDOWS;
        UnaryOperator<String> quote = windows ? SshKeySetupCommands::quoteForPowerShell : SshKeySetupCommands::quote;
        ClusterDraft.Ssh defaults = draft.ssh();
        String key = orElse(defaults.key(), SshKeyFileCheck.DEFAULT_KEY);
        List<String> commands = new ArrayList<>();
        if (windows) {
            commands.add("mkdir -Force ~/.ssh > $null");
        }
        commands.add("ssh-keygen -t ed25519 -f " + quote.apply(key));
        List<ClusterDraft.Node> nodes = draft.nodes().stream()
                .filter(node -> !node.host().isBlank() && node.ssh().key().isBlank())
                .toList();
        for (ClusterDraft.Node node : nodes.isEmpty() ? List.of(ClusterDraft.Node.empty()) : nodes) {
            String port = orElse(node.ssh().port(), defaults.port());
            String jump = orElse(node.ssh().jump(), defaults.jump());
            String publicKey = quote.apply(key + ".pub");
            String destination = (port.isEmpty() ? "" : " -p " + quote.apply(port))
                    + (jump.isEmpty() || jump.equals("none") ? "" : " -o " + quote.apply("ProxyJump=" + jump))
                    + " "
                    + quote.apply(orElse(node.ssh().user(), orElse(defaults.user(), "USER")) + "@"
                            + orElse(node.host(), "HOST"));
            commands.add(
                    windows
                            ? "Get-Content " + publicKey + " | ssh" + destination + " '" + APPEND_KEY + "'"
                            : "ssh-copy-id -i " + publicKey + destination);
        }
        return commands;
    }

    /** Windows PowerShell does not expand {@code ~} in the arguments of a program. */
    private static String quoteForPowerShell(String word) {
        return word.startsWith("~/") || word.startsWith("~\\")
                ? "(Join-Path $HOME " + ShellQuoting.quoteForPowerShell(word.substring(2)) + ")"
                : ShellQuoting.quoteForPowerShell(word);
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
