// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApi.ApplyState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a metadata-only list request is enough to skip comparing objects with their manifests. */
class ResourceVersionCacheIT {
    private static final String LIST_REQUEST = "GET /api/v1/namespaces/kube-system/configmaps";
    private static final KubernetesManifest NOTES = manifest("ConfigMap", "notes", "red");
    private FakeApiServer server;
    private Fabric8KubernetesApiFactory apis;
    private KubernetesApi api;

    @BeforeEach
    void open() throws Exception {
        server = FakeApiServer.start("server");
        apis = new Fabric8KubernetesApiFactory(server.port(), Duration.ofMinutes(1));
        api = apis.open("127.0.0.1", FakeApiServer.kubeconfig());
        server.reply("GET /api/v1/namespaces/kube-system/configmaps/notes", 200, object("ConfigMap", 7));
        server.reply("PATCH /api/v1/namespaces/kube-system/configmaps/notes", 200, object("ConfigMap", 7));
        stubMetadataList(7, "a");
    }

    @AfterEach
    void close() {
        apis.close();
        server.close();
    }

    @Test
    void reportsObjectAsUnchangedUntilItIsModified() throws Exception {
        assertEquals(Set.of(), api.findUnchanged(List.of(NOTES)));
        assertEquals(ApplyState.SAME, api.compare(NOTES));
        assertEquals(Set.of(NOTES.ref()), api.findUnchanged(List.of(NOTES)));
        assertEquals(Set.of(), api.findUnchanged(List.of(manifest("ConfigMap", "notes", "blue"))));
        stubMetadataList(8, "a");
        assertEquals(Set.of(), api.findUnchanged(List.of(NOTES)));
    }

    /**
     * After an etcd snapshot is restored, resource versions continue from an earlier number, so the same number can
     * describe different content.
     */
    @Test
    void treatsObjectAsChangedWhenMetadataDiffersDespiteSameResourceVersion() throws Exception {
        api.findUnchanged(List.of(NOTES));
        api.compare(NOTES);
        stubMetadataList(7, "b");
        assertEquals(Set.of(), api.findUnchanged(List.of(NOTES)));
    }

    @Test
    void doesNotCacheObjectModifiedBetweenListAndCompare() throws Exception {
        stubMetadataList(6, "a");
        api.findUnchanged(List.of(NOTES));
        api.compare(NOTES);
        assertEquals(Set.of(), api.findUnchanged(List.of(NOTES)));
    }

    @Test
    void listsEachKindOnceAndExcludesMissingObjects() throws Exception {
        server.reply(
                LIST_REQUEST,
                200,
                "{\"kind\":\"PartialObjectMetadataList\",\"metadata\":{\"resourceVersion\":\"9\"},\"items\":[]}");
        assertEquals(
                Set.of(),
                api.findUnchanged(
                        List.of(NOTES, manifest("ConfigMap", "other", "red"), manifest("Thing", "x", "red"))));
        assertEquals(List.of(LIST_REQUEST, "GET /api/v1/namespaces/kube-system/things"), List.copyOf(server.requests));
    }

    @Test
    void neverCachesSecrets() throws Exception {
        KubernetesManifest secret = manifest("Secret", "notes", "red");
        server.reply("GET /api/v1/namespaces/kube-system/secrets/notes", 200, object("Secret", 7));
        server.reply("PATCH /api/v1/namespaces/kube-system/secrets/notes", 200, object("Secret", 7));
        api.findUnchanged(List.of(secret));
        assertEquals(ApplyState.SAME, api.compare(secret));
        assertEquals(Set.of(), api.findUnchanged(List.of(secret)));
    }

    @Test
    void failsWhenListRequestIsForbidden() {
        server.reply(LIST_REQUEST, 403, "{\"kind\":\"Status\",\"code\":403}");
        assertEquals(
                ProblemCode.API_FORBIDDEN,
                ProblemAssertions.problemOf(() -> api.findUnchanged(List.of(NOTES)))
                        .code());
    }

    private void stubMetadataList(int version, String time) {
        server.reply(LIST_REQUEST, 200, """
                {"kind":"PartialObjectMetadataList","apiVersion":"meta.k8s.io/v1","metadata":{"resourceVersion":"99"},"items":[
                {"metadata":{"name":"first","namespace":"kube-system","resourceVersion":"1"}},
                {"metadata":{"name":"notes","labels":{"é":"ü"},"namespace":"kube-system","resourceVersion":"%d","managedFields":[{"time":"%s"}]}}]}""".formatted(version, time));
    }

    private static KubernetesManifest manifest(String kind, String name, String colour) {
        return new KubernetesManifest(
                new ObjectRef("v1", kind, "kube-system", name),
                "apiVersion: v1\nkind: " + kind + "\nmetadata:\n  name: " + name
                        + "\n  namespace: kube-system\ndata:\n  colour: " + colour + "\n");
    }

    private static String object(String kind, int version) {
        return """
                {"kind":"%s","apiVersion":"v1","metadata":{"name":"notes","namespace":"kube-system","resourceVersion":"%d",
                "managedFields":[{"manager":"hearth","operation":"Apply","apiVersion":"v1"}]},"data":{"colour":"red"}}""".formatted(kind, version);
    }
}
