// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.health;

import static dev.hearth.provision.context.FakePorts.port;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sCertificateExpiryTest;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.CommandResult;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.provision.context.StepPorts;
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

/** Covers when the local kubeconfig is used and when a new one is fetched from a server. */
class LocalKubeconfigTest {
    private static final String OLD = "kind: Config\nclient-certificate-data: " + K3sCertificateExpiryTest.FILE + "\n";
    private static final String NEW = "kind: Config\nclient-certificate-data: bmV3\n";

    /** The kubeconfig on the server, followed by the local one. */
    private String onServer = NEW;

    private String local = OLD;
    /** The entry merged into the user's default kubeconfig. */
    private String userKubeconfig = OLD;

    private Instant now = K3sCertificateExpiryTest.EXPIRY;

    private String loadAt(Duration afterExpiry) throws Exception {
        now = K3sCertificateExpiryTest.EXPIRY.plus(afterExpiry);
        return LocalKubeconfig.loadOrFetch(spec(), ports(), now).revealText();
    }

    @Test
    void usesValidKubeconfigAndRefetchesExpiredOne() throws Exception {
        assertEquals(OLD, loadAt(Duration.ofDays(-1)));
        assertEquals(OLD, local);
        assertEquals(NEW, loadAt(Duration.ofDays(1)));
        assertEquals(NEW, local, "and kept");
        assertEquals(NEW, userKubeconfig, "kubectl goes on, too");
    }

    @Test
    void reportsExpiryWhenServerCertificateExpiredToo() {
        onServer = OLD;
        Problem problem = assertThrows(ProblemException.class, () -> loadAt(Duration.ofDays(1)))
                .problem();
        assertEquals(ProblemCode.K3S_CERTIFICATE_ENDED, problem.code());
        assertEquals(
                Map.of(
                        "place",
                        "/etc/rancher/k3s/k3s.yaml (node1)",
                        "until",
                        K3sCertificateExpiryTest.EXPIRY.toString()),
                problem.args());
    }

    /** Restarting k3s renews the server's certificates, but not the local copy. */
    @Test
    void reportsUpcomingExpiryUnlessServersRenewed() throws Exception {
        now = K3sCertificateExpiryTest.EXPIRY.minus(Duration.ofDays(30));
        onServer = OLD;
        assertEquals(
                Optional.of(LocalDate.ofInstant(K3sCertificateExpiryTest.EXPIRY, ZoneOffset.UTC)),
                LocalKubeconfig.findUpcomingExpiry(Secret.of(local), spec(), ports(), now));
        onServer = "";
        assertEquals(
                Optional.of(LocalDate.ofInstant(K3sCertificateExpiryTest.EXPIRY, ZoneOffset.UTC)),
                LocalKubeconfig.findUpcomingExpiry(Secret.of(local), spec(), ports(), now),
                "nobody can be asked");
        onServer = NEW;
        assertEquals(Optional.empty(), LocalKubeconfig.findUpcomingExpiry(Secret.of(local), spec(), ports(), now));
    }

    private StepPorts ports() {
        RemoteHost host = port(RemoteHost.class, (name, arguments) -> new CommandResult(0, onServer, ""));
        KubeconfigStore kubeconfigs = port(
                KubeconfigStore.class,
                (name, arguments) -> switch (name) {
                    case "defaultFile" -> Path.of("config");
                    case "contains" -> userKubeconfig.equals(((Secret) arguments[2]).revealText());
                    case "merge" -> {
                        String merged = ((Secret) arguments[2]).revealText();
                        local = arguments[0].equals(Path.of("kubeconfig")) ? merged : local;
                        userKubeconfig = arguments[0].equals(Path.of("config")) ? merged : userKubeconfig;
                        yield Optional.empty();
                    }
                    default -> Secret.of(local);
                },
                "load");
        return new StepPorts(
                port(RemoteHosts.class, (name, arguments) -> host),
                port(
                        KubernetesApiFactory.class,
                        (name, arguments) -> name.equals("open") ? api((Secret) arguments[1]) : arguments[0]),
                port(ArtifactRepository.class, (name, arguments) -> null),
                port(LocalNetwork.class, (name, arguments) -> null),
                kubeconfigs,
                Path.of("kubeconfig"));
    }

    /** Returns an API that rejects an expired certificate with 401, as Kubernetes does. */
    private KubernetesApi api(Secret kubeconfig) {
        return port(KubernetesApi.class, (name, arguments) -> {
            if (kubeconfig.revealText().equals(OLD) && now.isAfter(K3sCertificateExpiryTest.EXPIRY)) {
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
                ClusterDraftValidator.validate(draft).spec(),
                () -> ClusterDraftValidator.validate(draft).problems().toString());
    }
}
