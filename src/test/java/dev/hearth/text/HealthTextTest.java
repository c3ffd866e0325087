// SPDX-License-Identifier: Apache-2.0
package dev.hearth.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Drafts;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.cluster.Quorum;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is said of one server that somebody installed with one line. */
class HealthTextTest {
    private final Texts texts = Texts.in(Locale.ENGLISH);

    private static ClusterSpec alone() {
        ClusterDraft draft = Drafts.with(Drafts.good(), "network.vip", "192.168.5.11")
                .withNodes(List.of(
                        new ClusterDraft.Node("pi", "192.168.5.11", "", "", "", ClusterDraft.Ssh.empty(), "yes")));
        return Objects.requireNonNull(ClusterDrafts.check(draft).spec());
    }

    @Test
    void anApiAtAServersOwnAddressSaysWhatThatMeans() {
        Health health = new Health(true, new Quorum(0), 0, Set.of(), true, Map.of());
        assertEquals(Health.Level.HEALTHY, health.level(true));
        assertEquals(
                List.of(
                        "The API answers at pi's own address, 192.168.5.11: while pi is off, kubectl reaches nothing, and no node can join.",
                        "The data is not in etcd, but in SQLite or in a database outside."),
                HealthText.of(health, alone(), texts));
    }

    @Test
    void aSilentOneSaysForHowLong() {
        Health health = new Health(false, new Quorum(1), 0, Set.of(), true, Map.of());
        assertEquals(
                "The API does not answer at pi's own address, 192.168.5.11: until it does, kubectl reaches nothing, and no node can join.",
                HealthText.of(health, alone(), texts).getFirst());
    }
}
