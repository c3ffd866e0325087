// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.addnode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.bootstrap.PracticeWorkbench;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.i18n.Texts;
import dev.hearth.port.SecretStore;
import dev.hearth.support.memory.AbstractSecretStore;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.page.nodes.editor.NodesViewModel;
import dev.hearth.ui.testing.FakePorts;
import dev.hearth.ui.wizard.PageContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RecoveryPassphrasePromptIT {
    private static final String FILE = "/home/ann/home.kit.age";
    private final PracticeWorkbench workbench = PracticeWorkbench.create();
    /** Practice mode knows every secret. This store knows none until it is entered. */
    private final SecretStore secrets = new AbstractSecretStore(Map.of()) {
        @Override
        protected Optional<Secret> fallback(SecretRef ref) {
            return Optional.empty();
        }
    };

    private final Workbench withoutSecrets = FakePorts.port(
            Workbench.class, (name, arguments) -> name.equals("secrets") ? secrets : workbench.recoveryKits());
    private final List<String> verified = new ArrayList<>();
    private final List<Runnable> background = new ArrayList<>();

    @AfterEach
    void tearDown() {
        workbench.close();
    }

    private RecoveryPassphrasePrompt promptFor(ClusterDraft.Platform platform) {
        DraftModel draft =
                new DraftModel(workbench::check, workbench.initialDraft().withPlatform(platform));
        return new RecoveryPassphrasePrompt(
                new PageContext(
                        withoutSecrets,
                        draft,
                        Texts.forLocale(Locale.ENGLISH),
                        Runnable::run,
                        Runnable::run,
                        workbench.clock()),
                draft);
    }

    private RecoveryPassphrasePrompt promptWithKit() {
        return promptFor(ClusterDraft.Platform.empty().withRecovery(new ClusterDraft.Recovery(FILE, "a drawer", "")));
    }

    @Test
    void doesNotPromptWithoutKitOrWithKnownPassphrase() {
        RecoveryPassphrasePrompt none = promptFor(ClusterDraft.Platform.empty().withScope("control-plane"));
        assertFalse(none.isRequired());
        none.verify(() -> verified.add("none"));
        RecoveryPassphrasePrompt known = promptWithKit();
        secrets.put(SecretRef.recoveryPassphrase(), Secret.of("given on another page"));
        assertFalse(known.isRequired());
        known.verify(() -> verified.add("known"));
        assertEquals(List.of("none", "known"), verified);
    }

    @Test
    void continuesOnlyIfPassphraseDecryptsKit() throws Exception {
        workbench
                .recoveryKits()
                .write(Path.of(FILE), Secret.of("four words of mine"), Map.of("plan.yaml", Secret.of("name: home")));
        RecoveryPassphrasePrompt prompt = promptWithKit();
        assertTrue(prompt.isRequired());
        assertTrue(prompt.isMissing());
        prompt.field().textProperty().set("four words of yours");
        assertFalse(prompt.isMissing());
        prompt.verify(() -> verified.add("wrong"));
        assertEquals(List.of(), verified);
        assertEquals(
                Optional.of(ProblemCode.KIT_PASSPHRASE_WRONG),
                prompt.field().problemProperty().get().map(Problem::code));
        prompt.field().textProperty().set("four words of mine");
        assertTrue(prompt.isRequired(), "it stays to be seen what was typed");
        prompt.verify(() -> verified.add("right"));
        assertEquals(List.of("right"), verified);
    }

    @Test
    void doesNotContinueAfterCancel() throws Exception {
        workbench
                .recoveryKits()
                .write(Path.of(FILE), Secret.of("four words of mine"), Map.of("plan.yaml", Secret.of("name: home")));
        Workbench delegating = FakePorts.port(Workbench.class, (name, arguments) -> switch (name) {
            case "secrets" -> secrets;
            case "recoveryKits" -> workbench.recoveryKits();
            case "check" -> workbench.check((ClusterDraft) arguments[0]);
            case "hosts" -> workbench.hosts();
            case "ssh" -> workbench.ssh();
            default -> throw new UnsupportedOperationException(name);
        });
        DraftModel draft = new DraftModel(
                workbench::check,
                workbench
                        .initialDraft()
                        .withPlatform(ClusterDraft.Platform.empty()
                                .withRecovery(new ClusterDraft.Recovery(FILE, "a drawer", ""))));
        PageContext context = new PageContext(
                delegating, draft, Texts.forLocale(Locale.ENGLISH), Runnable::run, background::add, workbench.clock());
        NodesViewModel clusterNodes = new NodesViewModel(context);
        AddNodeViewModel model = new AddNodeViewModel(context, clusterNodes, clusterNodes::field);
        background.clear();
        assertTrue(model.kitPassphrase().isRequired());
        model.kitPassphrase().field().textProperty().set("four words of mine");
        model.kitPassphrase().verify(() -> verified.add("given up"));
        model.cancel();
        assertEquals(1, background.size());
        background.forEach(Runnable::run);
        assertEquals(List.of(), verified);
    }

    @Test
    void discardsPassphraseWhenNoRunStarts() {
        RecoveryPassphrasePrompt prompt = promptWithKit();
        assertTrue(prompt.isRequired());
        prompt.field().textProperty().set("anything");
        prompt.clear();
        assertTrue(prompt.isMissing());
    }
}
