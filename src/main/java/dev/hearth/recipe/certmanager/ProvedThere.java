// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.certmanager;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.manifest.AcmeIssuers;
import dev.hearth.manifest.CertManager;
import dev.hearth.port.LiveObject;
import dev.hearth.recipe.certmanager.RehearsalNotes.Note;
import dev.hearth.recipe.shared.AskedCluster;
import dev.hearth.recipe.shared.Ports;
import java.util.Optional;

/**
 * What a cluster that stands says of the DNS credential, for a computer that has rehearsed nothing: another one may
 * have built it. The staging certificate has proved one way; nothing is rehearsed again for the same one.
 */
record ProvedThere(ClusterSpec spec, Ports ports) {
    /** @param credential empty where only somebody looks and has none: then the rest must agree */
    Optional<Note> find(StepContext context, String domain, DnsProvider provider, Optional<Secret> credential)
            throws InterruptedException {
        return new AskedCluster(spec, ports).say(context, objects -> {
            Optional<LiveObject> certificate =
                    objects.get(CertManager.STAGING).filter(found -> proves(found, domain, provider));
            Optional<LiveObject> controller = objects.get(CertManager.CONTROLLER);
            boolean same = objects.get(AcmeIssuers.CREDENTIAL)
                    .filter(found -> DnsCredentialStep.holds(found, provider, credential))
                    .isPresent();
            return same && certificate.isPresent()
                    ? controller.map(
                            found -> new Note(CertManager.STAGING + " Ready=True", CertManager.asksWorld(found)))
                    : Optional.empty();
        });
    }

    private static boolean proves(LiveObject certificate, String domain, DnsProvider provider) {
        return certificate.texts("spec").getOrDefault("dnsNames", "").equals("[*." + domain + "]")
                && AcmeIssuers.way(provider)
                        .equals(certificate.texts("metadata", "annotations").get(CertManager.WAY))
                && certificate
                        .condition("Ready")
                        .filter(ready -> ready.isTrue() && ready.observedGeneration() >= certificate.generation())
                        .isPresent();
    }
}
