// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import java.util.Map;
import java.util.Set;

/** Who made which machine. */
@FunctionalInterface
public interface Vendors {
    /**
     * Reads a file of Hearth's own and keeps nothing of it: some hundredths of a second, so not on the window's thread.
     *
     * @param macs as {@code aa:bb:cc:dd:ee:ff}
     * @return names by MAC; without those that nobody is registered for, as of virtual machines and phones that make
     *     theirs up
     */
    Map<String, String> of(Set<String> macs);
}
