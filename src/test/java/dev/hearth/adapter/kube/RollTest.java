// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.ClusterApi.Applied;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One question for many objects, and when its answer is enough. */
class RollTest {
    private static final String ALL = "GET /api/v1/namespaces/kube-system/configmaps";
    private static final Manifest NOTES = manifest("ConfigMap", "notes", "red");
    private FakeApi server;
    private Fabric8Apis apis;
    private ClusterApi api;

    @BeforeEach
    void open() throws Exception {
        server = FakeApi.start("server");
        apis = new Fabric8Apis(server.port(), Duration.ofMinutes(1));
        api = apis.open("127.0.0.1", FakeApi.kubeconfig());
        server.reply("GET /api/v1/namespaces/kube-system/configmaps/notes", 200, object("ConfigMap", 7));
        server.reply("PATCH /api/v1/namespaces/kube-system/configmaps/notes", 200, object("ConfigMap", 7));
        there(7, "a");
    }

    @AfterEach
    void close() {
        apis.close();
        server.close();
    }

    @Test
    void whatWasTheSameIsUntilSomebodyTouchesIt() throws Exception {
        assertEquals(Set.of(), api.unchanged(List.of(NOTES)));
        assertEquals(Applied.SAME, api.compare(NOTES));
        assertEquals(Set.of(NOTES.ref()), api.unchanged(List.of(NOTES)));
        assertEquals(Set.of(), api.unchanged(List.of(manifest("ConfigMap", "notes", "blue"))));
        there(8, "a");
        assertEquals(Set.of(), api.unchanged(List.of(NOTES)));
    }

    /** As after a snapshot of etcd was put back, which counts on from an earlier number. */
    @Test
    void aVersionThatCameTwiceIsToldByTheRestOfTheMetadata() throws Exception {
        api.unchanged(List.of(NOTES));
        api.compare(NOTES);
        there(7, "b");
        assertEquals(Set.of(), api.unchanged(List.of(NOTES)));
    }

    @Test
    void whatWasChangedBetweenBothQuestionsIsNotTakenForWhatWasCompared() throws Exception {
        there(6, "a");
        api.unchanged(List.of(NOTES));
        api.compare(NOTES);
        assertEquals(Set.of(), api.unchanged(List.of(NOTES)));
    }

    @Test
    void aKindIsAskedForOnceAndWhatIsNotThereIsNotUnchanged() throws Exception {
        server.reply(
                ALL,
                200,
                "{\"kind\":\"PartialObjectMetadataList\",\"metadata\":{\"resourceVersion\":\"9\"},\"items\":[]}");
        assertEquals(
                Set.of(),
                api.unchanged(List.of(NOTES, manifest("ConfigMap", "other", "red"), manifest("Thing", "x", "red"))));
        assertEquals(List.of(ALL, "GET /api/v1/namespaces/kube-system/things"), List.copyOf(server.requests));
    }

    @Test
    void nothingIsKeptOfSecrets() throws Exception {
        Manifest secret = manifest("Secret", "notes", "red");
        server.reply("GET /api/v1/namespaces/kube-system/secrets/notes", 200, object("Secret", 7));
        server.reply("PATCH /api/v1/namespaces/kube-system/secrets/notes", 200, object("Secret", 7));
        api.unchanged(List.of(secret));
        assertEquals(Applied.SAME, api.compare(secret));
        assertEquals(Set.of(), api.unchanged(List.of(secret)));
    }

    @Test
    void aServerThatRefusesIsAProblem() {
        server.reply(ALL, 403, "{\"kind\":\"Status\",\"code\":403}");
        assertEquals(
                ProblemCode.API_FORBIDDEN,
                Problems.of(() -> api.unchanged(List.of(NOTES))).code());
    }

    private void there(int version, String time) {
        server.reply(ALL, 200, """
                {"kind":"PartialObjectMetadataList","apiVersion":"meta.k8s.io/v1","metadata":{"resourceVersion":"99"},"items":[
                {"metadata":{"name":"first","namespace":"kube-system","resourceVersion":"1"}},
                {"metadata":{"name":"notes","labels":{"é":"ü"},"namespace":"kube-system","resourceVersion":"%d","managedFields":[{"time":"%s"}]}}]}""".formatted(version, time));
    }

    private static Manifest manifest(String kind, String name, String colour) {
        return new Manifest(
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
