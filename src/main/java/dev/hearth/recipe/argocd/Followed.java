// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.argocd;

import dev.hearth.manifest.GitTree;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An Application, as Argo CD's controller sees it. */
record Followed(LiveObject application) {
    private static final String SYNCED = "Synced";
    private static final Set<String> HOLDERS = Set.of("Namespace", "CustomResourceDefinition", "PersistentVolumeClaim");

    String name() {
        return application.ref().name();
    }

    /** Whether it follows this place. */
    boolean of(String url, String branch) {
        return application.text("spec", "source", "repoURL").filter(url::equals).isPresent()
                && application
                        .text("spec", "source", "targetRevision")
                        .filter(branch::equals)
                        .isPresent();
    }

    /** Whether it was handed over; its owner may have switched automatic sync off since. */
    boolean automatic() {
        return !application.texts("spec", "syncPolicy", "automated").isEmpty();
    }

    /**
     * All is as in Git; what was removed there and waits for somebody to prune it does not count.
     *
     * @param theirs objects that may differ, because their owner changed them in Git
     */
    boolean synced(Set<ObjectRef> theirs) {
        boolean known = application
                .text("status", "sync", "status")
                .filter(status -> status.equals(SYNCED) || status.equals("OutOfSync"))
                .isPresent();
        return known
                && outOfSync(theirs).isEmpty()
                && trouble().isEmpty()
                && !resources().isEmpty();
    }

    boolean healthy() {
        return health().equals("Healthy");
    }

    String health() {
        return application.text("status", "health", "status").orElse("Unknown");
    }

    String revision() {
        return application.text("status", "sync", "revision").orElse("");
    }

    /** Objects that differ, but for those. */
    List<String> outOfSync(Set<ObjectRef> theirs) {
        return resources().stream()
                .filter(each -> each.text("status").filter(SYNCED::equals).isEmpty()
                        && each.text("requiresPruning").filter("true"::equals).isEmpty())
                .filter(each -> theirs.stream().noneMatch(ref -> same(ref, ref(each))))
                .map(each -> each.text("kind").orElse("") + " "
                        + each.text("namespace")
                                .map(namespace -> namespace + "/")
                                .orElse("") + each.text("name").orElse(""))
                .toList();
    }

    /** What Argo CD complains of. */
    Optional<String> trouble() {
        return application.items("status", "conditions").stream()
                .filter(each -> each.text("type").orElse("").endsWith("Error"))
                .map(each -> each.text("message").orElse(""))
                .findFirst();
    }

    /** Sync and health in a few words. */
    String words() {
        return name() + " " + application.text("status", "sync", "status").orElse("Unknown") + "/" + health()
                + trouble()
                        .map(message -> ": " + message)
                        .orElse(outOfSync(Set.of()).isEmpty() ? "" : ": " + String.join(", ", outOfSync(Set.of())));
    }

    /**
     * What it still follows in the cluster and the repository has no longer; not what others' things are in, which
     * would go with it. What a newer version than the plan's consists of, the plan does not know.
     */
    List<ObjectRef> dropped(GitTree.Part part) {
        return part.upgraded()
                ? List.of()
                : resources().stream()
                        .map(Followed::ref)
                        .filter(ref -> !HOLDERS.contains(ref.kind()))
                        .filter(ref ->
                                part.manifests().stream().map(Manifest::ref).noneMatch(wanted -> same(wanted, ref)))
                        .toList();
    }

    private static ObjectRef ref(LiveObject resource) {
        String group = resource.text("group").map(name -> name + "/").orElse("");
        return new ObjectRef(
                group + resource.text("version").orElse("v1"),
                resource.text("kind").orElse(""),
                resource.text("namespace").orElse(""),
                resource.text("name").orElse(""));
    }

    /** An object of the repository may leave its namespace to the Application. */
    private static boolean same(ObjectRef wanted, ObjectRef ref) {
        return wanted.kind().equals(ref.kind())
                && wanted.name().equals(ref.name())
                && (wanted.namespace().isEmpty() || wanted.namespace().equals(ref.namespace()));
    }

    private List<LiveObject> resources() {
        return application.items("status", "resources");
    }
}
