// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.adapter.storage.AppFolders;
import dev.hearth.cli.ExitCodes;
import dev.hearth.cli.HearthCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Tests the suggested replica increases on a real Git repository, verified with the git program. No node is contacted.
 */
class ReplicasCommandTest {
    private static final String DATABASE =
            "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: blog}\nspec:\n  instances: 2 # mine\n";
    private static final String VALUES = "longhorn:\n  persistence:\n    defaultClassReplicaCount: 2\n";

    @TempDir
    Path folder;

    private final StringWriter out = new StringWriter();

    @BeforeEach
    void createRepository() throws Exception {
        Path files = folder.resolve("repository");
        Files.createDirectories(files.resolve("apps/blog"));
        Files.writeString(files.resolve("apps/blog/db.yaml"), DATABASE);
        Files.writeString(files.resolve("apps/values.yaml"), VALUES);
        git("init", "-q", "-b", "main");
        git("add", ".");
        git("-c", "user.name=Ann", "-c", "user.email=ann@example.com", "commit", "-qm", "mine");
    }

    @Test
    void pushesAcceptedSuggestionAndHidesIgnoredOnes() throws Exception {
        String plan = writePlan(3);
        String before = git("rev-parse", "main");
        assertEquals(ExitCodes.CHANGES, run("copies", plan));
        assertTrue(
                out.toString().contains("apps/blog/db.yaml:5  instances: 2 # mine -> instances: 3 # mine"),
                out::toString);
        assertTrue(out.toString().contains("apps/values.yaml:3"), out::toString);
        assertEquals(ExitCodes.CHANGES, run("copies", plan, "--json"));
        assertTrue(
                out.toString()
                        .contains(
                                "\"event\":\"copies\",\"what\":\"postgres\",\"lines\":[{\"path\":\"apps/blog/db.yaml\",\"line\":5,\"before\":\"instances: 2 # mine\""),
                out::toString);
        assertEquals(before, git("rev-parse", "main"), "listing suggestions must not change the repository");

        assertEquals(ExitCodes.OK, run("copies", plan, "--push", "postgres"));
        assertEquals(DATABASE.replace("instances: 2", "instances: 3"), git("show", "main:apps/blog/db.yaml"));
        assertEquals("apps/blog/db.yaml\n", git("diff", "--name-only", before.strip(), "main"));
        assertEquals(ExitCodes.OK, run("copies", plan, "--ignore", "volumes"));
        assertEquals(ExitCodes.OK, run("copies", plan, "--ignore", "argocd"));
        assertEquals(ExitCodes.OK, run("copies", plan));
        assertEquals(VALUES, git("show", "main:apps/values.yaml"));
    }

    @Test
    void enablesArgoCdHighAvailabilityInPlanFile() throws Exception {
        String plan = writePlan(3);
        String before = git("rev-parse", "main");
        run("copies", plan);
        assertTrue(out.toString().contains("Argo CD could"), out::toString);
        String text = Files.readString(Path.of(plan));
        assertEquals(ExitCodes.OK, run("copies", plan, "--push", "argocd"));
        assertEquals(text + "argo-cd: {high-availability: yes}\n", Files.readString(Path.of(plan)));
        assertEquals(
                before,
                git("rev-parse", "main"),
                "the Argo CD change is committed by the next run, not by this command");
        run("copies", plan);
        assertFalse(out.toString().contains("Argo CD could"), out::toString);
        assertEquals(ExitCodes.OK, run("copies", plan, "--push", "argocd"));
        assertEquals(
                text.length() + 34,
                Files.size(Path.of(plan)),
                "repeating the command must not change the plan file again");
    }

    @Test
    void suggestsNothingForTwoNodes() throws Exception {
        assertEquals(ExitCodes.OK, run("copies", writePlan(2)));
        assertTrue(!out.toString().contains("apps/") && !out.toString().contains("Argo CD could"), out::toString);
    }

    private String writePlan(int nodes) throws Exception {
        StringBuilder text = new StringBuilder("""
                schema: 1
                name: home
                network: {subnet: 192.168.5.0/24, gateway: 192.168.5.1, dns: [192.168.5.1], dhcp: 192.168.5.100-192.168.5.150, vip: 192.168.5.200, pool: 192.168.5.201-192.168.5.220, traefik: 192.168.5.201}
                ssh: {user: homelab, login: agent, sudo: none}
                recovery: {kept-at: drawer}
                git: {kind: folder, place: %s}
                nodes:
                """.formatted(folder.resolve("repository")));
        for (int node = 1; node <= nodes; node++) {
            text.append("  - {name: node%d, host: 192.168.5.1%d}\n".formatted(node, node));
        }
        return Files.writeString(folder.resolve("home.hearth.yaml"), text).toString();
    }

    private int run(String... arguments) {
        out.getBuffer().setLength(0);
        AppFolders folders = AppFolders.of(
                "Linux",
                Map.of(
                        "XDG_DATA_HOME",
                        folder.resolve("data").toString(),
                        "XDG_CONFIG_HOME",
                        folder.resolve("config").toString(),
                        "XDG_STATE_HOME",
                        folder.resolve("state").toString(),
                        "XDG_CACHE_HOME",
                        folder.resolve("cache").toString()),
                folder);
        HearthCommand command = new HearthCommand(
                () -> new RealAdapters(folders, Map.of(), folder),
                () -> {
                    throw new AssertionError("this test must not use Practice mode");
                },
                new JacksonJsonFormat(),
                request -> ExitCodes.FAILED);
        return new CommandLine(command)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(arguments);
    }

    private String git(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(
                List.of("git", "-C", folder.resolve("repository").toString()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
