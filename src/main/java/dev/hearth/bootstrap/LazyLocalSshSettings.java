// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.support.Lazy;

/** Creates the reader of the user's SSH settings on first use, so that JSch does not delay the first window. */
record LazyLocalSshSettings(Lazy<LocalSshSettings> delegate) implements LocalSshSettings {
    @Override
    public ConfiguredHosts readConfig() throws ProblemException {
        return delegate.get().readConfig();
    }

    @Override
    public boolean hasAgentKey() {
        return delegate.get().hasAgentKey();
    }
}
