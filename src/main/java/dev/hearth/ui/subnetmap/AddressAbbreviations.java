// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.Ipv4;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Formats addresses without the prefix that their subnet shares, such as .201–.220. */
public final class AddressAbbreviations {
    private AddressAbbreviations() {}

    /** Formats the ranges in ascending order, joining those that are adjacent. */
    public static String format(Cidr subnet, List<AddressRange> ranges) {
        List<AddressRange> joined = new ArrayList<>();
        for (AddressRange range : ranges.stream()
                .sorted(Comparator.comparing(AddressRange::first))
                .toList()) {
            boolean adjacent = !joined.isEmpty()
                    && joined.getLast().last().bits() + 1 == range.first().bits();
            joined.add(adjacent ? new AddressRange(joined.removeLast().first(), range.last()) : range);
        }
        return joined.stream()
                .map(range -> hostPart(subnet, range.first())
                        + (range.size() == 1 ? "" : "–" + hostPart(subnet, range.last())))
                .collect(Collectors.joining(" "));
    }

    private static String hostPart(Cidr subnet, Ipv4 address) {
        String[] octets = address.toString().split("\\.", -1);
        return !subnet.contains(address)
                ? address.toString()
                : subnet.prefix() >= 24 ? "." + octets[3] : "." + octets[2] + "." + octets[3];
    }
}
