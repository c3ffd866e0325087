// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.manifest.KubeVip;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.LiveObject;
import dev.hearth.port.ObjectRef;
import java.util.Optional;

/** What kube-vip was told in a cluster that stands. */
public final class LiveKubeVip {
    public static final ObjectRef DAEMON_SET =
            new ObjectRef("apps/v1", "DaemonSet", KubeVip.NAMESPACE, KubeVip.DAEMON_SET);

    private LiveKubeVip() {}

    /** Its container; empty where there is no DaemonSet. */
    public static Optional<LiveObject> container(ClusterApi api) throws ProblemException, InterruptedException {
        return api.objects()
                .get(DAEMON_SET)
                .flatMap(found -> found.items("spec", "template", "spec", "containers").stream()
                        .findFirst());
    }

    /** An environment variable of a container. */
    public static Optional<String> setting(LiveObject container, String name) {
        return container.items("env").stream()
                .filter(each -> each.text("name").filter(name::equals).isPresent())
                .findFirst()
                .flatMap(each -> each.text("value"));
    }
}
