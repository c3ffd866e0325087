// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;

/**
 * Generates the table that maps MAC address prefixes to vendors. Run it once or twice a year:
 *
 * <pre>
 * npm pack oui-data && tar xzf oui-data-*.tgz
 * java installers/GenerateVendorTable.java package/index.json resources/dev/hearth/adapter/network/vendors.gz
 * </pre>
 *
 * The package oui-data (BSD-2-Clause) is the IEEE's public listing of MA-L, MA-M and MA-S as JSON; the IEEE asserts no
 * copyright in it. Each output line has a vendor's name without its legal form, a tab, and its prefixes of 6, 7 or 9
 * hex digits.
 */
final class GenerateVendorTable {
    private static final Pattern ENTRY = Pattern.compile("\"([0-9A-F]{6,9})\": *\"((?:[^\"\\\\]|\\\\.)*)\"");
    private static final Pattern CODE = Pattern.compile("\\\\u([0-9a-fA-F]{4})");
    /** Words that do not identify a vendor, such as legal forms. */
    private static final String FORMS =
            "(?:co|corp|corporation|corporate|company|inc|incorporated|ltd|limited|co\\.? ?,?ltd|llc|l\\.l\\.c|gmbh|ag|kg|s\\.?a|s\\.?a\\.?s"
                    + "|s\\.?r\\.?l|s\\.?p\\.?a|b\\.?v|n\\.?v|a/s|aps|ab|oy|oyj|plc|pty|pvt|private|pte|k\\.?k|sdn|bhd|kft|s\\.?r\\.?o|d\\.?o\\.?o|ltda"
                    + "|technology|technologies|systems|communications|international|group|foundation|trading)\\.?";

    private static final Pattern FORM = Pattern.compile(
            "(?<! of| and| &)(?:[,\\s]+" + FORMS + "|\\s*\\(" + FORMS + "\\))$", Pattern.CASE_INSENSITIVE);
    /** Vendors that are known by their brand name. */
    private static final Map<String, String> BRANDS = Map.of("AVM Audiovisuelles Marketing", "AVM");
    /** The maximum length of a name. Longer names are cut at a word boundary. */
    private static final int LONGEST = 28;

    private static final Set<String> ANONYMOUS_VENDORS = Set.of("IEEE Registration Authority", "Private");

    public static void main(String[] words) throws IOException {
        Map<String, List<String>> vendors = ENTRY.matcher(Files.readString(Path.of(words[0])))
                .results()
                .map(entry -> Map.entry(name(entry.group(2)), entry.group(1)))
                .filter(entry -> !ANONYMOUS_VENDORS.contains(entry.getKey()))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, TreeMap::new, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        String text = vendors.entrySet().stream()
                .map(vendor -> vendor.getKey() + "\t"
                        + vendor.getValue().stream().sorted().collect(Collectors.joining(" ")) + "\n")
                .collect(Collectors.joining());
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(Path.of(words[1]))) {
            {
                def.setLevel(9);
            }
        }) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        System.out.println(vendors.size() + " vendors, " + Files.size(Path.of(words[1])) + " bytes");
    }

    /** Extracts the vendor name, which is the first line of an entry. The postal address follows it. */
    private static String name(String quoted) {
        String name = CODE.matcher(quoted.split("\\\\n", 2)[0])
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))))
                .replaceAll("\\\\(.)", "$1")
                .replaceAll("\\s+", " ")
                .strip();
        for (String shorter = name; ; name = shorter) {
            shorter = FORM.matcher(name).replaceFirst("").replaceFirst("[ ,.&]+$", "");
            if (shorter.equals(name) || shorter.length() < 2) {
                String shown = calm(
                        name.length() <= LONGEST
                                ? name
                                : name.substring(0, LONGEST + 1)
                                        .replaceFirst("[ ,&]+[^ ]*$", "")
                                        .replaceFirst(" *\\([^)]*$", ""));
                return BRANDS.getOrDefault(shown, shown);
            }
        }
    }

    /** Converts an all-capitals name to title case. Short words stay in capitals because they are abbreviations. */
    private static String calm(String name) {
        return !name.equals(name.toUpperCase(Locale.ROOT))
                ? name
                : Pattern.compile("\\p{Lu}{4,}|\\b(?:AND|THE|FOR)\\b")
                        .matcher(name)
                        .replaceAll(word -> word.group().charAt(0)
                                + word.group().substring(1).toLowerCase(Locale.ROOT));
    }
}
