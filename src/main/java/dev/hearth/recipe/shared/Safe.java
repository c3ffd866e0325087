// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.port.KnownSums;
import dev.hearth.port.RecoveryKits;
import dev.hearth.port.SecretStore;
import dev.hearth.sealing.SealingKey;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Where what must outlive the cluster is kept.
 *
 * @param folder of the cluster on the desktop
 * @param known which kits were proved
 * @param keyBits of a new sealing key; the real ones are long
 * @param newKey another sealing key that the cluster gets, once it is made; null where it keeps the one that it has
 */
public record Safe(
        RecoveryKits kits,
        SecretStore secrets,
        Path folder,
        KnownSums known,
        int keyBits,
        @Nullable AtomicReference<SealingKey> newKey) {
    /** For a cluster that keeps the key that it has. */
    public Safe(RecoveryKits kits, SecretStore secrets, Path folder, KnownSums known, int keyBits) {
        this(kits, secrets, folder, known, keyBits, null);
    }

    public Safe withNewKey() {
        return new Safe(kits, secrets, folder, known, keyBits, new AtomicReference<>());
    }
}
