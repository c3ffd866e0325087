// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.Keychain;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** An in-memory keychain that can be locked and counts accesses. */
public final class FakeKeychain implements Keychain {
    public final Map<String, Map<SecretRef, Secret>> entries = new HashMap<>();
    public Optional<Problem> locked = Optional.empty();
    public int accessCount;

    @Override
    public boolean isEnabledFor(String cluster) {
        return entries.containsKey(cluster);
    }

    @Override
    public Optional<Map<SecretRef, Secret>> read(String cluster) throws ProblemException {
        access();
        return Optional.ofNullable(entries.get(cluster));
    }

    @Override
    public void store(String cluster, Map<SecretRef, Secret> secrets) throws ProblemException {
        access();
        entries.put(cluster, Map.copyOf(secrets));
    }

    @Override
    public void remove(String cluster) throws ProblemException {
        access();
        entries.remove(cluster);
    }

    private void access() throws ProblemException {
        accessCount++;
        if (locked.isPresent()) {
            throw locked.get().asException();
        }
    }
}
