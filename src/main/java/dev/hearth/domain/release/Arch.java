// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.release;

import java.util.Optional;

/** The CPU architectures that k3s is released for and that Hearth supports. */
public enum Arch {
    AMD64("amd64"),
    ARM64("arm64");

    private final String id;

    Arch(String id) {
        this.id = id;
    }

    /** Returns the name used in release file names. */
    public String id() {
        return id;
    }

    /** Parses the output of {@code uname -m}. */
    public static Optional<Arch> fromUname(String uname) {
        return switch (uname) {
            case "x86_64", "amd64" -> Optional.of(AMD64);
            case "aarch64", "arm64" -> Optional.of(ARM64);
            default -> Optional.empty();
        };
    }
}
