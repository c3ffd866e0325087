// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.secret.Secret;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Supplies a command's standard input. It is called once, and only after the command itself has started. */
@FunctionalInterface
interface StdinSource {
    void writeTo(OutputStream stdin) throws IOException;

    static StdinSource of(@Nullable Secret input) {
        return stdin -> {
            if (input != null) {
                byte[] bytes = input.reveal();
                stdin.write(bytes);
                Arrays.fill(bytes, (byte) 0);
            }
        };
    }
}
