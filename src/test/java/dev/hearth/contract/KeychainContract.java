// SPDX-License-Identifier: Apache-2.0
package dev.hearth.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.Keychain;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What every {@link Keychain} does, of a system or played. */
public abstract class KeychainContract {
    private static final Map<SecretRef, Secret> PASSWORDS = Map.of(
            new SecretRef("sudo-password"),
            Secret.of("canary \"päss\" 'wörd' \\ {}"),
            SecretRef.dnsCredential(),
            Secret.of("line\nline\n"));

    protected abstract Keychain keychain() throws Exception;

    /** From now on it gives and takes nothing. */
    protected abstract void lock() throws Exception;

    @Test
    protected void nothingIsKeptThatNobodyWants() throws Exception {
        assertFalse(keychain().keeps("home"));
        assertEquals(Optional.empty(), keychain().read("home"));
        keychain().remove("home");
    }

    @Test
    protected void aClustersPasswordsAreReadAsTheyWereKeptUntilTheyAreRemoved() throws Exception {
        keychain().keep("home", PASSWORDS);
        keychain().keep("cabin", Map.of());
        assertTrue(keychain().keeps("home"));
        assertEquals(Optional.of(PASSWORDS), keychain().read("home"));
        assertEquals(Optional.of(Map.of()), keychain().read("cabin"));
        keychain().keep("home", Map.of(SecretRef.gitToken(), Secret.of("later")));
        assertEquals(
                Optional.of(Map.of(SecretRef.gitToken(), Secret.of("later"))),
                keychain().read("home"),
                "nothing is left of what was kept before");
        keychain().remove("home");
        assertFalse(keychain().keeps("home"));
        assertEquals(Optional.empty(), keychain().read("home"));
        assertTrue(keychain().keeps("cabin"));
    }

    @Test
    protected void aLockedOneIsNamedAndAskedOnlyForWhatIsWanted() throws Exception {
        keychain().keep("home", PASSWORDS);
        lock();
        assertTrue(keychain().keeps("home"));
        assertEquals(Optional.empty(), keychain().read("cabin"));
        assertEquals(ProblemCode.KEYCHAIN_SILENT, code(() -> keychain().read("home")));
        assertEquals(ProblemCode.KEYCHAIN_SILENT, code(() -> keychain().keep("cabin", PASSWORDS)));
        assertFalse(keychain().keeps("cabin"), "what was not kept is not looked for");
        assertEquals(ProblemCode.KEYCHAIN_SILENT, code(() -> keychain().remove("home")));
        assertFalse(keychain().keeps("home"), "nobody wants it any more");
    }

    private static ProblemCode code(org.junit.jupiter.api.function.Executable task) {
        ProblemException thrown = assertThrows(ProblemException.class, task);
        assertFalse(thrown.toString().contains("canary"));
        return thrown.problem().code();
    }
}
