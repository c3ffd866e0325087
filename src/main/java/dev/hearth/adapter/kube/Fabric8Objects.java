// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kube;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.Retry;
import dev.hearth.port.ClusterObjects;
import dev.hearth.port.KnownSums;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.port.NodeStatus;
import dev.hearth.port.ObjectRef;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.io.ByteArrayInputStream;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Objects as maps: their kinds come with the components, so there are no classes for them. */
final class Fabric8Objects implements ClusterObjects {
    /** What a PodDisruptionBudget answers an eviction with (Kubernetes, "API-initiated Eviction"). */
    private static final int TOO_MANY_REQUESTS = 429;

    private final KubernetesClient client;
    private final ApiProblems problems;

    Fabric8Objects(KubernetesClient client, ApiProblems problems) {
        this.client = client;
        this.problems = problems;
    }

    @Override
    public Optional<LiveObject> get(ObjectRef ref) throws ProblemException, InterruptedException {
        String path = path(ref.apiVersion(), ref.kind(), ref.namespace()) + "/" + ref.name();
        return problems.translated(
                ref.toString(),
                () -> Optional.ofNullable(client.raw(path)).map(found -> new LiveObject(ref, read(found))));
    }

    @Override
    public List<LiveObject> list(String apiVersion, String kind, String namespace, String labels)
            throws ProblemException, InterruptedException {
        String selector = labels.isEmpty() ? "" : "?labelSelector=" + URLEncoder.encode(labels, StandardCharsets.UTF_8);
        return problems.translated(
                kind,
                () -> Optional.ofNullable(client.raw(path(apiVersion, kind, namespace) + selector))
                        .map(found -> new LiveObject(new ObjectRef(apiVersion, kind, namespace, ""), read(found))
                                .items("items").stream()
                                        .map(item -> named(apiVersion, kind, item))
                                        .toList())
                        .orElse(List.of()));
    }

    private Map<String, Object> read(String json) {
        return client.getKubernetesSerialization()
                .unmarshal(
                        new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)),
                        new TypeReference<Map<String, Object>>() {});
    }

    @Override
    public void rehearse(Manifest manifest) throws ProblemException, InterruptedException {
        problems.translated(manifest.ref().toString(), () -> {
            new ServerSideApply(client, KnownSums.inMemory()).rehearse(manifest);
            return true;
        });
    }

    /** A merge patch under another manager's name, so that a later apply does not take the annotations away. */
    @Override
    public void annotate(ObjectRef ref, Map<String, String> annotations) throws ProblemException, InterruptedException {
        String patch =
                client.getKubernetesSerialization().asJson(Map.of("metadata", Map.of("annotations", annotations)));
        PatchContext context = new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager("hearth-marks")
                .build();
        problems.translated(ref.toString(), () -> resource(ref).patch(context, patch));
    }

    @Override
    public void cordon(String node) throws ProblemException, InterruptedException {
        schedule(node, "\"true\"", "true");
    }

    @Override
    public void uncordon(String node) throws ProblemException, InterruptedException {
        schedule(node, "null", "null");
    }

    private void schedule(String node, String label, String unschedulable)
            throws ProblemException, InterruptedException {
        ObjectRef ref = new ObjectRef("v1", "Node", "", node);
        PatchContext context = new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager("hearth-marks")
                .build();
        problems.translated(
                ref.toString(),
                () -> resource(ref)
                        .patch(
                                context,
                                "{\"metadata\":{\"labels\":{\"" + NodeStatus.LEAVING + "\":" + label
                                        + "}},\"spec\":{\"unschedulable\":" + unschedulable + "}}"));
    }

    @Override
    public void evict(ObjectRef pod) throws ProblemException, InterruptedException {
        Map<String, Object> eviction = Map.of(
                "apiVersion",
                "policy/v1",
                "kind",
                "Eviction",
                "metadata",
                Map.of("name", pod.name(), "namespace", pod.namespace()));
        String path = "/api/v1/namespaces/" + pod.namespace() + "/pods/" + pod.name() + "/eviction";
        Optional<String> blocked = problems.translated(pod.toString(), () -> {
            try {
                client.raw(path, "POST", eviction);
                return Optional.empty();
            } catch (KubernetesClientException e) {
                if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                    return Optional.empty();
                }
                String words = ApiProblems.words(e);
                if (e.getCode() == TOO_MANY_REQUESTS && words.contains("disruption budget")) {
                    return Optional.of(words);
                }
                throw e;
            }
        });
        if (blocked.isPresent()) {
            throw Problem.blocking(ProblemCode.EVICTION_BLOCKED, Map.of("pod", pod.namespace() + "/" + pod.name()))
                    .detail(blocked.get())
                    .retry(Retry.SOON)
                    .asException();
        }
    }

    @Override
    public void delete(ObjectRef ref) throws ProblemException, InterruptedException {
        problems.translated(ref.toString(), () -> resource(ref).delete());
    }

    /** Deleted first: on an object that stays, its controller would put the finalizer back. */
    @Override
    public void deleteAtOnce(ObjectRef ref) throws ProblemException, InterruptedException {
        delete(ref);
        PatchContext context = new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager("hearth-marks")
                .build();
        problems.translated(ref.toString(), () -> {
            try {
                resource(ref).patch(context, "{\"metadata\":{\"finalizers\":null}}");
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                    throw e;
                }
            }
            return true;
        });
    }

    private Resource<GenericKubernetesResource> resource(ObjectRef ref) {
        var kind = Definitions.clientFor(ref, client).genericKubernetesResources(context(ref));
        return ref.namespace().isEmpty()
                ? kind.withName(ref.name())
                : kind.inNamespace(ref.namespace()).withName(ref.name());
    }

    /**
     * Names the address of the kind without asking the server: a kind that it does not know is a 404, not an error of
     * the client.
     */
    static ResourceDefinitionContext context(ObjectRef ref) {
        int slash = ref.apiVersion().indexOf('/');
        return new ResourceDefinitionContext.Builder()
                .withGroup(slash < 0 ? "" : ref.apiVersion().substring(0, slash))
                .withVersion(ref.apiVersion().substring(slash + 1))
                .withKind(ref.kind())
                .withPlural(plural(ref.kind()))
                .withNamespaced(!ref.namespace().isEmpty())
                .build();
    }

    /**
     * Where the API has the objects of a kind. A kind that it does not know is not found there, which is no error of
     * the client.
     */
    static String path(String apiVersion, String kind, String namespace) {
        return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion
                + (namespace.isEmpty() ? "" : "/namespaces/" + namespace) + "/" + plural(kind);
    }

    private static String plural(String kind) {
        return io.fabric8.kubernetes.api.Pluralize.toPlural(kind.toLowerCase(java.util.Locale.ROOT));
    }

    private static LiveObject named(String apiVersion, String kind, LiveObject item) {
        return new LiveObject(
                new ObjectRef(
                        apiVersion,
                        kind,
                        item.text("metadata", "namespace").orElse(""),
                        item.text("metadata", "name").orElse("")),
                item.content());
    }
}
