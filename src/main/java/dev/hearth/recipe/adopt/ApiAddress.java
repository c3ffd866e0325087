// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.adopt;

import dev.hearth.domain.net.Cidr;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.ClusterApis;
import dev.hearth.port.ClusterObjects;
import dev.hearth.port.LiveObject;
import dev.hearth.recipe.shared.NodeObjects;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Where a cluster's API is, when no kube-vip tells it. */
final class ApiAddress {
    private static final Pattern URL = Pattern.compile("https://([0-9.]+):6443/?");

    private ApiAddress() {}

    /**
     * What the nodes joined by, when it still answers: another load balancer's address, or a server's own. Otherwise
     * that of the server asked.
     *
     * @param lan where a plan can have it
     */
    static Ipv4 used(ClusterObjects objects, Optional<Cidr> lan, Ipv4 asked, ClusterApis apis, Secret kubeconfig)
            throws ProblemException, InterruptedException {
        List<Ipv4> joined = objects.list("v1", "Node", "", "").stream()
                .flatMap(node -> NodeObjects.joined(node).stream())
                .map(URL::matcher)
                .filter(Matcher::matches)
                .flatMap(url -> Ipv4.parse(url.group(1)).stream())
                .filter(address -> lan.filter(cidr -> cidr.contains(address)).isPresent())
                .distinct()
                .toList();
        for (Ipv4 address : joined) {
            if (answers(address, apis, kubeconfig)) {
                return address;
            }
        }
        return asked;
    }

    /** Of a cluster that Hearth built and that lost its kube-vip: the first name in the certificate of each server. */
    static Optional<Ipv4> planned(ClusterObjects objects) throws ProblemException, InterruptedException {
        return objects.list("v1", "Node", "", "").stream()
                .flatMap(ApiAddress::names)
                .findFirst();
    }

    private static Stream<Ipv4> names(LiveObject node) {
        return NodeObjects.flags(node).stream()
                .flatMap(flags -> flags.values().getOrDefault("tls-san", List.of()).stream()
                        .limit(1))
                .flatMap(name -> Ipv4.parse(name).stream());
    }

    private static boolean answers(Ipv4 address, ClusterApis apis, Secret kubeconfig) throws InterruptedException {
        try {
            return !apis.open(address.toString(), kubeconfig).version().isEmpty();
        } catch (ProblemException e) {
            return false;
        }
    }
}
