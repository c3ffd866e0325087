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
 * Makes the list of who made which hardware addresses, once or twice a year, by hand:
 *
 * <pre>
 * npm pack oui-data && tar xzf oui-data-*.tgz
 * java installers/Vendors.java package/index.json resources/dev/hearth/adapter/network/vendors.gz
 * </pre>
 *
 * The package oui-data (BSD-2-Clause) is the IEEE's public listing of MA-L, MA-M and MA-S as JSON; the IEEE asserts no
 * copyright in it. A line a vendor: its name without legal forms, a tab, its prefixes of 6, 7 or 9 hex digits.
 */
final class Vendors {
    private static final Pattern ENTRY = Pattern.compile("\"([0-9A-F]{6,9})\": *\"((?:[^\"\\\\]|\\\\.)*)\"");
    private static final Pattern CODE = Pattern.compile("\\\\u([0-9a-fA-F]{4})");
    /** What says nothing of who made it. */
    private static final String FORMS =
            "(?:co|corp|corporation|corporate|company|inc|incorporated|ltd|limited|co\\.? ?,?ltd|llc|l\\.l\\.c|gmbh|ag|kg|s\\.?a|s\\.?a\\.?s"
                    + "|s\\.?r\\.?l|s\\.?p\\.?a|b\\.?v|n\\.?v|a/s|aps|ab|oy|oyj|plc|pty|pvt|private|pte|k\\.?k|sdn|bhd|kft|s\\.?r\\.?o|d\\.?o\\.?o|ltda"
                    + "|technology|technologies|systems|communications|international|group|foundation|trading)\\.?";

    private static final Pattern FORM = Pattern.compile(
            "(?<! of| and| &)(?:[,\\s]+" + FORMS + "|\\s*\\(" + FORMS + "\\))$", Pattern.CASE_INSENSITIVE);
    /** Where people know the brand alone. */
    private static final Map<String, String> BRANDS = Map.of("AVM Audiovisuelles Marketing", "AVM");
    /** Letters of a name; what is longer ends with a whole word. */
    private static final int LONGEST = 28;

    private static final Set<String> NOBODY = Set.of("IEEE Registration Authority", "Private");

    public static void main(String[] words) throws IOException {
        Map<String, List<String>> vendors = ENTRY.matcher(Files.readString(Path.of(words[0])))
                .results()
                .map(entry -> Map.entry(name(entry.group(2)), entry.group(1)))
                .filter(entry -> !NOBODY.contains(entry.getKey()))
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

    /** The first line is the name; an address follows. */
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

    /** As people write it, when all of it is in capitals: short words are abbreviations. */
    private static String calm(String name) {
        return !name.equals(name.toUpperCase(Locale.ROOT))
                ? name
                : Pattern.compile("\\p{Lu}{4,}|\\b(?:AND|THE|FOR)\\b")
                        .matcher(name)
                        .replaceAll(word -> word.group().charAt(0)
                                + word.group().substring(1).toLowerCase(Locale.ROOT));
    }
}
