// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.node.K3sFlags;
import dev.hearth.port.LiveObject;
import dev.hearth.port.ObjectRef;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a cluster keeps of a node. */
public final class NodeObjects {
    private static final String ARGUMENTS = "k3s.io/node-args";
    private static final Pattern JOINED = Pattern.compile("\"K3S_URL\"\\s*:\\s*\"([^\"]*)\"");

    private NodeObjects() {}

    /** What k3s was started with there; empty when the Node does not say. */
    public static Optional<K3sFlags> flags(LiveObject node) {
        return Optional.ofNullable(node.texts("metadata", "annotations").get(ARGUMENTS))
                .map(K3sFlags::ofAnnotation);
    }

    /**
     * The address of the server that it joined by, as {@code https://192.168.5.11:6443}; the installer keeps it in the
     * environment (K3S_URL).
     */
    public static Optional<String> joined(LiveObject node) {
        Matcher environment =
                JOINED.matcher(node.texts("metadata", "annotations").getOrDefault("k3s.io/node-env", ""));
        return flags(node)
                .flatMap(flags -> flags.values().getOrDefault("server", List.of()).stream()
                        .findFirst())
                .or(() -> environment.find() ? Optional.of(environment.group(1)) : Optional.empty());
    }

    /**
     * k3s keeps an etcd member as long as a server's Node, and lets the Node go when the member is gone (its
     * finalizer).
     */
    public static ObjectRef node(NodeSpec node) {
        return node(node.name());
    }

    public static ObjectRef node(String name) {
        return new ObjectRef("v1", "Node", "", name);
    }

    /**
     * The hash of the password that the machine came with: another machine of that name is refused (docs/facts.md, k3s:
     * joining).
     */
    public static ObjectRef password(NodeSpec node) {
        return password(node.name());
    }

    public static ObjectRef password(String name) {
        return new ObjectRef("v1", "Secret", "kube-system", name + ".node-password.k3s");
    }
}
