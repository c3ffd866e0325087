// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.network.AddressPlan;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.ExternalServiceSpec;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.wizard.PageId;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Summarizes the plan's settings in a few lines for each topic. */
record SettingsSummary(ClusterSpec spec, Texts texts) {

    /** @param page the page on which it is edited */
    record Topic(PageId page, List<String> lines) {}

    /** Returns the topics that apply. Without the platform components, those are only the network and the nodes. */
    List<Topic> topics() {
        List<Topic> topics =
                new ArrayList<>(List.of(new Topic(PageId.NETWORK, network()), new Topic(PageId.NODES, nodes())));
        PlatformSpec platform = spec.platform();
        if (platform != null) {
            topics.add(new Topic(PageId.CERTIFICATES, certificate(platform)));
            topics.add(new Topic(PageId.GIT, gitAndRecovery(platform)));
        }
        return topics;
    }

    private List<String> network() {
        AddressPlan addresses = spec.addresses();
        String api = line("api", addresses.vip());
        return spec.platform() == null
                ? List.of(api, line("subnet", addresses.lan().subnet()))
                : List.of(
                        api,
                        line("ingress", addresses.traefik()),
                        line("pool", shorten(addresses.pool().toString())));
    }

    /** Writes only the last octet of a range's end if the other octets are those of its start. */
    private static String shorten(String range) {
        return range.replaceFirst("^(\\d+\\.\\d+\\.\\d+\\.)(\\d+-)\\1", "$1$2");
    }

    private List<String> nodes() {
        int servers = spec.servers().size();
        int agents = spec.nodes().size() - servers;
        int tolerated = spec.quorum().faultTolerance();
        String users = spec.nodes().stream()
                .map(node -> node.access().user())
                .distinct()
                .collect(Collectors.joining(", "));
        boolean sudo =
                spec.nodes().stream().anyMatch(node -> !node.access().user().equals("root"));
        return List.of(
                line("servers", servers) + (agents == 0 ? "" : ", " + line("agents", agents)),
                line(tolerated == 0 ? "not-tolerant" : "tolerant", tolerated),
                line(sudo ? "sudo" : "login", users));
    }

    private List<String> certificate(PlatformSpec platform) {
        List<String> lines = new ArrayList<>(List.of(platform.wildcard()));
        if (platform.certificates() instanceof CertificateSource.Acme acme) {
            String server = acme.servers().caaIdentifier().isPresent()
                    ? texts.get("review.lets-encrypt")
                    : URI.create(acme.servers().production()).getHost();
            lines.add(server + ", "
                    + texts.get("input.certificates.provider." + acme.provider().id()));
        } else {
            lines.add(texts.get("input.certificates.provider.private-ca"));
        }
        if (platform.services().isEmpty()) {
            lines.add(line("renewed", ""));
        } else {
            lines.add(line(
                    "services",
                    platform.services().stream().map(ExternalServiceSpec::name).collect(Collectors.joining(", "))));
        }
        return lines;
    }

    private List<String> gitAndRecovery(PlatformSpec platform) {
        List<String> lines = new ArrayList<>(
                switch (platform.git()) {
                    case GitTarget.None _ -> List.of(line("no-repository", ""));
                    case GitTarget.Folder folder -> List.of(folder.path(), line("folder", ""));
                    case GitTarget.Ssh ssh -> remote(ssh.url(), ssh.branch(), ssh.readCredential() != null);
                    case GitTarget.Https https -> remote(https.url(), https.branch(), https.readCredential() != null);
                });
        lines.add(line("kit", platform.recovery().file()));
        Optional.ofNullable(platform.recovery().restore()).ifPresent(kit -> lines.add(line("restore", kit)));
        if (platform.highAvailability()) {
            lines.add(line("argo-ha", ""));
        }
        return lines;
    }

    /** Removes everything up to the host and port from a URL or an scp-style address. */
    private static String repositoryPath(String url) {
        return url.replaceFirst("^([a-z]+://[^/]*/|[^/:]*:)", "");
    }

    private List<String> remote(String url, String branch, boolean hasReadCredential) {
        return List.of(
                repositoryPath(url) + ", " + (branch.isEmpty() ? line("default-branch", "") : branch),
                line(hasReadCredential ? "read-credential" : "write-credential", ""));
    }

    private String line(String key, Object value) {
        return texts.get("review.setting." + key, Map.of("value", value));
    }
}
