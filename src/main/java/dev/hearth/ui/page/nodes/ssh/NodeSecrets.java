// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.ssh;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.SecretStore;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Holds the entered default and per-node passwords, and puts them into the secret store for every node. They are never
 * part of the draft.
 */
public final class NodeSecrets {
    private final SecretStore store;
    private final Map<Kind, Secret> defaults = new EnumMap<>(Kind.class);
    private final List<Map<Kind, Secret>> overrides = new ArrayList<>();
    private final Set<SecretRef> stored = new HashSet<>();

    public NodeSecrets(SecretStore store) {
        this.store = store;
    }

    /** Sets a default secret. It applies to every node without an override at the time of connecting. */
    public void enter(Kind kind, String text) {
        put(defaults, kind, text);
    }

    /** Sets a secret for the node at this index in the draft. */
    public void enter(int node, Kind kind, String text) {
        put(overridesOf(node), kind, text);
    }

    /** Returns the entered text, or an empty string. */
    public String enteredText(Kind kind) {
        return Optional.ofNullable(defaults.get(kind)).map(Secret::revealText).orElse("");
    }

    public String enteredText(int node, Kind kind) {
        return Optional.ofNullable(overridesOf(node).get(kind))
                .map(Secret::revealText)
                .orElse("");
    }

    boolean has(Kind kind) {
        return defaults.containsKey(kind);
    }

    boolean has(int node, Kind kind) {
        return overridesOf(node).containsKey(kind);
    }

    public boolean hasOverrides(int node) {
        return !overridesOf(node).isEmpty();
    }

    /** Replaces a node's own secrets and returns the previous ones, so that they can be restored. */
    public Map<Kind, Secret> replace(int node, Map<Kind, Secret> replacement) {
        Map<Kind, Secret> before = Map.copyOf(overridesOf(node));
        overridesOf(node).clear();
        overridesOf(node).putAll(replacement);
        return before;
    }

    /** Removes the node at this index and shifts the following ones up. */
    public void onNodeRemoved(int node) {
        overridesOf(node);
        overrides.remove(node);
    }

    /** Inserts a node at this index and shifts the following ones down. */
    public void onNodeInserted(int node) {
        overridesOf(node);
        overrides.add(node, new EnumMap<>(Kind.class));
    }

    /** Discards all secrets when another cluster is opened, so that none is sent to its machines. */
    public void clear() {
        defaults.clear();
        overrides.clear();
        stored.forEach(store::remove);
        stored.clear();
    }

    /**
     * Stores the secrets of every named node and removes those that were cleared. Called before any connection is made.
     */
    public void storeFor(ClusterDraft draft) {
        Map<SecretRef, Secret> wanted = new HashMap<>();
        for (int index = 0; index < draft.nodes().size(); index++) {
            Node node = draft.nodes().get(index);
            if (node.name().matches("[a-z0-9][a-z0-9.-]*")) {
                Map<Kind, Secret> effective = new EnumMap<>(Kind.class);
                effective.putAll(defaults);
                effective.putAll(overridesOf(index));
                effective.forEach((kind, secret) -> wanted.put(kind.ref.apply(node.name()), secret));
            }
        }
        stored.stream().filter(ref -> !wanted.containsKey(ref)).forEach(store::remove);
        wanted.forEach(store::put);
        stored.clear();
        stored.addAll(wanted.keySet());
    }

    /**
     * Copies the per-node secrets at this index to the secrets of another draft, which must have the same node at the
     * same index.
     */
    public void copyOverridesTo(int node, NodeSecrets target) {
        target.overridesOf(node).putAll(overridesOf(node));
    }

    /** Copies the default secrets to the secrets of another draft. */
    public void copyDefaultsTo(NodeSecrets target) {
        target.defaults.putAll(defaults);
    }

    private Map<Kind, Secret> overridesOf(int node) {
        while (overrides.size() <= node) {
            overrides.add(new EnumMap<>(Kind.class));
        }
        return overrides.get(node);
    }

    private static void put(Map<Kind, Secret> map, Kind kind, String text) {
        if (text.isEmpty()) {
            map.remove(kind);
        } else {
            map.put(kind, Secret.of(text));
        }
    }

    /** The purpose of a secret. */
    public enum Kind {
        PASSPHRASE("passphrase", SecretRef::keyPassphrase),
        PASSWORD("password", SecretRef::sshPassword),
        SUDO("sudo-password", SecretRef::sudoPassword);

        private final String field;

        @SuppressWarnings("ImmutableEnumChecker") // Immutable in practice, because it is a stateless method reference.
        private final Function<String, SecretRef> ref;

        Kind(String field, Function<String, SecretRef> ref) {
            this.field = field;
            this.ref = ref;
        }

        /** Returns the last segment of the path of this secret's input field. */
        public String field() {
            return field;
        }
    }
}
