// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.removal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.domain.cluster.Concessions;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Probe;
import org.junit.jupiter.api.Test;

class VolumesStepTest {
    private static final String STORAGE = "/var/lib/rancher/k3s/storage/";
    private final Leaving world = new Leaving(3);

    private static String on(String host) {
        return "nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ["
                + host + "]}]}]}}";
    }

    private Probe asked(boolean accept) throws ProblemException, InterruptedException {
        return new VolumesStep(
                        world.staying(),
                        new Removal(world.leaver(), new Concessions(true, accept), null),
                        world.ports())
                .probe(world);
    }

    private Problem refused() throws ProblemException, InterruptedException {
        return assertInstanceOf(Probe.Impossible.class, asked(false)).problem();
    }

    @Test
    void whatOnlyItsDiskHasIsNamedWithItsClaimItsSizeAndWhoUsesIt() throws Exception {
        world.reached();
        world.volume(
                "pvc-1",
                "claimRef: {namespace: apps, name: data}, hostPath: {path: " + STORAGE + "pvc-1}, " + on("node3"));
        world.volume(
                "pvc-2",
                "claimRef: {namespace: apps, name: other}, hostPath: {path: " + STORAGE + "pvc-2}, " + on("node2"));
        world.volume("disk", "local: {path: /mnt/disk}, " + on("node3"));
        world.pod(
                "db-0",
                "StatefulSet",
                ", volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]",
                "Running");
        world.pod("backup", "Job", ", volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]", "Succeeded");
        Problem problem = refused();
        assertEquals(ProblemCode.REMOVAL_DELETES_VOLUMES, problem.code());
        assertEquals("apps/data 5Gi (apps/db-0); disk 5Gi", problem.args().get("volumes"));
        assertEquals(
                "PersistentVolume pvc-1: " + STORAGE + "pvc-1\nPersistentVolume disk: /mnt/disk", problem.detail());
        assertEquals(
                "lost with node3: apps/data 5Gi (apps/db-0); disk 5Gi",
                assertInstanceOf(Probe.Satisfied.class, asked(true)).evidence());
    }

    @Test
    void ofADeadNodeNothingIsDeletedAndTheClusterLosesItAllTheSame() throws Exception {
        world.server("node3", false, false);
        world.volume(
                "pvc-1",
                "claimRef: {namespace: apps, name: data}, hostPath: {path: " + STORAGE + "pvc-1}, " + on("node3"));
        assertEquals(ProblemCode.REMOVAL_LOSES_VOLUMES, refused().code());
    }

    @Test
    void aFolderThatIsBoundToNoNodeIsWhereItsPodIs() throws Exception {
        world.volume("folder", "claimRef: {namespace: apps, name: folder}, hostPath: {path: /srv/folder}");
        assertInstanceOf(Probe.Satisfied.class, asked(false));
        world.pod(
                "web",
                "ReplicaSet",
                ", volumes: [{name: data, persistentVolumeClaim: {claimName: folder}}]",
                "Running");
        assertEquals("apps/folder 5Gi (apps/web)", refused().args().get("volumes"));
    }

    @Test
    void whatIsOnTheNetworkStays() throws Exception {
        world.volume("share", "claimRef: {namespace: apps, name: share}, nfs: {server: 192.168.5.5, path: /share}");
        world.volume(
                "zone",
                "csi: {driver: example}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [node3]}]}]}}");
        world.pod(
                "web", "ReplicaSet", ", volumes: [{name: data, persistentVolumeClaim: {claimName: share}}]", "Running");
        assertInstanceOf(Probe.Satisfied.class, asked(false));
    }
}
