// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import dev.hearth.domain.input.PastedText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One or more ranges of IPv4 addresses, such as a MetalLB address pool.
 *
 * @param list at least one range. The ranges are sorted, and those that overlap or touch are merged
 */
public record AddressRanges(List<AddressRange> list) {
    /** Matches a comma, a semicolon, a line break, or the spaces between two complete ranges. */
    private static final Pattern SEPARATOR = Pattern.compile("[,;\\n]|(?<=[0-9]) +(?=[0-9.]+ *[-/])");

    public AddressRanges {
        if (list.isEmpty()) {
            throw new IllegalArgumentException("at least one range is required");
        }
        list = merge(list);
    }

    public static AddressRanges of(AddressRange range) {
        return new AddressRanges(List.of(range));
    }

    public static AddressRanges of(String text) {
        return parse(text).orElseThrow(() -> new IllegalArgumentException("invalid IP address ranges: " + text));
    }

    /**
     * Parses a list of ranges in the formats of {@link AddressRange#parse}. Returns empty if any of them is invalid.
     */
    public static Optional<AddressRanges> parse(String text) {
        List<Optional<AddressRange>> ranges = SEPARATOR
                .splitAsStream(PastedText.clean(text).replaceFirst("(?s)^\\[(.*)]$", "$1"))
                .filter(part -> !part.isBlank())
                .map(AddressRange::parse)
                .toList();
        return ranges.isEmpty() || ranges.stream().anyMatch(Optional::isEmpty)
                ? Optional.empty()
                : Optional.of(new AddressRanges(
                        ranges.stream().flatMap(Optional::stream).toList()));
    }

    /** Returns the lowest address. */
    public Ipv4 first() {
        return list.getFirst().first();
    }

    /** Returns the highest address. */
    public Ipv4 last() {
        return list.getLast().last();
    }

    public long size() {
        return list.stream().mapToLong(AddressRange::size).sum();
    }

    /** Returns all addresses in ascending order. */
    public Stream<Ipv4> addresses() {
        return list.stream().flatMap(range -> LongStream.range(0, range.size()).mapToObj(range.first()::plus));
    }

    public boolean contains(Ipv4 address) {
        return list.stream().anyMatch(range -> range.contains(address));
    }

    public boolean overlaps(AddressRange other) {
        return list.stream().anyMatch(other::overlaps);
    }

    /** Returns the addresses that are not in {@code other}, as ranges in ascending order. */
    public List<AddressRange> minus(AddressRange other) {
        return list.stream().flatMap(range -> range.minus(other).stream()).toList();
    }

    private static List<AddressRange> merge(List<AddressRange> ranges) {
        List<AddressRange> merged = new ArrayList<>();
        for (AddressRange next : ranges.stream()
                .sorted(Comparator.comparing(AddressRange::first))
                .toList()) {
            if (merged.isEmpty()
                    || next.first().bits() > merged.getLast().last().bits() + 1) {
                merged.add(next);
            } else if (!merged.getLast().contains(next)) {
                merged.add(new AddressRange(merged.removeLast().first(), next.last()));
            }
        }
        return List.copyOf(merged);
    }

    @Override
    public String toString() {
        return list.stream().map(AddressRange::toString).collect(Collectors.joining(", "));
    }
}
