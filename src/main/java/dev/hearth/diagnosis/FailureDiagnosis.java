// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.port.Diagnosis;
import dev.hearth.port.Preflight;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Status;
import java.util.Comparator;
import java.util.List;

/** Holds a failure against what the preflight finds now, which brings what Hearth can do about it along. */
public final class FailureDiagnosis implements Diagnosis {
    /** More would be a list to read and not an answer. */
    private static final int MOST = 4;

    private final Preflight preflight;

    public FailureDiagnosis(Preflight preflight) {
        this.preflight = preflight;
    }

    @Override
    public Sight look(ClusterSpec spec, List<Failure> failures) throws InterruptedException {
        if (failures.stream().allMatch(failure -> Suspects.of(failure).isEmpty())) {
            return failure -> List.of();
        }
        List<Finding> wrong = preflight.inspect(spec).findings().stream()
                .filter(FailureDiagnosis::wrong)
                .toList();
        return failure -> causes(failure, wrong);
    }

    /**
     * A full disk of a node that works is only told, and may be behind it all the same; what is told and wants nothing
     * else is not.
     */
    private static boolean wrong(Finding finding) {
        return finding.status() == Status.BLOCKING
                || finding.status() == Status.SHOULD_FIX
                || (finding.problem() != null
                        && !finding.problem()
                                .args()
                                .getOrDefault("required", "")
                                .isEmpty());
    }

    /**
     * In the order of suspicion; of one check first what stops a build, then what was found where it failed. One that
     * shows on many nodes is told once.
     */
    static List<Finding> causes(Failure failure, List<Finding> wrong) {
        List<String> suspects = Suspects.of(failure);
        List<Finding> ranked = wrong.stream()
                .filter(finding -> suspects.contains(finding.check())
                        && Suspects.concerns(finding.check(), finding.node(), failure.node()))
                .filter(finding -> !same(finding, failure))
                .sorted(Comparator.comparingInt((Finding finding) -> suspects.indexOf(finding.check()))
                        .thenComparing(finding -> finding.status() != Status.BLOCKING)
                        .thenComparing(finding -> !finding.node().equals(failure.node())))
                .toList();
        return ranked.stream()
                .filter(finding -> ranked.stream()
                        .filter(other -> other.check().equals(finding.check()))
                        .findFirst()
                        .filter(finding::equals)
                        .isPresent())
                .limit(MOST)
                .toList();
    }

    /** What has failed is no cause of itself. */
    private static boolean same(Finding finding, Failure failure) {
        return finding.problem() != null
                && finding.problem().code() == failure.problem().code()
                && finding.node().equals(failure.node())
                && finding.offers().isEmpty();
    }
}
