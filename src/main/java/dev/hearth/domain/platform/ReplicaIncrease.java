// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

import dev.hearth.domain.message.EnumIds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A suggestion to raise a replica count from two to three in the user's own repository files. It edits single lines, so
 * the rest of each file stays as written. Hearth generates Argo CD's own files from the plan, so the suggestion for
 * Argo CD has no lines.
 */
public record ReplicaIncrease(Target target, List<LineEdit> lines) {
    /** The number of nodes needed for a third replica to run on its own node. */
    public static final int MIN_NODES = 3;

    private static final Pattern DATABASE = Pattern.compile("(?m)^apiVersion: *[\"']?postgresql\\.cnpg\\.io/.*$");
    private static final Pattern CLUSTER = Pattern.compile("(?m)^kind: *[\"']?Cluster[\"']? *(#.*)?$");
    private static final Pattern INSTANCES = Pattern.compile("( *instances: *)2( *(#.*)?)");
    private static final Pattern SETTING = Pattern.compile("(?m)^apiVersion: *[\"']?longhorn\\.io/.*$");
    private static final Pattern SETTING_NAME =
            Pattern.compile("(?m)^ +name: *[\"']?default-replica-count[\"']? *(#.*)?$");
    private static final Pattern VALUE = Pattern.compile("(value: *[\"']?)2([\"']? *(#.*)?)");
    /** Matches the replica count settings of the Longhorn Helm chart. No other chart uses these names. */
    private static final Pattern REPLICAS =
            Pattern.compile("( *(?:defaultReplicaCount|defaultClassReplicaCount): *[\"']?)2([\"']? *(#.*)?)");

    /** The workload whose replica count would be raised. */
    public enum Target {
        /** Instances of CloudNativePG clusters. */
        POSTGRES,
        /** Replicas of new Longhorn volumes. Existing volumes keep their count. */
        VOLUMES,
        /** Argo CD components, configured through the plan. */
        ARGOCD;

        /** Returns the lower-case name that users type. */
        public String id() {
            return EnumIds.of(this);
        }

        @Override
        public String toString() {
            return id();
        }
    }

    /**
     * A change to one line of a file.
     *
     * @param number the line number, starting at 1
     */
    public record LineEdit(String path, int number, String before, String after) {}

    public ReplicaIncrease {
        lines = List.copyOf(lines);
    }

    /** Returns whether Argo CD could run in HA mode but does not. */
    public static boolean appliesToArgoCd(@Nullable PlatformSpec platform, int nodes) {
        return platform != null && !platform.highAvailability() && nodes >= MIN_NODES;
    }

    /**
     * Returns the suggestions for a repository.
     *
     * @param files the contents of all files, by path
     */
    public static List<ReplicaIncrease> findIn(SortedMap<String, String> files) {
        Map<Target, List<LineEdit>> found = new TreeMap<>();
        files.forEach((path, content) -> {
            if (path.matches(".*\\.ya?ml")) {
                scanFile(path, content.split("\n", -1), found);
            }
        });
        return found.entrySet().stream()
                .map(each -> new ReplicaIncrease(each.getKey(), each.getValue()))
                .toList();
    }

    /** Returns the full new contents of the files that change. */
    public SortedMap<String, String> applyTo(Map<String, String> files) {
        SortedMap<String, String> changed = new TreeMap<>();
        for (LineEdit line : lines) {
            String[] text = Objects.requireNonNull(changed.getOrDefault(line.path(), files.get(line.path())))
                    .split("\n", -1);
            text[line.number() - 1] = line.after();
            changed.put(line.path(), String.join("\n", text));
        }
        return changed;
    }

    private static void scanFile(String path, String[] text, Map<Target, List<LineEdit>> found) {
        int start = 0;
        for (int index = 0; index <= text.length; index++) {
            if (index == text.length || text[index].startsWith("---")) {
                scanDocument(text, start, index).forEach((number, target) -> {
                    String line = text[number];
                    found.computeIfAbsent(target, any -> new ArrayList<>())
                            .add(new LineEdit(path, number + 1, line, withThreeReplicas(line)));
                });
                start = index + 1;
            }
        }
    }

    /** Returns the lines of one YAML document that set a replica count of two, by line index. */
    private static Map<Integer, Target> scanDocument(String[] text, int from, int to) {
        String document = String.join("\n", Arrays.asList(text).subList(Math.min(from, to), to));
        boolean database =
                DATABASE.matcher(document).find() && CLUSTER.matcher(document).find();
        boolean setting = SETTING.matcher(document).find()
                && SETTING_NAME.matcher(document).find();
        Map<Integer, Target> matches = new LinkedHashMap<>();
        String section = "";
        int childIndent = -1;
        for (int index = from; index < to; index++) {
            String line = text[index].stripTrailing();
            int indent = line.length() - line.stripLeading().length();
            if (line.isBlank() || line.stripLeading().startsWith("#")) {
                continue;
            }
            if (indent == 0) {
                section = line;
                childIndent = -1;
            } else if (childIndent < 0) {
                childIndent = indent;
            }
            if (database
                    && section.matches("spec: *(#.*)?")
                    && indent == childIndent
                    && INSTANCES.matcher(line).matches()) {
                matches.put(index, Target.POSTGRES);
            } else if ((setting && indent == 0 && VALUE.matcher(line).matches())
                    || REPLICAS.matcher(line).matches()) {
                matches.put(index, Target.VOLUMES);
            }
        }
        return matches;
    }

    private static String withThreeReplicas(String line) {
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
