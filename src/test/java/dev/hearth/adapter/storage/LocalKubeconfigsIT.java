// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.KubeconfigStore;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalKubeconfigsIT {
    private static final Secret CLUSTER_CONFIG = Secret.of("""
            apiVersion: v1
            clusters:
            - cluster:
                certificate-authority-data: Q0E=
                server: https://192.168.5.200:6443
              name: home
            contexts:
            - context:
                cluster: home
                user: home
              name: home
            current-context: home
            kind: Config
            preferences: {}
            users:
            - name: home
              user:
                client-certificate-data: Q0VSVA==
                client-key-data: S0VZ
            """);
    private static final String USER_CONFIG = """
            # mine, do not touch
            kind: Config
            apiVersion: v1
            colour: "0x1F"
            users:
            - name: work
              user: {token: '0123', exec: {command: get-token, args: [--now], provideClusterInfo: false}}
            clusters:
            - name: work # the office
              cluster:
                server: https://work:6443
                insecure-skip-tls-verify: true
            contexts: []
            current-context: work
            """;

    @TempDir
    Path home;

    private KubeconfigStore kubeconfigs;

    @BeforeEach
    void open() {
        kubeconfigs = new LocalKubeconfigs(
                Map.of(), home, Clock.fixed(Instant.parse("2026-11-22T12:00:00Z"), ZoneOffset.UTC));
    }

    @Test
    void defaultsToFileThatKubectlWritesTo() {
        assertEquals(home.resolve(".kube/config"), kubeconfigs.defaultFile());
        assertEquals(
                Path.of("/a"),
                new LocalKubeconfigs(Map.of("KUBECONFIG", "/a" + File.pathSeparator + "/b"), home).defaultFile());
        assertEquals(
                Path.of("/b"),
                new LocalKubeconfigs(Map.of("KUBECONFIG", File.pathSeparator + "/b"), home).defaultFile());
        assertEquals(home.resolve(".kube/config"), new LocalKubeconfigs(Map.of("KUBECONFIG", ""), home).defaultFile());
    }

    @Test
    void createsMissingFile() throws Exception {
        Path file = kubeconfigs.defaultFile();
        assertFalse(kubeconfigs.contains(file, "home", CLUSTER_CONFIG));
        assertEquals(Optional.empty(), kubeconfigs.merge(file, "home", CLUSTER_CONFIG));

        assertTrue(kubeconfigs.contains(file, "home", CLUSTER_CONFIG));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertTrue(Files.readString(file).contains("current-context: home"));
    }

    @Test
    void backsUpFileBeforeRemovingIt() throws Exception {
        Path file = Files.writeString(home.resolve("config"), USER_CONFIG);
        kubeconfigs.archive(file);
        assertTrue(Files.notExists(file));
        assertEquals(USER_CONFIG, Files.readString(home.resolve("config.before-hearth-20261122-120000-000")));
        kubeconfigs.archive(file);
    }

    @Test
    void preservesUnrelatedContent() throws Exception {
        Path file = Files.writeString(home.resolve("config"), USER_CONFIG);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        Path backup = kubeconfigs.merge(file, "home", CLUSTER_CONFIG).orElseThrow();

        assertEquals(home.resolve("config.before-hearth-20261122-120000-000"), backup);
        assertEquals(USER_CONFIG, Files.readString(backup));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals("""
                # mine, do not touch
                kind: Config
                apiVersion: v1
                colour: "0x1F"
                users:
                  - name: work
                    user: {token: '0123', exec: {command: get-token, args: [--now], provideClusterInfo: false}}
                  - name: home
                    user:
                      client-certificate-data: Q0VSVA==
                      client-key-data: S0VZ
                clusters:
                  - name: work # the office
                    cluster:
                      server: https://work:6443
                      insecure-skip-tls-verify: true
                  - name: home
                    cluster:
                      certificate-authority-data: Q0E=
                      server: https://192.168.5.200:6443
                contexts:
                  - name: home
                    context:
                      cluster: home
                      user: home
                current-context: work
                """, Files.readString(file));
    }

    @Test
    void mergeIsIdempotent() throws Exception {
        Path file = Files.writeString(home.resolve("config"), USER_CONFIG);
        kubeconfigs.merge(file, "home", CLUSTER_CONFIG);
        String once = Files.readString(file);
        kubeconfigs.merge(file, "home", CLUSTER_CONFIG);
        assertEquals(once, Files.readString(file));
    }

    @Test
    void replacesEntriesWithSameName() throws Exception {
        Path file = home.resolve("config");
        kubeconfigs.merge(file, "home", CLUSTER_CONFIG);
        Secret other = Secret.of(CLUSTER_CONFIG.revealText().replace("S0VZ", "TkVX"));
        assertFalse(kubeconfigs.contains(file, "home", other));
        assertFalse(kubeconfigs.contains(file, "away", CLUSTER_CONFIG));

        kubeconfigs.merge(file, "home", other);
        assertTrue(kubeconfigs.contains(file, "home", other));
        assertFalse(Files.readString(file).contains("S0VZ"));
        kubeconfigs.merge(file, "away", CLUSTER_CONFIG);
        assertTrue(kubeconfigs.contains(file, "home", other));
        assertTrue(kubeconfigs.contains(file, "away", CLUSTER_CONFIG));
    }

    @Test
    void renewsMergedContextOnlyForSameCluster() throws Exception {
        Path clusterFile = home.resolve("home").resolve("kubeconfig");
        Path userFile = kubeconfigs.defaultFile();
        Secret renewed = Secret.of(CLUSTER_CONFIG.revealText().replace("S0VZ", "TkVX"));
        kubeconfigs.renew(clusterFile, "home", CLUSTER_CONFIG);
        assertFalse(Files.exists(userFile), "renewing must not create the user's kubeconfig");
        kubeconfigs.merge(userFile, "home", CLUSTER_CONFIG);
        Files.writeString(
                userFile,
                Files.readString(userFile).replace("    user: home\n", "    user: home\n    namespace: media\n"));
        kubeconfigs.renew(clusterFile, "home", renewed);
        assertTrue(kubeconfigs.contains(clusterFile, "home", renewed));
        assertTrue(kubeconfigs.contains(userFile, "home", renewed));
        assertTrue(Files.readString(userFile).contains("namespace: media"), Files.readString(userFile));
        kubeconfigs.merge(
                userFile, "home", Secret.of(CLUSTER_CONFIG.revealText().replace("192.168.5.200", "10.0.0.1")));
        kubeconfigs.renew(clusterFile, "home", CLUSTER_CONFIG);
        assertTrue(
                Files.readString(userFile).contains("10.0.0.1"),
                "the context of another cluster with the same name must not be changed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "just words",
                "[a, b]",
                "kind: [",
                "clusters: {home: {}}",
                "users: [1]",
                "kind: Deployment\napiVersion: apps/v1",
                "colour: red",
                "a: &a [1]\nusers: *a"
            })
    void doesNotModifyFileThatIsNotKubeconfig(String text) throws Exception {
        Path file = Files.writeString(home.resolve("config"), text);

        assertEquals(
                ProblemCode.KUBECONFIG_UNREADABLE,
                assertThrows(ProblemException.class, () -> kubeconfigs.merge(file, "home", CLUSTER_CONFIG))
                        .problem()
                        .code());
        assertEquals(
                ProblemCode.KUBECONFIG_UNREADABLE,
                assertThrows(ProblemException.class, () -> kubeconfigs.contains(file, "home", CLUSTER_CONFIG))
                        .problem()
                        .code());
        assertEquals(text, Files.readString(file));
        assertEquals(List.of(file), listHome());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n",
                "# nothing yet\n",
                "apiVersion: v1\nkind: Config\n",
                "clusters:\nusers:\ncontexts:\ncurrent-context: ''\n",
                "{\"kind\": \"Config\", \"users\": []}"
            })
    void mergesIntoFileWithoutClusters(String text) throws Exception {
        Path file = Files.writeString(home.resolve("config"), text);
        kubeconfigs.merge(file, "home", CLUSTER_CONFIG);
        assertTrue(kubeconfigs.contains(file, "home", CLUSTER_CONFIG));
        assertTrue(Files.readString(file).matches("(?s).*\"?current-context\"?: home.*"), Files.readString(file));
    }

    @Test
    void followsSymbolicLink() throws Exception {
        Path real = Files.writeString(
                Files.createDirectory(home.resolve("dotfiles")).resolve("kube"), USER_CONFIG);
        Path link = Files.createSymbolicLink(home.resolve("config"), real);
        kubeconfigs.merge(link, "home", CLUSTER_CONFIG);
        assertTrue(Files.isSymbolicLink(link));
        assertTrue(kubeconfigs.contains(real, "home", CLUSTER_CONFIG));
    }

    private List<Path> listHome() throws IOException {
        try (Stream<Path> entries = Files.list(home)) {
            return entries.toList();
        }
    }
}
