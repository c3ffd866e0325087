// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.ssh.SshHost;
import dev.hearth.port.LocalSshSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A local SSH setup with the hosts and keys that a test configures. */
public final class FakeLocalSsh implements LocalSshSettings {
    public final List<SshHost> hosts = new ArrayList<>();
    public final List<String> unevaluated = new ArrayList<>();
    public Optional<List<AgentKey>> keys = Optional.empty();

    @Override
    public ConfiguredHosts readConfig() {
        return new ConfiguredHosts(hosts, unevaluated);
    }

    @Override
    public Optional<List<AgentKey>> agentKeys() {
        return keys;
    }
}
