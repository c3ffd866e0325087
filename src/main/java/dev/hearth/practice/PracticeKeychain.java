// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.Keychain;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A keychain in memory: practice leaves nothing in anybody's own. */
final class PracticeKeychain implements Keychain {
    private final World world;
    private final Set<String> wanted = ConcurrentHashMap.newKeySet();
    private final Map<String, Map<SecretRef, Secret>> entries = new ConcurrentHashMap<>();

    PracticeKeychain(World world) {
        this.world = world;
    }

    @Override
    public boolean keeps(String cluster) {
        return wanted.contains(cluster);
    }

    @Override
    public Optional<Map<SecretRef, Secret>> read(String cluster) throws ProblemException {
        if (keeps(cluster)) {
            refuseLocked();
        }
        return Optional.ofNullable(entries.get(cluster)).filter(any -> keeps(cluster));
    }

    @Override
    public void keep(String cluster, Map<SecretRef, Secret> secrets) throws ProblemException {
        refuseLocked();
        entries.put(cluster, Map.copyOf(secrets));
        wanted.add(cluster);
    }

    @Override
    public void remove(String cluster) throws ProblemException {
        if (wanted.remove(cluster)) {
            refuseLocked();
            entries.remove(cluster);
        }
    }

    private void refuseLocked() throws ProblemException {
        if (world.<Boolean, ProblemException>ask(now -> world.has(Fault.KEYCHAIN_LOCKED))) {
            throw Problem.warning(ProblemCode.KEYCHAIN_SILENT, Map.of())
                    .detail("locked")
                    .asException();
        }
    }
}
