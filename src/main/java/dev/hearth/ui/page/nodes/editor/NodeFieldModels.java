// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.page.nodes.ssh.NodeDraftEdits;
import dev.hearth.ui.page.nodes.ssh.NodeSecrets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import javafx.beans.value.ObservableIntegerValue;

/**
 * Creates the field models of the Nodes page: {@code nodes.<key>} for the selected node and {@code ssh.<key>} for the
 * defaults.
 */
final class NodeFieldModels {
    private final Map<String, FieldModel> fields = new LinkedHashMap<>();
    private final DraftModel model;
    private final ObservableIntegerValue selected;
    private final NodeSecrets secrets;

    /**
     * Creates the fields.
     *
     * @param selected the index of the selected node, or a negative value for none
     */
    NodeFieldModels(DraftModel model, ObservableIntegerValue selected, NodeSecrets secrets) {
        this.model = model;
        this.selected = selected;
        this.secrets = secrets;
        addNodeField("name", Node::name, NodeDraftEdits::withName);
        addNodeField("host", Node::host, NodeDraftEdits::withHost);
        addNodeField("address", Node::address, NodeDraftEdits::withAddress);
        addNodeField("role", Node::role, NodeDraftEdits::withRole);
        addNodeField(
                "ssh.user",
                node -> node.ssh().user(),
                (node, text) -> NodeDraftEdits.withSsh(node, NodeDraftEdits.withUser(node.ssh(), text)));
        addNodeField(
                "ssh.port",
                node -> node.ssh().port(),
                (node, text) -> NodeDraftEdits.withSsh(node, NodeDraftEdits.withPort(node.ssh(), text)));
        addNodeField(
                "ssh.login",
                node -> node.ssh().login(),
                (node, text) -> NodeDraftEdits.withSsh(node, NodeDraftEdits.withLogin(node.ssh(), text)));
        addNodeField(
                "ssh.key",
                node -> node.ssh().key(),
                (node, text) -> NodeDraftEdits.withSsh(node, NodeDraftEdits.withKey(node.ssh(), text)));
        addNodeField(
                "ssh.sudo",
                node -> node.ssh().sudo(),
                (node, text) -> NodeDraftEdits.withSsh(node, NodeDraftEdits.withSudo(node.ssh(), text)));
        addNodeField(
                "ssh.jump",
                node -> node.ssh().jump(),
                (node, text) -> NodeDraftEdits.withSsh(node, NodeDraftEdits.withJump(node.ssh(), text)));
        for (NodeSecrets.Kind kind : NodeSecrets.Kind.values()) {
            addSecretFields(kind);
        }
        addDefaultField("user", Ssh::user, NodeDraftEdits::withUser);
        addDefaultField("port", Ssh::port, NodeDraftEdits::withPort);
        addDefaultField("login", Ssh::login, NodeDraftEdits::withLogin);
        addDefaultField("key", Ssh::key, NodeDraftEdits::withKey);
        addDefaultField("sudo", Ssh::sudo, NodeDraftEdits::withSudo);
        addDefaultField("jump", Ssh::jump, NodeDraftEdits::withJump);
    }

    Map<String, FieldModel> all() {
        return Collections.unmodifiableMap(fields);
    }

    /**
     * Adds the default and per-node fields for a secret. Secrets are not part of the draft, so the setters return it
     * unchanged.
     */
    private void addSecretFields(NodeSecrets.Kind kind) {
        fields.put(
                "ssh." + kind.field(),
                FieldModel.at(model, "ssh." + kind.field(), draft -> secrets.enteredText(kind), (draft, text) -> {
                    secrets.enter(kind, text);
                    return draft;
                }));
        fields.put(
                "nodes.ssh." + kind.field(),
                new FieldModel(
                        model,
                        () -> FieldPath.node(Math.max(0, selected.get()), "ssh." + kind.field()),
                        draft -> selected.get() < 0 ? "" : secrets.enteredText(selected.get(), kind),
                        (draft, text) -> {
                            if (selected.get() >= 0) {
                                secrets.enter(selected.get(), kind, text);
                            }
                            return draft;
                        }));
    }

    private void addNodeField(String key, Function<Node, String> getter, BiFunction<Node, String, Node> setter) {
        fields.put(
                "nodes." + key,
                new FieldModel(
                        model,
                        () -> FieldPath.node(Math.max(0, selected.get()), key),
                        draft -> selected.get() < 0
                                        || selected.get() >= draft.nodes().size()
                                ? ""
                                : getter.apply(draft.nodes().get(selected.get())),
                        (draft, text) ->
                                NodeDraftEdits.editNode(draft, selected.get(), node -> setter.apply(node, text))));
    }

    private void addDefaultField(String key, Function<Ssh, String> getter, BiFunction<Ssh, String, Ssh> setter) {
        fields.put(
                "ssh." + key,
                FieldModel.at(
                        model,
                        "ssh." + key,
                        draft -> getter.apply(draft.ssh()),
                        (draft, text) -> draft.withSsh(setter.apply(draft.ssh(), text))));
    }
}
