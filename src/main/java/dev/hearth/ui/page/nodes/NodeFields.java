// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.problem.Field;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.FieldModel;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import javafx.beans.value.ObservableIntegerValue;

/** By {@code nodes.<key>} for the node in the editor, {@code ssh.<key>} for what all share. */
final class NodeFields {
    private final Map<String, FieldModel> fields = new LinkedHashMap<>();
    private final DraftModel model;
    private final ObservableIntegerValue selected;
    private final Secrets secrets;

    /** @param selected the place of the node in the editor; less than 0 for none */
    NodeFields(DraftModel model, ObservableIntegerValue selected, Secrets secrets) {
        this.model = model;
        this.selected = selected;
        this.secrets = secrets;
        node("name", Node::name, NodeTexts::name);
        node("host", Node::host, NodeTexts::host);
        node("address", Node::address, NodeTexts::address);
        node("role", Node::role, NodeTexts::role);
        node(
                "ssh.user",
                node -> node.ssh().user(),
                (node, text) -> NodeTexts.ssh(node, NodeTexts.user(node.ssh(), text)));
        node(
                "ssh.port",
                node -> node.ssh().port(),
                (node, text) -> NodeTexts.ssh(node, NodeTexts.port(node.ssh(), text)));
        node(
                "ssh.login",
                node -> node.ssh().login(),
                (node, text) -> NodeTexts.ssh(node, NodeTexts.login(node.ssh(), text)));
        node("ssh.key", node -> node.ssh().key(), (node, text) -> NodeTexts.ssh(node, NodeTexts.key(node.ssh(), text)));
        node(
                "ssh.sudo",
                node -> node.ssh().sudo(),
                (node, text) -> NodeTexts.ssh(node, NodeTexts.sudo(node.ssh(), text)));
        node(
                "ssh.jump",
                node -> node.ssh().jump(),
                (node, text) -> NodeTexts.ssh(node, NodeTexts.jump(node.ssh(), text)));
        for (Secrets.Kind kind : Secrets.Kind.values()) {
            secret(kind);
        }
        shared("user", Ssh::user, NodeTexts::user);
        shared("port", Ssh::port, NodeTexts::port);
        shared("login", Ssh::login, NodeTexts::login);
        shared("key", Ssh::key, NodeTexts::key);
        shared("sudo", Ssh::sudo, NodeTexts::sudo);
        shared("jump", Ssh::jump, NodeTexts::jump);
    }

    Map<String, FieldModel> all() {
        return Collections.unmodifiableMap(fields);
    }

    /** A secret of all, and of the node in the editor; not in the draft, so that it comes back unchanged. */
    private void secret(Secrets.Kind kind) {
        fields.put(
                "ssh." + kind.field(),
                FieldModel.at(model, "ssh." + kind.field(), draft -> secrets.typed(kind), (draft, text) -> {
                    secrets.type(kind, text);
                    return draft;
                }));
        fields.put(
                "nodes.ssh." + kind.field(),
                new FieldModel(
                        model,
                        () -> Field.node(Math.max(0, selected.get()), "ssh." + kind.field()),
                        draft -> selected.get() < 0 ? "" : secrets.typed(selected.get(), kind),
                        (draft, text) -> {
                            if (selected.get() >= 0) {
                                secrets.type(selected.get(), kind, text);
                            }
                            return draft;
                        }));
    }

    private void node(String key, Function<Node, String> get, BiFunction<Node, String, Node> set) {
        fields.put(
                "nodes." + key,
                new FieldModel(
                        model,
                        () -> Field.node(Math.max(0, selected.get()), key),
                        draft -> selected.get() < 0
                                        || selected.get() >= draft.nodes().size()
                                ? ""
                                : get.apply(draft.nodes().get(selected.get())),
                        (draft, text) -> NodeTexts.change(draft, selected.get(), node -> set.apply(node, text))));
    }

    private void shared(String key, Function<Ssh, String> get, BiFunction<Ssh, String, Ssh> set) {
        fields.put(
                "ssh." + key,
                FieldModel.at(
                        model,
                        "ssh." + key,
                        draft -> get.apply(draft.ssh()),
                        (draft, text) -> draft.withSsh(set.apply(draft.ssh(), text))));
    }
}
