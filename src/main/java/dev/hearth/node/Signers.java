// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Whose clusters some nodes are of, by who signs their certificates. One node alone does not tell which is the right
 * one: a first server whose data is gone begins a cluster of its own when it starts.
 */
public final class Signers {
    /** Names of nodes by who signs for them. */
    private final Map<String, List<String>> nodes = new LinkedHashMap<>();

    public Signers with(String node, NodeFacts.ExistingK3s k3s) {
        k3s.authority()
                .ifPresent(authority -> nodes.computeIfAbsent(authority, first -> new ArrayList<>())
                        .add(node));
        return this;
    }

    public boolean agree() {
        return nodes.size() < 2;
    }

    /** Who signs for more of them than anybody else; empty when two are even, or nobody does. */
    public Optional<String> most() {
        int most = nodes.values().stream().mapToInt(List::size).max().orElse(0);
        List<String> first = nodes.keySet().stream()
                .filter(authority -> count(authority) == most)
                .toList();
        return first.size() == 1 ? Optional.of(first.getFirst()) : Optional.empty();
    }

    public int count(String authority) {
        return nodes.getOrDefault(authority, List.of()).size();
    }

    /** For people to compare. */
    @Override
    public String toString() {
        return nodes.entrySet().stream()
                .map(each -> String.join(", ", each.getValue()) + ": CA "
                        + each.getKey().substring(0, Math.min(12, each.getKey().length())))
                .collect(Collectors.joining("; "));
    }
}
