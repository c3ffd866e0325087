// SPDX-License-Identifier: Apache-2.0
package dev.hearth.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.RecoveryKitStore;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link RecoveryKitStore}, real or simulated. */
public abstract class RecoveryKitsContract {
    private static final Secret PASSPHRASE = Secret.of("canary pässphrase");
    private static final Map<String, Secret> FILES = Map.of(
            "sealing-keys.yaml",
            Secret.of("canary: 1\n"),
            "README.txt",
            Secret.of("Guten Tag\n"),
            "empty",
            Secret.of(""));

    protected abstract RecoveryKitStore kits() throws Exception;

    /** Returns a writable path with no recovery kit yet. The same name always gives the same path. */
    protected abstract Path kitPath(String name);

    /** Returns a path where writing a recovery kit fails from then on. */
    protected abstract Path unwritablePath() throws Exception;

    @Test
    protected void returnsEmptyForMissingKit() throws Exception {
        assertFalse(kits().exists(kitPath("none.age")));
        assertEquals(Optional.empty(), kits().readFiles(kitPath("none.age"), PASSPHRASE));
    }

    @Test
    protected void roundTripsEveryFile() throws Exception {
        Map<String, Secret> files = new HashMap<>(FILES);
        kits().write(kitPath("kit.age"), PASSPHRASE, files);
        files.clear();
        assertTrue(kits().exists(kitPath("kit.age")));
        assertEquals(Optional.of(FILES), kits().readFiles(kitPath("kit.age"), PASSPHRASE));
        assertEquals(Optional.of(FILES), kits().readFiles(kitPath("kit.age"), PASSPHRASE), "again");
        assertFalse(kits().exists(kitPath("other.age")));
    }

    @Test
    protected void checksumChangesOnEveryWrite() throws Exception {
        assertEquals(Optional.empty(), kits().checksum(kitPath("none.age")));
        kits().write(kitPath("kit.age"), PASSPHRASE, FILES);
        Optional<String> checksum = kits().checksum(kitPath("kit.age"));
        assertTrue(checksum.orElseThrow().matches("[0-9a-f]{64}"));
        kits().readFiles(kitPath("kit.age"), PASSPHRASE);
        assertEquals(checksum, kits().checksum(kitPath("kit.age")), "reading must not change the checksum");
        kits().write(kitPath("kit.age"), PASSPHRASE, FILES);
        assertNotEquals(
                checksum, kits().checksum(kitPath("kit.age")), "rewriting the same content must change the checksum");
    }

    @Test
    protected void failsOnWrongPassphrase() throws Exception {
        kits().write(kitPath("kit.age"), PASSPHRASE, FILES);
        for (String wrong : new String[] {"canary", "canary passphrase", "canary pässphrase "}) {
            Problem problem = problemOf(() -> kits().readFiles(kitPath("kit.age"), Secret.of(wrong)));
            assertEquals(ProblemCode.KIT_PASSPHRASE_WRONG, problem.code());
            assertEquals(kitPath("kit.age").toString(), problem.args().get("path"));
        }
        assertEquals(Optional.of(FILES), kits().readFiles(kitPath("kit.age"), PASSPHRASE));
    }

    @Test
    protected void newKitReplacesOldKitCompletely() throws Exception {
        kits().write(kitPath("kit.age"), PASSPHRASE, FILES);
        assertEquals(Optional.of(FILES), kits().readFiles(kitPath("kit.age"), PASSPHRASE));
        Map<String, Secret> fewer = Map.of("README.txt", Secret.of("Good day\n"));
        Secret changed = Secret.of("another one");
        kits().write(kitPath("kit.age"), changed, fewer);
        assertEquals(Optional.of(fewer), kits().readFiles(kitPath("kit.age"), changed));
        assertEquals(
                ProblemCode.KIT_PASSPHRASE_WRONG,
                problemOf(() -> kits().readFiles(kitPath("kit.age"), PASSPHRASE))
                        .code());

        kits().write(kitPath("kit.age"), changed, FILES);
        assertEquals(Optional.of(FILES), kits().readFiles(kitPath("kit.age"), changed));
    }

    @Test
    protected void leavesNoKitWhenWriteFails() throws Exception {
        Path unwritable = unwritablePath();
        Problem problem = problemOf(() -> kits().write(unwritable, PASSPHRASE, FILES));
        assertEquals(ProblemCode.KIT_UNWRITABLE, problem.code());
        assertEquals(unwritable.toString(), problem.args().get("path"));
        assertFalse(kits().exists(unwritable));
        assertEquals(Optional.empty(), kits().readFiles(unwritable, PASSPHRASE));
    }

    private static Problem problemOf(org.junit.jupiter.api.function.Executable call) {
        return assertThrows(ProblemException.class, call).problem();
    }
}
