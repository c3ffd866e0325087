// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.i18n.HearthVersion;
import picocli.CommandLine.IVersionProvider;

/** Provides the output of {@code --version}. */
public final class VersionProvider implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"Hearth " + HearthVersion.current()};
    }
}
