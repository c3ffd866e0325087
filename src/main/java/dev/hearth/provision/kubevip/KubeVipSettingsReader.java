// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.kubevip;

import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.KubernetesApi;
import dev.hearth.provision.kubevip.manifest.KubeVipManifests;
import java.util.Optional;

/** Reads kube-vip's settings from an existing cluster. */
public final class KubeVipSettingsReader {
    public static final ObjectRef DAEMON_SET =
            new ObjectRef("apps/v1", "DaemonSet", KubeVipManifests.NAMESPACE, KubeVipManifests.DAEMON_SET);

    private KubeVipSettingsReader() {}

    /** Returns kube-vip's container, or empty if there is no DaemonSet. */
    public static Optional<LiveObject> findContainer(KubernetesApi api) throws ProblemException, InterruptedException {
        return api.objects()
                .get(DAEMON_SET)
                .flatMap(found -> found.items("spec", "template", "spec", "containers").stream()
                        .findFirst());
    }

    /** Returns the value of a container's environment variable. */
    public static Optional<String> findEnv(LiveObject container, String name) {
        return container.items("env").stream()
                .filter(each -> each.text("name").filter(name::equals).isPresent())
                .findFirst()
                .flatMap(each -> each.text("value"));
    }
}
