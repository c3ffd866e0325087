// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.hostkey;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.i18n.Texts;
import dev.hearth.port.RemoteHosts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.BackgroundTask;
import dev.hearth.ui.wizard.PageContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;

/**
 * Lets the user recover from a changed SSH host key. It provides a button that opens a dialog with the old and the new
 * key, and continues the interrupted work once the new key is trusted. Use only on the FX thread.
 */
public final class ChangedHostKeyAction {
    private final PageContext context;
    private final HostKeyConfirmation hostKeyCheck;
    private final ObjectProperty<Optional<BackgroundTask>> currentTask = new SimpleObjectProperty<>(Optional.empty());
    private final ObservableValue<Boolean> busyShown =
            DelayedBusyIndicator.visibility(currentTask.map(Optional::isPresent));

    public ChangedHostKeyAction(PageContext context, RemoteHosts remoteHosts) {
        this.context = context;
        this.hostKeyCheck = new HostKeyConfirmation(remoteHosts, "host-key");
    }

    /** Returns the current prompt, for {@link HostKeyDialog#install}. */
    public ObservableValue<Optional<HostKeyPrompt>> promptProperty() {
        return hostKeyCheck.promptProperty();
    }

    public static boolean isHostKeyChanged(Problem problem) {
        return problem.code() == ProblemCode.SSH_HOST_KEY_CHANGED;
    }

    /**
     * Creates a button that is visible only while one of the problems is a changed host key.
     *
     * @param spec the cluster that the nodes belong to
     * @param onTrusted continues the work; not called if a key is refused
     */
    public Button createButton(
            String id,
            ObservableValue<List<Problem>> problems,
            Supplier<Optional<ClusterSpec>> spec,
            Runnable onTrusted,
            String... styleClasses) {
        Texts texts = context.texts();
        Button button = Buttons.of(
                id,
                Icon.KEY,
                texts.get("host-key.compare"),
                () -> spec.get()
                        .ifPresent(clusterSpec -> confirmChangedKeys(clusterSpec, problems.getValue(), onTrusted)),
                styleClasses);
        Buttons.withHelp(button, texts.get("help.host-key-compare"));
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.textProperty().bind(busyShown.map(busy -> texts.get(busy ? "host-key.fetching" : "host-key.compare")));
        button.visibleProperty()
                .bind(problems.map(current -> current.stream().anyMatch(ChangedHostKeyAction::isHostKeyChanged)));
        button.managedProperty().bind(button.visibleProperty());
        return button;
    }

    /**
     * Fetches the keys of the hosts that the problems name and asks the user to confirm them.
     *
     * @param onTrusted as for {@link #createButton}
     */
    public void confirmChangedKeys(ClusterSpec spec, List<Problem> problems, Runnable onTrusted) {
        if (currentTask.get().isPresent()) {
            return;
        }
        List<String> hosts = problems.stream()
                .filter(ChangedHostKeyAction::isHostKeyChanged)
                .map(problem -> problem.args().getOrDefault("host", ""))
                .toList();
        BackgroundTask task = new BackgroundTask(context.background(), context.ui());
        currentTask.set(Optional.of(task));
        hostKeyCheck.ensureTrusted(
                spec.nodes().stream()
                        .filter(node -> isReachedThrough(node, hosts))
                        .toList(),
                task,
                trusted -> {
                    currentTask.set(Optional.empty());
                    if (trusted) {
                        onTrusted.run();
                    }
                });
    }

    private static boolean isReachedThrough(NodeSpec node, List<String> hosts) {
        SshAccess jump = node.access().jump();
        return hosts.contains(node.access().host()) || (jump != null && hosts.contains(jump.host()));
    }
}
