// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static java.util.Map.entry;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The formats of the values that node scripts take from other programs. A key that is not listed holds free text or one
 * of the script's own constants.
 */
final class ValueFormats {
    static final String MAC = "[0-9a-f]{2}(:[0-9a-f]{2}){5}";
    static final String SHA256 = "[0-9a-f]{64}";
    static final String K3S_VERSION = "v[0-9]\\S*";
    /** The device and inode, followed by the size and times. */
    static final String FILE_STAMP = "[0-9]+ [0-9]+ .+";

    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";
    private static final String IP = OCTET + "(\\." + OCTET + "){3}";
    /** A host route and the address of a point-to-point link have no prefix length. */
    private static final String PREFIX = IP + "(/(3[0-2]|[12]?[0-9]))?";

    private static final String COUNT = "[0-9]{1,15}";
    private static final String SECONDS = "[0-9]{1,12}(\\.[0-9]+)?";
    private static final String YES_OR_NO = "yes|no";

    /** The values that decide what Hearth changes. It cannot continue without understanding them. */
    private static final Map<String, Pattern> ESSENTIAL = compile(Map.ofEntries(
            entry("boot.date", "[0-9]{4}-[0-9]{2}-[0-9]{2}"),
            entry("boot.mode", "[0-7]{1,4}"),
            entry("boot.text", "([A-Za-z0-9+/]{4})*+([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?"),
            entry("net.address", "\\S+ " + PREFIX + " (static|dynamic)"),
            entry("net.link", "\\S+ " + MAC + " [0-9]{1,6}"),
            entry("net.neighbour", IP + " " + MAC),
            entry("net.route", "(default|" + PREFIX + ") \\S+( \\S+)?"),
            entry("now", COUNT + " [0-9]{1,12}"),
            entry("old.address", IP + "(,.*)?|\\[[0-9a-f:]+].*"),
            entry("old.authority", SHA256),
            entry("old.election", "[0-9]{1,6}"),
            entry("old.k3s", K3S_VERSION),
            entry("old.k3s-file", FILE_STAMP),
            entry("old.unit", "\\S+ [a-z-]+"),
            entry("os.bits", "32|64"),
            entry("snapshot", COUNT + " [0-9]{1,12} .+"),
            entry("started", "[0-9]{1,12}"),
            entry("time.can", YES_OR_NO),
            entry("time.now", SECONDS),
            entry("time.ntp", YES_OR_NO),
            entry("time.started", "-?" + SECONDS),
            entry("vip.on", "\\S+ " + PREFIX),
            entry("written", "[0-9]{1,12} \\S+")));

    /** The values that only inform a preflight check. An unusual tool must not make a node unusable. */
    private static final Map<String, Pattern> ADVISORY = compile(Map.ofEntries(
            entry("mesh", IP + " (tcp|udp) [0-9]{1,5} [a-z]+"),
            entry("mesh.mtu", IP + " [0-9]{1,5} (ok|lost)"),
            entry("net.out", "\\S+ [0-9]{1,3} \\S+"),
            entry("net.port", "\\S+ ([0-9]{1,5}|\\*) \\S+"),
            entry("net.rule", "[0-9]+: .+"),
            entry("net.speed", "\\S+ [0-9]{1,7}( [a-z]+)?"),
            entry("net.table", "\\S+ (default|" + PREFIX + ")( \\S+)?"),
            entry("os.iptables", "iptables v[0-9].*"),
            entry("os.kernel", "[0-9]{1,9}\\.[0-9]{1,9}.*"),
            entry("os.selinux", "Enforcing|Permissive|Disabled"),
            entry("os.swap", COUNT),
            entry("os.sysctl", "\\S+ [0-9]{1,18}"),
            entry("res.cpus", COUNT),
            entry("res.disk", COUNT + " " + COUNT + " \\S+ \\S+"),
            entry("res.fsync", SECONDS + "(e-[0-9]{1,2})?"),
            // File systems without a fixed number of inodes, such as Btrfs, report a dash.
            entry("res.inodes", "[0-9]{1,3}|-"),
            entry("res.memory-kib", COUNT),
            entry("res.zfs", "[0-9]{1,9}\\.[0-9]{1,9}.*"),
            entry("time.synced", YES_OR_NO)));

    private ValueFormats() {}

    /**
     * Returns whether a value has its key's format. An empty value is valid: the program that provides it is missing.
     */
    static boolean isValid(String key, String value) {
        Pattern format = ESSENTIAL.getOrDefault(key, ADVISORY.get(key));
        return format == null || value.isEmpty() || format.matcher(value).matches();
    }

    static boolean isEssential(String key) {
        return ESSENTIAL.containsKey(key);
    }

    private static Map<String, Pattern> compile(Map<String, String> formats) {
        return formats.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, format -> Pattern.compile(format.getValue())));
    }
}
