// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.health;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sCertificate;
import dev.hearth.node.K3sPaths;
import dev.hearth.recipe.shared.Ports;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The kubeconfig of a cluster that stands, in its folder on this computer. Where another computer built the cluster it
 * comes from a server first; and again when it has ended, as each does after a year.
 */
public final class OwnKubeconfig {
    private OwnKubeconfig() {}

    /**
     * It is kept once the API has taken it at the shared address, so that no other cluster's gets here.
     *
     * @throws ProblemException KUBECONFIG_UNREADABLE when no server has one either, K3S_CERTIFICATE_ENDED when theirs
     *     has ended too; else what keeps Hearth from asking them
     */
    public static Secret of(ClusterSpec spec, Ports ports, Instant now) throws ProblemException, InterruptedException {
        try {
            return here(ports, now);
        } catch (ProblemException absent) {
            return fetched(absent, spec, ports, now);
        }
    }

    /**
     * When the first of k3s's certificates ends, where that is due. This computer's kubeconfig tells it, unless all
     * servers that can be asked have newer ones: a start of k3s renews its own alone.
     */
    static Optional<LocalDate> due(Secret own, ClusterSpec spec, Ports ports, Instant now) throws InterruptedException {
        Optional<LocalDate> here = K3sCertificate.due(own, now);
        List<Optional<LocalDate>> there = new ArrayList<>();
        for (NodeSpec server : here.isEmpty() ? List.<NodeSpec>of() : spec.servers()) {
            try {
                ports.shell(server).kubeconfig().ifPresent(found -> there.add(K3sCertificate.due(found, now)));
            } catch (ProblemException e) {
                // Without a password, or while it is off, it says nothing.
            }
        }
        return there.isEmpty() ? here : there.stream().flatMap(Optional::stream).min(Comparator.naturalOrder());
    }

    private static Secret fetched(ProblemException absent, ClusterSpec spec, Ports ports, Instant now)
            throws ProblemException, InterruptedException {
        ProblemException last = absent;
        for (NodeSpec server : spec.servers()) {
            try {
                Optional<Secret> found = ports.shell(server).kubeconfig();
                if (found.isPresent()) {
                    return kept(found.get(), server, spec, ports, now);
                }
            } catch (ProblemException e) {
                last = e;
            }
        }
        throw last;
    }

    /** @throws ProblemException KUBECONFIG_UNREADABLE, K3S_CERTIFICATE_ENDED */
    static Secret here(Ports ports, Instant now) throws ProblemException {
        Secret found = ports.kubeconfigs().load(ports.kubeconfig());
        Optional<Problem> ended = K3sCertificate.ended(found, ports.kubeconfig().toString(), now);
        if (ended.isPresent()) {
            throw ended.get().asException();
        }
        return found;
    }

    private static Secret kept(Secret found, NodeSpec server, ClusterSpec spec, Ports ports, Instant now)
            throws ProblemException, InterruptedException {
        String vip = spec.addresses().vip().toString();
        Secret own = ports.apis().rewrite(found, vip, spec.name());
        try {
            ports.apis().open(vip, own).version();
        } catch (ProblemException e) {
            throw K3sCertificate.ended(found, K3sPaths.KUBECONFIG + " (" + server.name() + ")", now)
                    .map(Problem::asException)
                    .orElse(e);
        }
        ports.kubeconfigs().renew(ports.kubeconfig(), spec.name(), own);
        return own;
    }
}
