// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.health;

import static dev.hearth.recipe.shared.PlayedPort.port;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sCertificateTest;
import dev.hearth.port.Artifacts;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.ClusterApis;
import dev.hearth.port.CommandResult;
import dev.hearth.port.Kubeconfigs;
import dev.hearth.port.Network;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.recipe.shared.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When the one in the cluster's folder is taken, and when a server is asked for another. */
class OwnKubeconfigTest {
    private static final String OLD = "kind: Config\nclient-certificate-data: " + K3sCertificateTest.FILE + "\n";
    private static final String NEW = "kind: Config\nclient-certificate-data: bmV3\n";

    /** What the server has, and what is kept here. */
    private String there = NEW;

    private String here = OLD;
    /** What the user has merged. */
    private String users = OLD;

    private Instant now = K3sCertificateTest.END;

    private String at(Duration afterTheEnd) throws Exception {
        now = K3sCertificateTest.END.plus(afterTheEnd);
        return OwnKubeconfig.of(spec(), ports(), now).revealText();
    }

    @Test
    void oneThatHoldsIsTakenAndOneThatHasEndedIsFetchedAnew() throws Exception {
        assertEquals(OLD, at(Duration.ofDays(-1)));
        assertEquals(OLD, here);
        assertEquals(NEW, at(Duration.ofDays(1)));
        assertEquals(NEW, here, "and kept");
        assertEquals(NEW, users, "kubectl goes on, too");
    }

    @Test
    void whereTheServersHaveEndedTooThatIsNamed() {
        there = OLD;
        Problem problem = assertThrows(ProblemException.class, () -> at(Duration.ofDays(1)))
                .problem();
        assertEquals(ProblemCode.K3S_CERTIFICATE_ENDED, problem.code());
        assertEquals(
                Map.of("place", "/etc/rancher/k3s/k3s.yaml (node1)", "until", K3sCertificateTest.END.toString()),
                problem.args());
    }

    /** k3s was started meanwhile: that renews what a server has, and nothing here. */
    @Test
    void itsCertificatesAreDueWhenTheServersSaySoToo() throws Exception {
        now = K3sCertificateTest.END.minus(Duration.ofDays(30));
        there = OLD;
        assertEquals(
                Optional.of(LocalDate.ofInstant(K3sCertificateTest.END, ZoneOffset.UTC)),
                OwnKubeconfig.due(Secret.of(here), spec(), ports(), now));
        there = "";
        assertEquals(
                Optional.of(LocalDate.ofInstant(K3sCertificateTest.END, ZoneOffset.UTC)),
                OwnKubeconfig.due(Secret.of(here), spec(), ports(), now),
                "nobody can be asked");
        there = NEW;
        assertEquals(Optional.empty(), OwnKubeconfig.due(Secret.of(here), spec(), ports(), now));
    }

    private Ports ports() {
        RemoteHost host = port(RemoteHost.class, (name, arguments) -> new CommandResult(0, there, ""));
        Kubeconfigs kubeconfigs = port(
                Kubeconfigs.class,
                (name, arguments) -> switch (name) {
                    case "defaultFile" -> Path.of("config");
                    case "contains" -> users.equals(((Secret) arguments[2]).revealText());
                    case "merge" -> {
                        String merged = ((Secret) arguments[2]).revealText();
                        here = arguments[0].equals(Path.of("kubeconfig")) ? merged : here;
                        users = arguments[0].equals(Path.of("config")) ? merged : users;
                        yield Optional.empty();
                    }
                    default -> Secret.of(here);
                },
                "load");
        return new Ports(
                port(RemoteHosts.class, (name, arguments) -> host),
                port(
                        ClusterApis.class,
                        (name, arguments) -> name.equals("open") ? api((Secret) arguments[1]) : arguments[0]),
                port(Artifacts.class, (name, arguments) -> null),
                port(Network.class, (name, arguments) -> null),
                kubeconfigs,
                Path.of("kubeconfig"));
    }

    /** Refuses what has ended, as Kubernetes does: 401. */
    private ClusterApi api(Secret kubeconfig) {
        return port(ClusterApi.class, (name, arguments) -> {
            if (kubeconfig.revealText().equals(OLD) && now.isAfter(K3sCertificateTest.END)) {
                throw Problem.blocking(
                                ProblemCode.API_FORBIDDEN, Map.of("address", "192.168.5.200", "object", "version"))
                        .asException();
            }
            return "v1";
        });
    }

    private static ClusterSpec spec() {
        ClusterDraft draft = ClusterDraft.empty()
                .withName("home")
                .withNodes(
                        List.of(new ClusterDraft.Node("node1", "192.168.5.11", "", "", "", ClusterDraft.Ssh.empty())))
                .withNetwork(new ClusterDraft.Network(
                        "192.168.5.0/24",
                        "192.168.5.1",
                        "192.168.5.1",
                        "192.168.5.100-192.168.5.150",
                        "192.168.5.200",
                        "192.168.5.201-192.168.5.220",
                        "192.168.5.201",
                        ""))
                .withSsh(new ClusterDraft.Ssh("homelab", "", "agent", "", "none", ""));
        return Objects.requireNonNull(
                ClusterDrafts.check(draft).spec(),
                () -> ClusterDrafts.check(draft).problems().toString());
    }
}
