// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import dev.hearth.domain.input.PastedText;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A subnet in CIDR notation (RFC 4632), without host bits.
 *
 * @param network the first address
 * @param prefix the prefix length, 0 to 32
 */
public record Cidr(Ipv4 network, int prefix) {
    private static final Predicate<String> PREFIX =
            Pattern.compile("[0-9]|[12][0-9]|3[0-2]").asMatchPredicate();

    private static final Pattern SEPARATOR = Pattern.compile(" */ *| +(?:(?:net)?mask +)?(?=255\\.)");

    public Cidr {
        if (prefix < 0 || prefix > 32) {
            throw new IllegalArgumentException("the prefix length must be between 0 and 32, but was " + prefix);
        }
        if ((network.bits() & ~mask(prefix) & Ipv4.MAX) != 0) {
            throw new IllegalArgumentException(network + "/" + prefix + " has host bits set");
        }
    }

    /** Returns the subnet with the given prefix length that contains {@code address}. */
    public static Cidr containing(Ipv4 address, int prefix) {
        return new Cidr(new Ipv4(address.bits() & mask(prefix)), prefix);
    }

    /**
     * Parses {@code a.b.c.d/n}, or an address and a netmask such as {@code 192.168.5.0/255.255.255.0}. Returns empty if
     * the text is malformed or has host bits set (see {@link #parseLenient}).
     */
    public static Optional<Cidr> parse(String text) {
        return parseLenient(text).filter(cidr -> Ipv4.parse(split(text)[0]).equals(Optional.of(cidr.network())));
    }

    /** Like {@link #parse}, but clears the host bits, so 192.168.5.7/24 yields 192.168.5.0/24. */
    public static Optional<Cidr> parseLenient(String text) {
        String[] parts = split(text);
        return parts.length != 2
                ? Optional.empty()
                : Ipv4.parse(parts[0]).flatMap(ip -> parsePrefix(parts[1]).map(prefix -> containing(ip, prefix)));
    }

    private static String[] split(String text) {
        return SEPARATOR.split(PastedText.clean(text), -1);
    }

    private static Optional<Integer> parsePrefix(String text) {
        return PREFIX.test(text)
                ? Optional.of(Integer.parseInt(text))
                : Ipv4.parse(text)
                        .filter(netmask -> netmask.bits() == mask(Long.bitCount(netmask.bits())))
                        .map(netmask -> Long.bitCount(netmask.bits()));
    }

    public static Cidr of(String text) {
        return parse(text).orElseThrow(() -> new IllegalArgumentException("invalid CIDR subnet: " + text));
    }

    /** Returns the number of addresses, including the network and broadcast addresses: 1 to 2^32. */
    public long size() {
        return 1L << (32 - prefix);
    }

    public Ipv4 first() {
        return network;
    }

    public Ipv4 last() {
        return network.plus(size() - 1);
    }

    /** Returns the broadcast address. A /31 or /32 has none (RFC 3021). */
    public Optional<Ipv4> broadcast() {
        return prefix > 30 ? Optional.empty() : Optional.of(last());
    }

    /** Returns the range of usable host addresses. */
    public AddressRange hosts() {
        return prefix > 30 ? new AddressRange(first(), last()) : new AddressRange(first().plus(1), last().plus(-1));
    }

    public AddressRange range() {
        return new AddressRange(first(), last());
    }

    public boolean contains(Ipv4 address) {
        return range().contains(address);
    }

    public boolean overlaps(Cidr other) {
        return range().overlaps(other.range());
    }

    private static long mask(int prefix) {
        return prefix == 0 ? 0 : Ipv4.MAX << (32 - prefix) & Ipv4.MAX;
    }

    @Override
    public String toString() {
        return network + "/" + prefix;
    }
}
