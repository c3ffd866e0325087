// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.recovery;

import dev.hearth.domain.platform.RecoverySpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.manifest.AcmeIssuers;
import dev.hearth.manifest.CertManager;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.PrivateAuthority;
import dev.hearth.manifest.SealedSecrets;
import dev.hearth.manifest.Traefik;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.shared.Kit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a kit of the cluster as it is now has to hold. The same cluster gives the same bytes. */
final class KitContents {
    private static final Comparator<LiveObject> BY_PLACE =
            Comparator.comparing(object -> object.ref().toString());

    private KitContents() {}

    /** Sealing keys, wherever they are: the controller may have been moved. */
    static List<LiveObject> keys(ClusterApi api) throws ProblemException, InterruptedException {
        return api.objects().list("v1", "Secret", "", SealedSecrets.KEY_SELECTOR).stream()
                .sorted(BY_PLACE)
                .toList();
    }

    /**
     * The Secrets that issuers sign with, as far as they are there: the rate limits know us by an ACME account, and
     * devices by hand the CA that Hearth made. Another CA is its owner's to keep: one that renews itself would make
     * every kit stale.
     */
    static List<LiveObject> issuers(ClusterApi api) throws ProblemException, InterruptedException {
        List<LiveObject> issuers = new ArrayList<>(api.objects().list(CertManager.API, "ClusterIssuer", "", ""));
        issuers.addAll(api.objects().list(CertManager.API, "Issuer", "", ""));
        Map<ObjectRef, LiveObject> secrets = new LinkedHashMap<>();
        for (LiveObject issuer : issuers) {
            // a ClusterIssuer's Secrets are where cert-manager itself is
            String namespace = issuer.ref().namespace().isEmpty()
                    ? CertManager.NAMESPACE
                    : issuer.ref().namespace();
            Optional<ObjectRef> account = issuer.text("spec", "acme", "privateKeySecretRef", "name")
                    .map(name -> new ObjectRef("v1", "Secret", namespace, name));
            Optional<ObjectRef> authority = issuer.text("spec", "ca", "secretName")
                    .map(name -> new ObjectRef("v1", "Secret", namespace, name))
                    .filter(PrivateAuthority.SECRET::equals);
            Optional<ObjectRef> ref = account.or(() -> authority);
            if (ref.isPresent()) {
                api.objects().get(ref.get()).ifPresent(found -> secrets.put(ref.get(), found));
            }
        }
        return secrets.values().stream().sorted(BY_PLACE).toList();
    }

    /**
     * The certificate that the pages show, where an ACME server gave it: those give few for the same names
     * (docs/facts.md, cert-manager: limits).
     */
    static List<LiveObject> certificate(ClusterApi api) throws ProblemException, InterruptedException {
        return api
                .objects()
                .get(Traefik.CERTIFICATE)
                .filter(found -> AcmeIssuers.PRODUCTION
                        .name()
                        .equals(found.texts("metadata", "annotations").get(CertManager.ISSUER_NAME)))
                .stream()
                .toList();
    }

    /** What a new cluster needs of a Secret, without what the old one's server wrote. */
    static Manifest clean(LiveObject secret) {
        Map<String, Object> metadata = new LinkedHashMap<>();
        metadata.put("name", secret.ref().name());
        metadata.put("namespace", secret.ref().namespace());
        metadata.put("labels", new TreeMap<>(secret.texts("metadata", "labels")));
        Map<String, String> issued = new TreeMap<>(secret.texts("metadata", "annotations"));
        issued.keySet().removeIf(name -> !name.startsWith(CertManager.ANNOTATIONS));
        if (!issued.isEmpty()) {
            metadata.put("annotations", issued);
        }
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("apiVersion", "v1");
        object.put("kind", "Secret");
        object.put("metadata", metadata);
        object.put("type", secret.text("type").orElse("Opaque"));
        object.put("data", new TreeMap<>(secret.texts("data")));
        return Documents.manifest(object);
    }

    /** The cluster's plan as it is now; empty where this computer has none. */
    static Optional<Secret> plan(Path folder) throws ProblemException {
        Path plan = folder.resolve("draft.yaml");
        try {
            return Files.isRegularFile(plan) ? Optional.of(Secret.of(Files.readAllBytes(plan))) : Optional.empty();
        } catch (IOException e) {
            throw new ProblemException(
                    Problem.blocking(ProblemCode.STORE_MISSING, Map.of("path", folder.toString()))
                            .detail(e.toString()),
                    e);
        }
    }

    /**
     * What a plan says of machines, repository and certificates: another of these brings another cluster back. What was
     * accepted does not count.
     */
    static List<@Nullable Object> essence(Secret plan) {
        try {
            Map<String, Object> keys =
                    Documents.parse(plan.revealText()).stream().findFirst().orElse(Map.of());
            return Stream.of("nodes", "git", "certificates")
                    .<@Nullable Object>map(keys::get)
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Files beside those of objects. */
    static Map<String, Secret> papers(String cluster, RecoverySpec recovery, Secret token, Path folder)
            throws ProblemException {
        Map<String, Secret> files = new TreeMap<>();
        files.put(Kit.TOKEN, token);
        plan(folder).ifPresent(plan -> files.put(Kit.PLAN, plan));
        String name = String.valueOf(Path.of(recovery.file()).getFileName());
        files.put(
                Kit.INSTRUCTIONS,
                Secret.of(Instructions.page(Map.of(
                        "cluster",
                        cluster,
                        "file",
                        name,
                        "kept",
                        Objects.requireNonNullElse(recovery.keptAt(), "?")))));
        return files;
    }
}
