// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepFact;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.engine.plan.StepId;
import dev.hearth.provision.component.certmanager.CertManagerSteps;
import dev.hearth.provision.component.k3s.DownloadK3sStep;
import dev.hearth.provision.component.k3s.InstallK3sStep;
import dev.hearth.provision.component.k3s.JoinNodeStep;
import dev.hearth.provision.component.k3s.UploadK3sStep;
import dev.hearth.provision.component.k3s.WriteK3sConfigStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers questions about the steps that a run found up to date, so that clients need not know their ids. */
public record SatisfiedSteps(Map<StepId, StepObservation> evidence) {
    public static final SatisfiedSteps NONE = new SatisfiedSteps(Map.of());

    public boolean contains(StepId step) {
        return evidence.containsKey(step);
    }
    /**
     * Returns whether the node has k3s as this plan installs it, which means that the plan has been run there before.
     */
    public boolean isInstallStarted(NodeSpec node) {
        return Stream.of(
                        UploadK3sStep.id(node),
                        WriteK3sConfigStep.id(node),
                        InstallK3sStep.id(node),
                        JoinNodeStep.id(node))
                .anyMatch(evidence::containsKey);
    }

    /** Returns the CPU architectures whose k3s binary is needed and already downloaded. */
    public List<String> cachedArchitectures() {
        return find(DownloadK3sStep.ID, StepFact.CachedBinaries.class)
                .map(StepFact.CachedBinaries::architectures)
                .orElse(List.of());
    }

    /**
     * Describes the ACME certificate that will be kept. One for the wildcard alone is issued again with the apex name.
     */
    public Optional<LocalizableMessage> keptCertificate() {
        return Optional.ofNullable(evidence.get(CertManagerSteps.CERTIFICATE))
                .filter(_ -> evidence.containsKey(CertManagerSteps.APEX_REQUEST))
                .map(StepObservation::message);
    }

    private <T extends StepFact> Optional<T> find(StepId step, Class<T> type) {
        return evidence.getOrDefault(step, StepObservation.NONE).find(type);
    }
}
