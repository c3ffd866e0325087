// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.sealing.SealingKey;
import dev.hearth.sealing.SealingScope;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretManifestTest {
    private static final SealingKey KEY =
            SealingKey.generate(Instant.parse("2026-01-01T00:00:00Z"), SealingKey.SIMULATION_BITS);
    private static final String HEADER = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n";

    @Test
    void copiesMetadataToTemplateAndDropsPlaintextCopies() throws Exception {
        KubernetesManifest manifest = sealManifest("""
                apiVersion: v1
                kind: Secret
                type: kubernetes.io/basic-auth
                immutable: true
                metadata:
                  name: db
                  namespace: shop
                  uid: "1"
                  resourceVersion: "7"
                  ownerReferences: [{name: old}]
                  labels: {tier: data}
                  annotations:
                    note: kept
                    kubectl.kubernetes.io/last-applied-configuration: hunter2
                data: {username: YWRtaW4=, password: b2xk, binary: /wA=}
                stringData:
                  password: hunter2
                  empty:
                  variable: ${HOME}
                  pin: 0123
                  lines: |
                    ${HOME} ü
                """, Optional.empty(), Optional.empty());
        LiveObject sealed = live(manifest);

        assertEquals(Map.of("name", "db", "namespace", "shop"), sealed.content().get("metadata"));
        assertEquals(
                Map.of(
                        "type",
                        "kubernetes.io/basic-auth",
                        "immutable",
                        true,
                        "metadata",
                        Map.of(
                                "name",
                                "db",
                                "namespace",
                                "shop",
                                "labels",
                                Map.of("tier", "data"),
                                "annotations",
                                Map.of("note", "kept"))),
                YamlDocuments.mappingAt(YamlDocuments.mutableContent(manifest), "spec", "template"));
        Map.of(
                        "username",
                        Secret.of("admin"),
                        "password",
                        Secret.of("hunter2"),
                        "empty",
                        Secret.of(""),
                        "variable",
                        Secret.of("${HOME}"),
                        "pin",
                        Secret.of("0123"),
                        "lines",
                        Secret.of("${HOME} ü\n"),
                        "binary",
                        Secret.of(new byte[] {-1, 0}))
                .forEach((key, value) ->
                        assertEquals(Optional.of(value), unseal(sealed, key, SealingScope.STRICT, "shop"), key));
        assertFalse(manifest.yaml().contains("hunter2"));
    }

    @ParameterizedTest
    @CsvSource({"STRICT,default", "NAMESPACE_WIDE,default", "CLUSTER_WIDE,''"})
    void requestedScopeReplacesAnnotatedScope(SealingScope scope, String namespace) throws Exception {
        LiveObject sealed = live(sealManifest(annotatedNamespaceWide(), Optional.of(scope), Optional.empty()));

        assertEquals(namespace, sealed.ref().namespace());
        assertEquals(scope.annotations(), sealed.stringMap("metadata", "annotations"));
        assertEquals(scope.annotations(), sealed.stringMap("spec", "template", "metadata", "annotations"));
        assertEquals(Optional.of(Secret.of("b")), unseal(sealed, "a", scope, namespace));
        assertEquals(Optional.empty(), sealed.text("spec", "template", "type"));
    }

    @Test
    void usesAnnotatedScopeAndRequestedNamespace() throws Exception {
        LiveObject sealed = live(sealManifest(annotatedNamespaceWide(), Optional.empty(), Optional.of("shop")));

        assertEquals(SealingScope.NAMESPACE_WIDE.annotations(), sealed.stringMap("metadata", "annotations"));
        assertEquals(Optional.of(Secret.of("b")), unseal(sealed, "a", SealingScope.NAMESPACE_WIDE, "shop"));
    }

    @Test
    void rejectsNamespaceThatDiffersFromManifest() {
        String input = HEADER.replace("db", "db, namespace: one") + "stringData: {a: b}";

        assertEquals(
                ProblemCode.SECRET_MANIFEST_INVALID,
                assertThrows(ProblemException.class, () -> sealManifest(input, Optional.empty(), Optional.of("two")))
                        .problem()
                        .code());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "stringData: {a: \"hunter2|SECRET_MANIFEST_SYNTAX",
                "stringData: hunter2|SECRET_MANIFEST_INVALID",
                "stringData: {a=hunter2}|SECRET_MANIFEST_INVALID",
                "stringData: {a: [hunter2]}|SECRET_MANIFEST_INVALID",
                "stringData: {pin: 1.10}|SECRET_MANIFEST_INVALID",
                "data: {a: hunter2}|SECRET_MANIFEST_INVALID",
                "data: {a: hunter2!}|SECRET_MANIFEST_INVALID",
                "stringdata: {a: hunter2}|SECRET_MANIFEST_EMPTY"
            })
    void rejectsBadInputWithoutQuotingIt(String line, ProblemCode expected) {
        ProblemException failure =
                assertThrows(ProblemException.class, () -> SecretManifest.parseAll(Secret.of(HEADER + line)));

        assertEquals(expected, failure.problem().code());
        assertFalse((failure + " " + failure.problem() + failure.getCause()).contains("hunter2"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "hunter2", "[1]", "null", "apiVersion: v1\nkind: ConfigMap", "apiVersion: v1\nkind: Secret"})
    void rejectsInputThatIsNoSecret(String input) {
        assertThrows(ProblemException.class, () -> SecretManifest.parseAll(Secret.of(input)));
    }

    private static String annotatedNamespaceWide() {
        return """
                {"apiVersion": "v1", "kind": "Secret", "stringData": {"a": "b"},
                 "metadata": {"name": "db", "creationTimestamp": null,
                              "annotations": {"sealedsecrets.bitnami.com/namespace-wide": "true"}}}
                """;
    }

    private static KubernetesManifest sealManifest(
            String input, Optional<SealingScope> scope, Optional<String> namespace) throws ProblemException {
        return SecretManifest.parseAll(Secret.of(input)).getFirst().seal(KEY.certificate(), scope, namespace);
    }

    private static LiveObject live(KubernetesManifest manifest) {
        return new LiveObject(manifest.ref(), YamlDocuments.mutableContent(manifest));
    }

    private static Optional<Secret> unseal(LiveObject sealed, String key, SealingScope scope, String namespace) {
        return KEY.unseal(sealed.text("spec", "encryptedData", key).orElseThrow(), scope, namespace, "db");
    }
}
