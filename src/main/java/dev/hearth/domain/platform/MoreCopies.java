// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lines of the owner's own files in the repository that ask for two copies of something, which three nodes could hold
 * three times. Single lines, so that everything else of a file stays as its owner wrote it. Argo CD's own files are
 * Hearth's and follow the plan: what is offered for it has no lines.
 */
public record MoreCopies(What what, List<Line> lines) {
    /** From how many nodes on a third copy has a place of its own. */
    public static final int NODES = 3;

    private static final Pattern DATABASE = Pattern.compile("(?m)^apiVersion: *[\"']?postgresql\\.cnpg\\.io/.*$");
    private static final Pattern CLUSTER = Pattern.compile("(?m)^kind: *[\"']?Cluster[\"']? *(#.*)?$");
    private static final Pattern INSTANCES = Pattern.compile("( *instances: *)2( *(#.*)?)");
    private static final Pattern SETTING = Pattern.compile("(?m)^apiVersion: *[\"']?longhorn\\.io/.*$");
    private static final Pattern SETTING_NAME =
            Pattern.compile("(?m)^ +name: *[\"']?default-replica-count[\"']? *(#.*)?$");
    private static final Pattern VALUE = Pattern.compile("(value: *[\"']?)2([\"']? *(#.*)?)");
    /** Values of Longhorn's chart; no other has these names. */
    private static final Pattern REPLICAS =
            Pattern.compile("( *(?:defaultReplicaCount|defaultClassReplicaCount): *[\"']?)2([\"']? *(#.*)?)");

    /** What there would be three of. */
    public enum What {
        /** Instances of CloudNativePG's clusters. */
        POSTGRES,
        /** Replicas of Longhorn's new volumes; those that exist keep theirs. */
        VOLUMES,
        /** Parts of Argo CD, as the plan asks for them. */
        ARGOCD;

        /** In lower case, as people type it. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }

        @Override
        public String toString() {
            return id();
        }
    }

    /** @param number from 1 */
    public record Line(String path, int number, String before, String after) {}

    public MoreCopies {
        lines = List.copyOf(lines);
    }

    /** Whether Argo CD could run highly available and does not. */
    public static boolean forArgoCd(@Nullable PlatformSpec platform, int nodes) {
        return platform != null && !platform.highAvailability() && nodes >= NODES;
    }

    /** @param files all of a repository, by their paths */
    public static List<MoreCopies> in(SortedMap<String, String> files) {
        Map<What, List<Line>> found = new TreeMap<>();
        files.forEach((path, content) -> {
            if (path.matches(".*\\.ya?ml")) {
                look(path, content.split("\n", -1), found);
            }
        });
        return found.entrySet().stream()
                .map(each -> new MoreCopies(each.getKey(), each.getValue()))
                .toList();
    }

    /** The files that change, whole. */
    public SortedMap<String, String> changed(Map<String, String> files) {
        SortedMap<String, String> changed = new TreeMap<>();
        for (Line line : lines) {
            String[] text = Objects.requireNonNull(changed.getOrDefault(line.path(), files.get(line.path())))
                    .split("\n", -1);
            text[line.number() - 1] = line.after();
            changed.put(line.path(), String.join("\n", text));
        }
        return changed;
    }

    private static void look(String path, String[] text, Map<What, List<Line>> found) {
        int begin = 0;
        for (int at = 0; at <= text.length; at++) {
            if (at == text.length || text[at].startsWith("---")) {
                document(text, begin, at).forEach((number, what) -> {
                    String line = text[number];
                    found.computeIfAbsent(what, any -> new ArrayList<>())
                            .add(new Line(path, number + 1, line, three(line)));
                });
                begin = at + 1;
            }
        }
    }

    /** The lines of one document that ask for two, by their places. */
    private static Map<Integer, What> document(String[] text, int from, int to) {
        String whole = String.join("\n", Arrays.asList(text).subList(Math.min(from, to), to));
        boolean database =
                DATABASE.matcher(whole).find() && CLUSTER.matcher(whole).find();
        boolean setting =
                SETTING.matcher(whole).find() && SETTING_NAME.matcher(whole).find();
        Map<Integer, What> asking = new LinkedHashMap<>();
        String section = "";
        int inner = -1;
        for (int at = from; at < to; at++) {
            String line = text[at].stripTrailing();
            int indent = line.length() - line.stripLeading().length();
            if (line.isBlank() || line.stripLeading().startsWith("#")) {
                continue;
            }
            if (indent == 0) {
                section = line;
                inner = -1;
            } else if (inner < 0) {
                inner = indent;
            }
            if (database
                    && section.matches("spec: *(#.*)?")
                    && indent == inner
                    && INSTANCES.matcher(line).matches()) {
                asking.put(at, What.POSTGRES);
            } else if ((setting && indent == 0 && VALUE.matcher(line).matches())
                    || REPLICAS.matcher(line).matches()) {
                asking.put(at, What.VOLUMES);
            }
        }
        return asking;
    }

    private static String three(String line) {
        for (Pattern pattern : List.of(INSTANCES, VALUE, REPLICAS)) {
            Matcher matcher = pattern.matcher(line.stripTrailing());
            if (matcher.matches()) {
                return matcher.group(1) + "3" + matcher.group(2)
                        + line.substring(line.stripTrailing().length());
            }
        }
        throw new IllegalArgumentException(line);
    }
}
