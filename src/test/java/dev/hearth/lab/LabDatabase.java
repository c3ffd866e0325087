// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** A CloudNativePG database on local volumes, which is inspected with kubectl and psql. */
record LabDatabase(Kubectl kubectl) {
    static final String FILE = "apps/notes/database.yaml";

    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

    private static final String MANIFEST = """
            apiVersion: postgresql.cnpg.io/v1
            kind: Cluster
            metadata: {name: db}
            spec:
              instances: 2
              affinity: {podAntiAffinityType: required}
              storage: {storageClass: local-path, size: 1Gi}
              postgresql:
                parameters: {max_slot_wal_keep_size: 2GB}
            """;

    /** Deploys the database through Git, as the manual describes. */
    void create(Path directory) throws IOException {
        String application = """
                apiVersion: argoproj.io/v1alpha1
                kind: Application
                metadata: {name: notes, namespace: argocd}
                spec:
                  project: default
                  source: {repoURL: "%s", targetRevision: main, path: apps/notes}
                  destination: {server: "https://kubernetes.default.svc", namespace: notes}
                  syncPolicy:
                    automated: {selfHeal: true}
                    syncOptions: [CreateNamespace=true]
                """.formatted(SimulatedInternet.GIT_URL);
        SimulatedInternet.push(directory, Map.of(FILE, MANIFEST, "apps/manifests/notes.yaml", application));
        run("-n", "argocd", "annotate", "--overwrite", "application", "root", "argocd.argoproj.io/refresh=normal");
    }

    String primary() {
        return status("{.status.currentPrimary}");
    }

    /** Returns the node of each instance whose pod is ready. */
    Map<String, String> readyInstances() {
        String template = "jsonpath={range .items[*]}{.metadata.name} {.spec.nodeName}"
                + " {.status.conditions[?(@.type=='Ready')].status}{'\\n'}{end}";
        return run("get", "pods", "-l", "cnpg.io/podRole=instance", "-o", template)
                .lines()
                .filter(line -> line.endsWith(" True"))
                .map(line -> line.split(" "))
                .collect(Collectors.toMap(fields -> fields[0], fields -> fields[1]));
    }

    void awaitInstancesOn(String... nodes) {
        await(nodes.length + " healthy instances", () -> {
            assertEquals(
                    nodes.length + " Cluster in healthy state", status("{.status.readyInstances} {.status.phase}"));
            assertEquals(Set.of(nodes), Set.copyOf(readyInstances().values()));
        });
    }

    /** Writes as an app does, through the Service of the primary. The client runs in a standby's pod. */
    void awaitWrite(String sql) {
        await("a write through the Service", () -> {
            String uri = new String(kubectl.secretValue("notes", "db-app", "uri"), StandardCharsets.UTF_8);
            String primary = primary();
            Optional<String> client = readyInstances().keySet().stream()
                    .filter(instance -> !instance.equals(primary))
                    .findFirst();
            assertTrue(client.isPresent(), "no standby is ready");
            psql(client.get(), uri + "?connect_timeout=3", sql);
        });
    }

    /** Waits until every ready instance has the rows 1 to {@code count} in its own copy. */
    void awaitRowsOnEveryInstance(int count) {
        await(count + " rows on every instance", () -> {
            Set<String> instances = readyInstances().keySet();
            assertTrue(instances.size() >= 2, instances::toString);
            for (String instance : instances) {
                assertEquals(
                        "%1$d|1|%1$d".formatted(count),
                        psql(instance, "app", "select count(*), min(id), max(id) from notes"),
                        instance);
            }
        });
    }

    void printDiagnostics() {
        for (String command : List.of(
                "get nodes,pv -o wide",
                "get pods -A -o wide",
                "get clusters.postgresql.cnpg.io,pvc,jobs,pdb -o wide",
                "get clusters.postgresql.cnpg.io db -o jsonpath={.status}",
                "get events --sort-by=.lastTimestamp",
                "logs -l cnpg.io/cluster=db --prefix --tail=15 --ignore-errors",
                "-n cnpg-system logs -l app.kubernetes.io/name=cloudnative-pg --prefix --tail=40 --ignore-errors")) {
            System.err.println("$ kubectl " + command);
            try {
                System.err.println(run(command.split(" ")));
            } catch (AssertionError e) {
                System.err.println(e.getMessage());
            }
        }
    }

    private String psql(String instance, String database, String sql) {
        return run("exec", instance, "-c", "postgres", "--", "psql", "-d", database, "-qAtc", sql)
                .strip();
    }

    private String status(String template) {
        return run("get", "clusters.postgresql.cnpg.io", "db", "-o", "jsonpath=" + template)
                .strip();
    }

    private String run(String... arguments) {
        return kubectl.run(Lab.concat(List.of("--request-timeout=20s", "-n", "notes"), arguments)
                .toArray(String[]::new));
    }

    /**
     * Repeats assertions until they hold. Unlike {@link Lab#await}, it outlasts an API outage and reports the last
     * failure.
     */
    private static void await(String description, Runnable assertions) {
        long start = System.nanoTime();
        while (true) {
            try {
                assertions.run();
                Lab.report(description, Lab.secondsSince(start));
                return;
            } catch (AssertionError e) {
                if (Lab.secondsSince(start) > TIMEOUT.toSeconds()) {
                    throw new AssertionError("Timed out waiting for " + description + ": " + e.getMessage(), e);
                }
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }
}
