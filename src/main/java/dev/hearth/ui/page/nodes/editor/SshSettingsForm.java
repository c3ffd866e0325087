// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.AdvancedSection;
import dev.hearth.ui.control.ChoiceRow;
import dev.hearth.ui.control.PathRow;
import dev.hearth.ui.control.TextRow;
import dev.hearth.ui.page.nodes.ssh.SshAgentKeyList;
import dev.hearth.ui.page.nodes.ssh.SshKeyFileCheck;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableStringValue;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.VBox;

/**
 * Edits SSH settings: either the defaults or one node's overrides. Passwords go to the secret store, never into the
 * draft.
 */
public final class SshSettingsForm extends VBox {
    private final List<TextRow> rows;
    private final List<ChoiceRow> choices;
    private final NodesViewModel model;
    private final boolean override;

    /**
     * Creates the form.
     *
     * @param prefix {@code ssh} for the defaults, or {@code nodes.ssh} for the selected node
     */
    public SshSettingsForm(String prefix, NodesViewModel model, Texts texts, DesktopIntegration desktop) {
        this.model = model;
        this.override = !prefix.equals("ssh");
        TextRow user = textRow(prefix + ".user", texts, "user");
        TextRow port = textRow(prefix + ".port", texts, "port");
        PathRow path = new PathRow(
                        model.field(prefix + ".key"),
                        prefix + ".key",
                        texts,
                        () -> desktop.chooseKeyFile(texts.get("nodes.key.choose")))
                .withIconButton();
        TextRow key = override ? path.row().withDefault(fallback("key")) : path.row();
        TextRow jump = textRow(prefix + ".jump", texts, "jump");
        TextRow passphrase = TextRow.secret(model.field(prefix + ".passphrase"), prefix + ".passphrase", texts);
        TextRow password = TextRow.secret(model.field(prefix + ".password"), prefix + ".password", texts);
        TextRow sudo = TextRow.secret(model.field(prefix + ".sudo-password"), prefix + ".sudo-password", texts);
        // The default ID is taken by the "password" option of the sudo choice above.
        sudo.input().setId(prefix.replace('.', '-') + "-sudo-secret");
        rows = List.of(user, port, key, passphrase, password, sudo, jump);
        ObservableValue<String> login = effective("login");
        ObservableValue<String> file = effective("key");
        ObservableValue<Set<String>> protectedKeys = model.protectedKeysProperty();
        ObservableStringValue passphraseText = passphrase.input().textProperty();
        BooleanBinding byKey = Bindings.createBooleanBinding(
                () -> login.getValue().isEmpty() || login.getValue().equals("key"), login);
        path.visibleProperty().bind(byKey);
        key.visibleProperty().bind(byKey);
        SshAgentKeyList agent = new SshAgentKeyList(prefix.replace('.', '-') + "-agent", model.agentKeys(), texts);
        agent.visibleProperty()
                .bind(Bindings.createBooleanBinding(() -> login.getValue().equals("agent"), login));
        // The passphrase field is shown if the key is protected, or if a passphrase was entered before, so that it can
        // be cleared.
        passphrase
                .visibleProperty()
                .bind(byKey.and(Bindings.createBooleanBinding(
                        () -> SshKeyFileCheck.isPassphraseProtected(protectedKeys.getValue(), file.getValue())
                                || !passphraseText.get().isEmpty(),
                        protectedKeys,
                        file,
                        passphraseText)));
        password.visibleProperty()
                .bind(Bindings.createBooleanBinding(() -> login.getValue().equals("password"), login));
        ObservableValue<String> sudoMode = effective("sudo");
        sudo.visibleProperty()
                .bind(Bindings.createBooleanBinding(() -> !sudoMode.getValue().equals("none"), sudoMode));
        ChoiceRow loginChoice = new ChoiceRow(
                model.field(prefix + ".login"),
                fallback("login"),
                prefix + ".login",
                texts,
                "key",
                "agent",
                "password");
        ChoiceRow sudoChoice = new ChoiceRow(
                model.field(prefix + ".sudo"), fallback("sudo"), prefix + ".sudo", texts, "password", "none");
        choices = List.of(loginChoice, sudoChoice);
        setSpacing(7);
        getChildren().addAll(user, loginChoice, path, agent, passphrase, password, sudoChoice, sudo);
        if (override) {
            // The overrides are already in an Advanced section.
            getChildren().addAll(port, jump);
        } else {
            user.required();
            SshKeyHelpButton keyHelp = new SshKeyHelpButton(model::keySetupCommands, texts);
            keyHelp.visibleProperty().bind(byKey);
            getChildren().add(getChildren().indexOf(path) + 1, keyHelp);
            AdvancedSection advanced = new AdvancedSection("ssh", texts);
            advanced.addOptional(port, port.model());
            advanced.addOptional(jump, jump.model());
            getChildren().add(advanced);
        }
    }

    boolean focus(FieldPath field) {
        for (TextRow row : rows) {
            if (row.isVisible() && row.model().field().equals(field)) {
                row.focus();
                return true;
            }
        }
        Optional<ChoiceRow> choice = choices.stream()
                .filter(row -> row.model().field().equals(field))
                .findFirst();
        choice.ifPresent(ChoiceRow::focusSelected);
        return choice.isPresent();
    }

    private TextRow textRow(String key, Texts texts, String setting) {
        TextRow row = new TextRow(model.field(key), key, texts, "h-mono").compact();
        return override ? row.withDefault(fallback(setting)) : row;
    }

    /** Returns the value that applies while this field is empty. */
    private ObservableValue<String> fallback(String setting) {
        return override ? model.field("ssh." + setting).textProperty() : new SimpleStringProperty("");
    }

    private ObservableValue<String> effective(String setting) {
        ObservableValue<String> entered =
                model.field((override ? "nodes.ssh." : "ssh.") + setting).textProperty();
        ObservableValue<String> inherited = fallback(setting);
        return Bindings.createStringBinding(
                () -> Stream.of(entered.getValue(), inherited.getValue())
                        .filter(text -> !text.isBlank())
                        .findFirst()
                        .orElse(""),
                entered,
                inherited);
    }
}
