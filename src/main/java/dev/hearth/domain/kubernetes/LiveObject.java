// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.kubernetes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes object as it currently exists in the cluster.
 *
 * @param content a JSON-like tree of maps, lists, strings, numbers and booleans, without null values
 */
public record LiveObject(ObjectRef ref, Map<String, Object> content) {
    public LiveObject {
        content = Collections.unmodifiableMap(new LinkedHashMap<>(content));
    }

    /** Returns the string, number or boolean at a path of keys as a string. */
    public Optional<String> text(String... path) {
        return value(path)
                .filter(found -> !(found instanceof Map) && !(found instanceof List))
                .map(String::valueOf);
    }

    public String textOrEmpty(String... path) {
        return text(path).orElse("");
    }

    /** Returns the number at a path, or 0 if there is none. */
    public long number(String... path) {
        return value(path)
                .filter(Number.class::isInstance)
                .map(found -> ((Number) found).longValue())
                .orElse(0L);
    }

    /** Returns the mappings in the list at a path, or an empty list if there is none. */
    public List<LiveObject> items(String... path) {
        List<LiveObject> items = new ArrayList<>();
        value(path)
                .filter(List.class::isInstance)
                .ifPresent(found -> ((List<?>) found).forEach(item -> {
                    if (item instanceof Map<?, ?> map) {
                        items.add(new LiveObject(ref, copyWithoutNulls(map)));
                    }
                }));
        return items;
    }

    /** Returns the strings in the list at a path, or an empty list if there is none. */
    public List<String> stringList(String... path) {
        return value(path)
                .filter(List.class::isInstance)
                .map(found -> ((List<?>) found).stream().map(String::valueOf).toList())
                .orElse(List.of());
    }

    /** Returns the mapping at a path as strings, for example labels, annotations or data. */
    public Map<String, String> stringMap(String... path) {
        Map<String, String> entries = new LinkedHashMap<>();
        value(path)
                .filter(Map.class::isInstance)
                .ifPresent(found -> ((Map<?, ?>) found)
                        .forEach((key, value) -> entries.put(String.valueOf(key), String.valueOf(value))));
        return entries;
    }

    /**
     * Returns a status condition.
     *
     * @param type such as {@code Ready}
     */
    public Optional<Condition> condition(String type) {
        return items("status", "conditions").stream()
                .filter(each -> each.text("type").filter(type::equals).isPresent())
                .findFirst()
                .map(each -> new Condition(
                        type,
                        each.text("status").orElse("Unknown"),
                        each.textOrEmpty("reason"),
                        each.textOrEmpty("message"),
                        each.number("observedGeneration")));
    }

    /** Returns whether a status condition is present and {@code True}. */
    public boolean isConditionTrue(String type) {
        return condition(type).filter(Condition::isTrue).isPresent();
    }

    public String uid() {
        return textOrEmpty("metadata", "uid");
    }

    public long generation() {
        return number("metadata", "generation");
    }

    /**
     * Returns whether this object was last modified after the other one in the same cluster (Kubernetes API concepts,
     * "Resource versions").
     */
    public boolean isModifiedAfter(LiveObject other) {
        return resourceVersion() > other.resourceVersion();
    }

    private long resourceVersion() {
        return text("metadata", "resourceVersion")
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .orElse(0L);
    }

    /** Returns a workload's pod selector in label selector syntax, or an empty string if it has none. */
    public String selector() {
        return new TreeMap<>(stringMap("spec", "selector", "matchLabels"))
                .entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .collect(Collectors.joining(","));
    }

    public Optional<Instant> createdAt() {
        return text("metadata", "creationTimestamp").map(Instant::parse);
    }

    /**
     * Returns the rollout status of a Deployment, StatefulSet or DaemonSet. No pod counts as updated until the
     * controller has observed the latest generation.
     */
    public RolloutStatus rollout() {
        boolean observed = number("status", "observedGeneration") >= generation();
        boolean isDaemonSet = ref.kind().equals("DaemonSet");
        long desired = isDaemonSet
                ? number("status", "desiredNumberScheduled")
                : value("spec", "replicas")
                        .map(found -> number("spec", "replicas"))
                        .orElse(1L);
        long updated = number("status", isDaemonSet ? "updatedNumberScheduled" : "updatedReplicas");
        long ready = number("status", isDaemonSet ? "numberReady" : "readyReplicas");
        return new RolloutStatus((int) desired, observed ? (int) updated : 0, (int) ready);
    }

    /** Omits the content, which may be the data of a Secret. */
    @Override
    public String toString() {
        return "LiveObject[" + ref + "]";
    }

    private Optional<Object> value(String... path) {
        @Nullable Object current = content;
        for (String key : path) {
            current = current instanceof Map<?, ?> map ? map.get(key) : null;
        }
        return Optional.ofNullable(current);
    }

    private static Map<String, Object> copyWithoutNulls(Map<?, ?> map) {
        Map<String, Object> copy = new LinkedHashMap<>();
        map.forEach((key, value) -> {
            if (value != null) {
                copy.put(String.valueOf(key), value);
            }
        });
        return copy;
    }

    /**
     * A status condition of an object.
     *
     * @param status {@code True}, {@code False} or {@code Unknown}
     * @param observedGeneration the object's generation when the condition was set; 0 if the kind does not report it
     */
    public record Condition(String type, String status, String reason, String message, long observedGeneration) {
        public boolean isTrue() {
            return status.equals("True");
        }

        @Override
        public String toString() {
            return type + "=" + status + (reason.isEmpty() ? "" : " " + reason)
                    + (message.isEmpty() ? "" : ": " + message);
        }
    }
}
