// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.ssh;

import dev.hearth.port.LocalSshSettings;
import dev.hearth.port.LocalSshSettings.AgentKey;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/** The keys that the SSH agent offers. They are reloaded whenever agent authentication is selected. */
public final class SshAgentKeys {
    private final LocalSshSettings sshSettings;
    private final AsyncValue<Optional<List<AgentKey>>> query;

    public SshAgentKeys(PageContext context, LocalSshSettings sshSettings) {
        this.sshSettings = sshSettings;
        this.query = new AsyncValue<>(context.background(), context.ui());
    }

    void refresh() {
        query.load(() -> sshSettings.agentKeys());
    }

    /** The state of the query. Its result is empty if no agent is running. */
    ObservableValue<AsyncValue.State<Optional<List<AgentKey>>>> stateProperty() {
        return query.stateProperty();
    }
}
