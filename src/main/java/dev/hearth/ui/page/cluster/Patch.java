// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.release.K3sVersion;
import dev.hearth.domain.release.Upgrade;
import dev.hearth.ui.members.Member;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What an upgrade leads to: a newer patch of k3s than what runs, newer components, or both.
 *
 * @param members that do not run that k3s yet
 * @param components that a repair brings afterwards
 */
record Patch(List<Member> members, K3sVersion planned, SortedMap<String, String> components) {
    Patch {
        members = List.copyOf(members);
    }

    /**
     * Empty when all run what is planned, when one runs something that no upgrade leads from, and where other hands set
     * nodes up.
     */
    static Optional<Patch> of(Outlook outlook) {
        List<Member> seen = outlook.live().stream()
                .flatMap(live -> live.members().stream())
                .filter(Member::seen)
                .toList();
        List<String> running = seen.stream().map(Member::version).toList();
        Upgrade upgrade = outlook.prepared().upgrade();
        Optional<K3sVersion> planned = K3sVersion.parse(upgrade.k3s(running).version());
        if (planned.isEmpty() || outlook.prepared().spec().nodes().stream().anyMatch(NodeSpec::adopted)) {
            return Optional.empty();
        }
        List<Member> others = seen.stream()
                .filter(member -> !member.version().equals(planned.get().toString()))
                .toList();
        return upgrade.from(running).isEmpty()
                ? Optional.empty()
                : Optional.of(new Patch(others, planned.get(), upgrade.components()));
    }

    /** What runs now, each once. */
    List<String> running() {
        return members.stream().map(Member::version).distinct().sorted().toList();
    }
}
