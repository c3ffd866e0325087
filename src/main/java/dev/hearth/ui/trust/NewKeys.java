// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.trust;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.SteadySign;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.Work;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;

/**
 * The way on where a machine shows another host key than before: a button that compares the two, and goes on when the
 * new one is trusted. Used on the window's thread alone.
 */
public final class NewKeys {
    private final PageContext context;
    private final HostKeyCheck keys;
    private final ObjectProperty<Optional<Work>> asking = new SimpleObjectProperty<>(Optional.empty());
    private final ObservableValue<Boolean> waits = SteadySign.sign(asking.map(Optional::isPresent));

    public NewKeys(PageContext context) {
        this.context = context;
        this.keys = new HostKeyCheck(context.bench().hosts(), "host-key");
    }

    /** Where the question is asked; see {@link HostKeyDialog#in}. */
    public ObservableValue<Optional<TrustQuestion>> questionProperty() {
        return keys.questionProperty();
    }

    /** Whether that is the problem. */
    public static boolean changed(Problem problem) {
        return problem.code() == ProblemCode.SSH_HOST_KEY_CHANGED;
    }

    /**
     * Shown only while one of the problems is a changed key.
     *
     * @param spec whose machines they are
     * @param then goes on; not called when a key was refused
     */
    public Button button(
            String id,
            ObservableValue<List<Problem>> problems,
            Supplier<Optional<ClusterSpec>> spec,
            Runnable then,
            String... styleClasses) {
        Texts texts = context.texts();
        Button button = Buttons.of(
                id,
                Icon.KEY,
                texts.get("host-key.compare"),
                () -> spec.get().ifPresent(some -> ask(some, problems.getValue(), then)),
                styleClasses);
        Buttons.says(button, texts.get("help.host-key-compare"));
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.textProperty().bind(waits.map(on -> texts.get(on ? "host-key.asking" : "host-key.compare")));
        button.visibleProperty().bind(problems.map(found -> found.stream().anyMatch(NewKeys::changed)));
        button.managedProperty().bind(button.visibleProperty());
        return button;
    }

    /**
     * Asks the machines that the problems name for their keys, and people about those.
     *
     * @param then as of {@link #button}
     */
    public void ask(ClusterSpec spec, List<Problem> problems, Runnable then) {
        if (asking.get().isPresent()) {
            return;
        }
        List<String> hosts = problems.stream()
                .filter(NewKeys::changed)
                .map(problem -> problem.args().getOrDefault("host", ""))
                .toList();
        Work work = new Work(context.background(), context.ui());
        asking.set(Optional.of(work));
        keys.ensure(spec.nodes().stream().filter(node -> behind(node, hosts)).toList(), work, trusted -> {
            asking.set(Optional.empty());
            if (trusted) {
                then.run();
            }
        });
    }

    private static boolean behind(NodeSpec node, List<String> hosts) {
        SshAccess jump = node.access().jump();
        return hosts.contains(node.access().host()) || (jump != null && hosts.contains(jump.host()));
    }
}
