// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.recovery;

import com.nulabinc.zxcvbn.Zxcvbn;
import dev.hearth.domain.message.EnumIds;
import java.util.List;

/** How well a passphrase resists guessing, based on its zxcvbn score. */
public enum PassphraseStrength {
    NONE(0),
    VERY_WEAK(0.15),
    WEAK(0.35),
    FAIR(0.55),
    GOOD(0.8),
    STRONG(1);

    /**
     * Only this many characters are measured. A passphrase is no weaker than its prefix, and measuring a long one is
     * slow.
     */
    private static final int MAX_MEASURED_LENGTH = 72;

    private final double fraction;

    PassphraseStrength(double fraction) {
        this.fraction = fraction;
    }

    /** Holder class that loads the word lists on first use. */
    private static final class Estimator {
        private static final Zxcvbn ZXCVBN = new Zxcvbn();
    }

    /** Loads the word lists in advance, so that typing is not delayed by it. */
    static void warmUp() {
        var _ = of("a", List.of());
    }

    /** @param likelyWords words that an attacker would try first, such as the cluster name */
    static PassphraseStrength of(String passphrase, List<String> likelyWords) {
        if (passphrase.isEmpty()) {
            return NONE;
        }
        int score = Estimator.ZXCVBN
                .measure(passphrase.substring(0, Math.min(MAX_MEASURED_LENGTH, passphrase.length())), likelyWords)
                .getScore();
        return switch (score) {
            case 0 -> VERY_WEAK;
            case 1 -> WEAK;
            case 2 -> FAIR;
            case 3 -> GOOD;
            default -> STRONG;
        };
    }

    /**
     * Returns whether the passphrase is strong enough for a recovery kit. Anyone who has the kit file can guess offline
     * for years without being noticed.
     */
    boolean isSufficient() {
        return compareTo(GOOD) >= 0;
    }

    /** Returns the filled fraction of the strength bar. */
    double fraction() {
        return fraction;
    }

    String id() {
        return EnumIds.of(this);
    }
}
