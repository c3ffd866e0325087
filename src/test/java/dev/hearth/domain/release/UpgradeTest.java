// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a newer Hearth brings to a cluster, and how far it gets with k3s. */
class UpgradeTest {
    private static Releases releases(String k3s, String kubeVip, String argo) {
        Download binary = new Download(
                "k3s",
                "https://github.com/k3s-io/k3s/releases/download/" + k3s.replace("+", "%2B") + "/k3s",
                null,
                null);
        return new Releases(
                new Releases.K3s(k3s, binary, Map.of(Arch.AMD64, binary), Map.of()),
                new Releases.KubeVip(kubeVip, "kube-vip:" + kubeVip),
                Map.of("argo-cd", new Releases.Component(argo, null, Map.of())));
    }

    /**
     * Another minor and nodes that are newer already keep their k3s, and everything else becomes newer; two minors are
     * nowhere's way.
     */
    @ParameterizedTest
    @CsvSource({
        "v1.36.3,v1.36.5,'v1.36.3',v1.36.5,k3s",
        "v1.36.3,v1.37.0,'v1.36.3',v1.36.3,''",
        "v1.36.3,v1.37.0,'v1.36.1 v1.36.3',v1.36.3,k3s",
        "v1.37.0,v1.37.1,'v1.36.3',v1.36.3,''",
        "v1.36.3,v1.36.5,'v1.36.9 v1.36.5',v1.36.9,k3s",
        "v1.36.3,v1.37.1,'v1.37.0',v1.37.1,k3s",
        "v1.36.3,v1.37.1,'v1.35.0 v1.36.3',v1.37.1,none"
    })
    void k3sThatCannotMoveHoldsNothingElseUp(String own, String newest, String running, String leads, String brought) {
        Upgrade upgrade = new Upgrade(
                releases(own + "+k3s1", "v1.0.0", "v3.1.0"), releases(newest + "+k3s1", "v1.0.1", "v3.2.0"), true);
        List<String> versions = List.of(running.replaceAll("(\\S+)", "$1+k3s1").split(" "));
        assertEquals(leads + "+k3s1", upgrade.k3s(versions).version());
        assertEquals(
                brought.equals("none")
                        ? Set.of()
                        : brought.isEmpty() ? Set.of("argo-cd", "kube-vip") : Set.of("argo-cd", "kube-vip", brought),
                upgrade.from(versions).keySet());
    }

    @Test
    void aloneAnotherMinorIsNotOffered() {
        Upgrade upgrade = new Upgrade(
                releases("v1.36.3+k3s1", "v1.0.0", "v3.1.0"), releases("v1.37.0+k3s1", "v1.0.0", "v3.1.0"), true);
        assertEquals(Map.of(), upgrade.from(Set.of("v1.36.3+k3s1")));
        assertEquals("v1.37.0+k3s1", upgrade.k3s(Set.of("v1.36.3+k3s1")).version(), "what is refused is named");
    }

    @Test
    void aControlPlaneIsOfferedNothingThatItHasNot() {
        Releases own = releases("v1.36.3+k3s1", "v1.0.0", "v3.1.0");
        assertEquals(
                Map.of(),
                new Upgrade(own, releases("v1.36.3+k3s1", "v1.0.0", "v3.2.0"), false).from(Set.of("v1.36.3+k3s1")));
        assertEquals(
                Map.of("kube-vip", "v1.0.1"),
                new Upgrade(own, releases("v1.36.3+k3s1", "v1.0.1", "v3.2.0"), false).from(Set.of("v1.36.3+k3s1")));
        assertEquals(
                Map.of("argo-cd", "v3.2.0"),
                new Upgrade(own, releases("v1.36.3+k3s1", "v1.0.0", "v3.2.0"), true).from(Set.of("v1.36.3+k3s1")));
    }
}
