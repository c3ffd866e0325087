// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.git;

import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.SecretStore;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.transport.TransportHttp;
import org.eclipse.jgit.transport.UsernamePasswordCredentialsProvider;

/**
 * Authenticates with a user name and token. The server's certificate must come from a CA that Argo CD also trusts: one
 * of the JDK's, or the one that the plan names for the host.
 */
final class HttpsGitAuthentication implements GitAuthentication {
    private final GitTarget.Https target;
    private final SecretStore secrets;

    HttpsGitAuthentication(GitTarget.Https target, SecretStore secrets) {
        this.target = target;
        this.secrets = secrets;
    }

    @Override
    public void configure(Transport transport) throws ProblemException {
        transport.setCredentialsProvider(new UsernamePasswordCredentialsProvider(target.user(), token().revealText()));
        ((TransportHttp) transport)
                .setHttpConnectionFactory(new GitHttpConnectionFactory(Objects.requireNonNullElse(target.ca(), "")));
    }

    @Override
    public Optional<String> publicKey() {
        return Optional.empty();
    }

    @Override
    public Map<String, Secret> credential() throws ProblemException {
        return Map.of("username", Secret.of(target.user()), "password", token());
    }

    @Override
    public Optional<String> pinnedHostKeys() {
        return Optional.empty();
    }

    @Override
    public Map<String, String> problemArgs() {
        return Map.of(
                "host", Objects.requireNonNullElse(URI.create(target.url()).getHost(), target.url()),
                "credential", target.user());
    }

    private Secret token() throws ProblemException {
        return secrets.find(SecretRef.gitToken())
                .filter(found -> !found.isEmpty())
                .orElseThrow(() -> Problem.blocking(
                                ProblemCode.GIT_TOKEN_MISSING, Map.of("url", target.url(), "user", target.user()))
                        .asException());
    }
}
