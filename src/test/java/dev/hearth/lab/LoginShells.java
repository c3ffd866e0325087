// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

/** Sets the login shell of Hearth's user on a node. */
final class LoginShells {
    /** For each shell, a start-up file that prints a banner, fails in stty, and prints more when the shell exits. */
    private static final String WRITE_NOISY_STARTUP_FILES = """
            set -e
            cd ~homelab
            mkdir -p .config/fish
            for file in .bashrc .zshenv .cshrc .config/fish/config.fish; do
              printf '%s\\n' 'echo Welcome' 'stty erase x' >$file
            done
            echo 'trap "echo goodbye" EXIT' | tee -a .bashrc >>.zshenv
            echo 'function bye --on-event fish_exit; echo goodbye; end' >>.config/fish/config.fish
            chown -R homelab: .
            """;

    private static final String APPEND_QUESTION = """
            set -e
            cd ~homelab
            echo 'read answer' | tee -a .bashrc .zshenv >>.config/fish/config.fish
            echo 'set answer = $<' >>.cshrc
            """;

    private LoginShells() {}

    static void useNoisy(String node, String shell) {
        Lab.ssh(node, WRITE_NOISY_STARTUP_FILES + "chsh -s /usr/bin/" + shell + " homelab");
    }

    /** Makes the start-up files read a line from standard input. */
    static void addQuestion(String node) {
        Lab.ssh(node, APPEND_QUESTION);
    }
}
