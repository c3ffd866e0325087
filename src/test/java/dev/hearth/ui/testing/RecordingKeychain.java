// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.Keychain;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.fault.SimulatedFault;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The simulator's keychain, with a count of the accesses that could prompt the user to unlock it. */
public final class RecordingKeychain implements Keychain {
    public int accessCount;

    private final SimulatedHomelab homelab = IdleHomelab.create(0);
    private final Keychain delegate = homelab.keychain();
    private final Set<String> clusters = ConcurrentHashMap.newKeySet();

    public void setLocked(boolean locked) {
        homelab.setFault(SimulatedFault.KEYCHAIN_LOCKED, locked);
    }

    /** Stores an entry without counting the access. */
    public void add(String cluster, Map<SecretRef, Secret> secrets) {
        try {
            delegate.store(cluster, secrets);
            clusters.add(cluster);
        } catch (ProblemException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the entries by cluster without counting the access. */
    public Map<String, Map<SecretRef, Secret>> entries() {
        Map<String, Map<SecretRef, Secret>> entries = new HashMap<>();
        try {
            for (String cluster : clusters) {
                delegate.read(cluster).ifPresent(secrets -> entries.put(cluster, secrets));
            }
        } catch (ProblemException | InterruptedException e) {
            throw new AssertionError(e);
        }
        return entries;
    }

    @Override
    public boolean isEnabledFor(String cluster) throws ProblemException {
        return delegate.isEnabledFor(cluster);
    }

    @Override
    public Optional<Map<SecretRef, Secret>> read(String cluster) throws ProblemException, InterruptedException {
        accessCount++;
        return delegate.read(cluster);
    }

    @Override
    public void store(String cluster, Map<SecretRef, Secret> secrets) throws ProblemException, InterruptedException {
        accessCount++;
        delegate.store(cluster, secrets);
        clusters.add(cluster);
    }

    @Override
    public void remove(String cluster) throws ProblemException, InterruptedException {
        accessCount++;
        delegate.remove(cluster);
    }
}
