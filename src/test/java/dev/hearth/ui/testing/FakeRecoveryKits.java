// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.RecoveryKitStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Recovery kits by path. Each has its own passphrase, and all have the same content. */
public final class FakeRecoveryKits implements RecoveryKitStore {
    public final Map<Path, String> passphrases = new HashMap<>();
    /** The plan contained in every kit. */
    public Optional<String> plan = Optional.empty();

    public int openCount;

    @Override
    public boolean exists(Path file) {
        return passphrases.containsKey(file);
    }

    @Override
    public Optional<String> checksum(Path file) {
        throw new AssertionError("a page opens a kit");
    }

    @Override
    public void write(Path file, Secret passphrase, Map<String, Secret> files) {
        throw new AssertionError("a page writes no kit");
    }

    @Override
    public Optional<Contents> open(Path file, Secret passphrase) throws ProblemException {
        openCount++;
        if (!Secret.of(passphrases.getOrDefault(file, "")).equals(passphrase)) {
            throw Problem.blocking(ProblemCode.KIT_PASSPHRASE_WRONG, Map.of("path", file.toString()))
                    .asException();
        }
        Map<String, Secret> files = new HashMap<>(
                Map.of("sealing-keys.yaml", Secret.of("canary-key"), "server-token", Secret.of("canary-token")));
        plan.ifPresent(text -> files.put(PLAN_FILE, Secret.of(text)));
        return Optional.of(new Contents(files, UiSamples.NOW.minus(Duration.ofDays(3))));
    }
}
