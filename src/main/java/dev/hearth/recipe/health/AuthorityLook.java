// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.health;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.manifest.PrivateAuthority;
import dev.hearth.port.LiveObject;
import dev.hearth.recipe.shared.AnyServer;
import dev.hearth.recipe.shared.Ports;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** Gets the certificate of the home's own CA, which devices are told to trust. */
public final class AuthorityLook {
    private AuthorityLook() {}

    /**
     * In PEM.
     *
     * @throws ProblemException AUTHORITY_ABSENT, and as {@link OwnKubeconfig#of}
     */
    public static String of(ClusterSpec spec, Ports ports, Instant now) throws ProblemException, InterruptedException {
        Optional<LiveObject> secret = AnyServer.ask(
                spec,
                ports,
                OwnKubeconfig.of(spec, ports, now),
                api -> api.objects().get(PrivateAuthority.SECRET));
        return secret.flatMap(found -> found.text("data", "tls.crt"))
                .map(text -> new String(Base64.getMimeDecoder().decode(text), StandardCharsets.US_ASCII))
                .orElseThrow(() -> Problem.blocking(
                                ProblemCode.AUTHORITY_ABSENT, Map.of("object", PrivateAuthority.SECRET.toString()))
                        .asException());
    }
}
