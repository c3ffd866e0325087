// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import java.nio.file.Path;
import java.util.Map;

/** Reads a file that maps secret names to values. */
@FunctionalInterface
public interface SecretsFileReader {
    /**
     * Returns the secrets by name.
     *
     * @throws ProblemException SECRETS_FILE_EXPOSED or SECRETS_FILE_UNREADABLE
     */
    Map<SecretRef, Secret> read(Path file) throws ProblemException;
}
