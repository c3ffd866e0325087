// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.done;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.platform.OutsideService;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.RunState;
import dev.hearth.text.Texts;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Pages that the run has seen answer.
 *
 * @param ownAuthority whether the certificate is of the home's own CA, which browsers have to be told to trust
 */
record Pages(List<Link> links, boolean ownAuthority) {
    Pages {
        links = List.copyOf(links);
    }

    /** @param key of its title, {@code done.link.<key>}, which may name the page by {@code name} */
    record Link(String key, String name, String url) {
        /** Of controls. */
        String id() {
            return name.isEmpty() ? key : key + "-" + name;
        }
    }

    static Pages of(ClusterSpec spec, RunState run) {
        List<Link> links = new ArrayList<>();
        asked(run, "cluster/argo-cd-page").ifPresent(url -> links.add(new Link("argo-cd", "", url)));
        asked(run, "cluster/https").ifPresent(url -> links.add(new Link("traefik", "", url + "dashboard/")));
        PlatformSpec platform = spec.platform();
        if (platform != null && asked(run, "cluster/routes").isPresent()) {
            for (OutsideService service : platform.services()) {
                links.add(new Link("service", service.name(), "https://" + platform.host(service.name()) + "/"));
            }
        }
        return new Pages(links, asked(run, "cluster/private-ca").isPresent());
    }

    /** Their names as a line of a hosts file, for who has no DNS that tells them. */
    String hosts(Ipv4 address) {
        return address + " "
                + links.stream()
                        .map(link -> URI.create(link.url()).getHost())
                        .distinct()
                        .collect(Collectors.joining(" "));
    }

    /**
     * Where their names have to lead for browsers to find them.
     *
     * @param os the property os.name
     */
    static String names(PlatformSpec platform, Ipv4 address, String os, Texts texts) {
        return texts.get(
                platform.ofTheHome() ? "done.names.home" : "done.names",
                Map.of(
                        "wildcard",
                        platform.wildcard(),
                        "domain",
                        platform.domain(),
                        "address",
                        address.toString(),
                        "file",
                        os.startsWith("Windows") ? "C:\\Windows\\System32\\drivers\\etc\\hosts" : "/etc/hosts"));
    }

    /** The address that a step which is ready asks. */
    private static Optional<String> asked(RunState run, String id) {
        StepId step = StepId.of(id);
        return run.step(step)
                .filter(state -> state.status().ready())
                .flatMap(state -> run.plan().ordinal(step))
                .map(ordinal -> run.plan().info(ordinal).patience().polls());
    }
}
