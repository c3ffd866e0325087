// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.Retry;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import java.time.Instant;
import java.util.Map;

/** Webhooks of the played cluster: silent until the pods behind them are ready. */
final class Admission {
    private static final Map<String, ObjectRef> WEBHOOKS = Map.of(
            "metallb.io", new ObjectRef("apps/v1", "Deployment", "metallb-system", "controller"),
            "cert-manager.io", new ObjectRef("apps/v1", "Deployment", "cert-manager", "cert-manager-webhook"));

    private Admission() {}

    /**
     * @param server that was asked for the object, and has to reach the webhook's pod
     * @throws ProblemException WEBHOOK_SILENT; API_REJECTED for a pool that shares an address with another
     */
    static void ask(Manifest manifest, PracticeCluster cluster, PracticeNode server, Instant now)
            throws ProblemException {
        ObjectRef ref = manifest.ref();
        ObjectRef webhook = WEBHOOKS.get(ref.apiVersion().replaceAll("/.*", ""));
        boolean astray = cluster.certManager().astray() && ref.apiVersion().startsWith("cert-manager.io/");
        if (astray || (webhook != null && !Controllers.ready(webhook, cluster, now))) {
            throw silent(ref, server, "failed calling webhook: connect: connection refused");
        }
        if (webhook != null
                && cluster.pods()
                        .place(webhook)
                        .filter(pod -> cluster.apart(server, pod))
                        .isPresent()) {
            throw silent(
                    ref,
                    server,
                    "failed calling webhook: Post \"https://%s.%s.svc:443/validate?timeout=30s\": context deadline exceeded"
                            .formatted(webhook.name(), webhook.namespace()));
        }
        PoolWebhook.judge(manifest, cluster);
    }

    private static ProblemException silent(ObjectRef ref, PracticeNode server, String words) {
        return Problem.blocking(
                        ProblemCode.WEBHOOK_SILENT,
                        Map.of("address", server.address().toString(), "object", ref.toString()))
                .detail(words)
                .retry(Retry.SOON)
                .asException();
    }
}
