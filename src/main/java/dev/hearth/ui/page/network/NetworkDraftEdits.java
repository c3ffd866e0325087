// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Network;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Copies the network part of a draft with one field changed. */
final class NetworkDraftEdits {
    private static final String DOCKER_HUB = "docker.io";

    private NetworkDraftEdits() {}

    static String dockerHubMirrors(ClusterDraft draft) {
        return String.join(",", draft.advanced().registries().getOrDefault(DOCKER_HUB, List.of()));
    }

    /** Sets the comma-separated mirrors of Docker Hub. The mirrors of other registries, from a plan file, are kept. */
    static ClusterDraft withDockerHubMirrors(ClusterDraft draft, String text) {
        SortedMap<String, List<String>> registries =
                new TreeMap<>(draft.advanced().registries());
        if (text.isBlank()) {
            registries.remove(DOCKER_HUB);
        } else {
            registries.put(DOCKER_HUB, List.of(text.split(",", -1)));
        }
        return draft.withAdvanced(draft.advanced().withRegistries(registries));
    }

    static Network withSubnet(Network network, String text) {
        return new Network(
                text,
                network.gateway(),
                network.dns(),
                network.dhcp(),
                network.vip(),
                network.pool(),
                network.traefik(),
                network.apiName(),
                network.reserved());
    }

    static Network withGateway(Network network, String text) {
        return new Network(
                network.subnet(),
                text,
                network.dns(),
                network.dhcp(),
                network.vip(),
                network.pool(),
                network.traefik(),
                network.apiName(),
                network.reserved());
    }

    static Network withDns(Network network, String text) {
        return new Network(
                network.subnet(),
                network.gateway(),
                text,
                network.dhcp(),
                network.vip(),
                network.pool(),
                network.traefik(),
                network.apiName(),
                network.reserved());
    }

    static Network withDhcp(Network network, String text) {
        return new Network(
                network.subnet(),
                network.gateway(),
                network.dns(),
                text,
                network.vip(),
                network.pool(),
                network.traefik(),
                network.apiName(),
                network.reserved());
    }

    static Network withVip(Network network, String text) {
        return new Network(
                network.subnet(),
                network.gateway(),
                network.dns(),
                network.dhcp(),
                text,
                network.pool(),
                network.traefik(),
                network.apiName(),
                network.reserved());
    }

    static Network withPool(Network network, String text) {
        return new Network(
                network.subnet(),
                network.gateway(),
                network.dns(),
                network.dhcp(),
                network.vip(),
                text,
                network.traefik(),
                network.apiName(),
                network.reserved());
    }

    static Network withTraefik(Network network, String text) {
        return new Network(
                network.subnet(),
                network.gateway(),
                network.dns(),
                network.dhcp(),
                network.vip(),
                network.pool(),
                text,
                network.apiName(),
                network.reserved());
    }

    static Network withApiName(Network network, String text) {
        return new Network(
                network.subnet(),
                network.gateway(),
                network.dns(),
                network.dhcp(),
                network.vip(),
                network.pool(),
                network.traefik(),
                text,
                network.reserved());
    }

    static Network withReserved(Network network, String text) {
        return new Network(
                network.subnet(),
                network.gateway(),
                network.dns(),
                network.dhcp(),
                network.vip(),
                network.pool(),
                network.traefik(),
                network.apiName(),
                text);
    }
}
