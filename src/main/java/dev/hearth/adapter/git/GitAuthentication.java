// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.git;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jgit.transport.Transport;

/** A method of authenticating to a Git server. */
interface GitAuthentication {
    void configure(Transport transport) throws ProblemException;

    Optional<String> publicKey() throws ProblemException;

    /** Returns the credential fields of Argo CD's repository Secret, without url and type. */
    Map<String, Secret> credential() throws ProblemException;

    Optional<String> pinnedHostKeys() throws ProblemException;

    /** Returns the problem arguments that describe the connection: the host, and the key or user. */
    Map<String, String> problemArgs();
}
