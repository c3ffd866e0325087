// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.port.Vendors;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/**
 * The IEEE's public listing of hardware addresses, as {@code installers/Vendors.java} made it: blocks of 24, 28 and 36
 * bits, of which the smallest that has an address is its maker's.
 */
public final class RegisteredVendors implements Vendors {
    /** Hex digits of MA-L, MA-M and MA-S. */
    private static final int[] DIGITS = {6, 7, 9};

    @Override
    public Map<String, String> of(Set<String> macs) {
        Set<String> wanted = new HashSet<>();
        macs.forEach(mac -> {
            for (int digits : DIGITS) {
                wanted.add(prefix(mac, digits));
            }
        });
        Map<String, String> names = macs.isEmpty() ? Map.of() : names(wanted);
        Map<String, String> found = new HashMap<>();
        for (String mac : macs) {
            for (int digits : DIGITS) {
                String name = names.get(prefix(mac, digits));
                if (name != null) {
                    found.put(mac, name);
                }
            }
        }
        return Map.copyOf(found);
    }

    private static String prefix(String mac, int digits) {
        String hex = mac.replace(":", "").toUpperCase(Locale.ROOT);
        return hex.substring(0, Math.min(digits, hex.length()));
    }

    /** Lines of a name, a tab and prefixes with blanks between. */
    private static Map<String, String> names(Set<String> wanted) {
        Map<String, String> names = new HashMap<>();
        try (InputStream file = Objects.requireNonNull(RegisteredVendors.class.getResourceAsStream("vendors.gz"));
                BufferedReader lines =
                        new BufferedReader(new InputStreamReader(new GZIPInputStream(file), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                int tab = line.indexOf('\t');
                for (int start = tab + 1; start < line.length(); ) {
                    int blank = line.indexOf(' ', start);
                    int end = blank < 0 ? line.length() : blank;
                    String prefix = line.substring(start, end);
                    if (wanted.contains(prefix)) {
                        names.put(prefix, line.substring(0, tab));
                    }
                    start = end + 1;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return names;
    }
}
