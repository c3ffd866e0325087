// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hearth.app.cli.ExitCodes;
import dev.hearth.app.cli.Terminal;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.practice.Fault;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What is refused before anything is changed, as a program learns of it. */
class RefusedCommandTest extends TypedCommands {
    private void write(int nodes) throws Exception {
        ClusterDraft draft = bench.firstDraft();
        bench.planFiles()
                .write(
                        draft.withNodes(draft.nodes().subList(0, nodes))
                                .withPlatform(draft.platform().withScope("control-plane")),
                        Path.of(plan));
    }

    private List<String> blocking() throws Exception {
        List<String> codes = new ArrayList<>();
        for (String line : out.toString().lines().toList()) {
            JsonNode json = new ObjectMapper().readTree(line);
            assertTrue(json.has("at") && json.has("event"), line);
            if (json.path("event").asText().equals("problem")
                    && json.path("problem").path("severity").asText().equals("blocking")) {
                codes.add(json.path("problem").path("code").asText());
            }
        }
        return codes;
    }

    @Test
    void aProgramReadsWhyNothingWasBegun() throws Exception {
        write(2);
        assertEquals(
                ExitCodes.FINDINGS, run("remove-node", plan, "node2", "--json", "--accept-new-host-keys"), this::all);
        assertEquals(List.of("confirmation-missing"), blocking());
        assertEquals(ExitCodes.FINDINGS, run("remove-node", plan, "node9", "--json"), this::all);
        assertEquals(List.of("node-not-in-plan"), blocking());
        assertEquals(ExitCodes.USAGE, run("status", plan + ".none", "--json"), this::all);
        assertEquals(List.of("plan-file-unreadable"), blocking());
        bench.homelab().set(Fault.VIP_TAKEN, true);
        assertEquals(ExitCodes.FINDINGS, run("apply", plan, "--json"), this::all);
        assertTrue(all().contains("\"code\":\"preflight-vip-taken\""), this::all);
    }

    @Test
    void aProgramReadsWhatItTypedWrong() throws Exception {
        for (String[] words : List.of(
                new String[] {"status", "--jsno", plan, "--json"},
                new String[] {"snapshot", "list", "--json"},
                new String[] {"staus", "--json"})) {
            assertEquals(ExitCodes.USAGE, run(words), this::all);
            assertEquals(List.of("command-not-understood"), blocking());
            assertFalse(err.toString().isEmpty(), "people read it, too");
        }
        assertEquals(ExitCodes.USAGE, run("status", "--jsno", plan), this::all);
        assertEquals("", out.toString());
    }

    @Test
    void aFaultOfHearthIsAnEventWhereEventsWereAskedFor() {
        PrintStream screen = System.out;
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        System.setOut(new PrintStream(read, true));
        try {
            Terminal.ofThisProcess("status", plan, "--json")
                    .problem(Problem.blocking(
                            ProblemCode.HEARTH_FAULT, Map.of("fault", "1a2b", "found", "x", "path", "fault.txt")));
        } finally {
            System.setOut(screen);
        }
        assertTrue(read.toString().contains("\"code\":\"hearth-fault\""), read::toString);
    }

    @Test
    void anotherHearthAtWorkIsARefusal() throws Exception {
        write(1);
        for (ProblemCode code : List.of(ProblemCode.CLUSTER_BUSY, ProblemCode.CLUSTER_LOCK_STALE)) {
            baton = Optional.of(() -> {
                throw Problem.blocking(
                                code,
                                Map.of(
                                        "host",
                                        "node1",
                                        "owner",
                                        "ann@laptop",
                                        "since",
                                        "2026-11-22T11:20:00Z",
                                        "seconds",
                                        "5",
                                        "path",
                                        "/run/hearth"))
                        .asException();
            });
            assertEquals(
                    ExitCodes.FINDINGS,
                    run("apply", plan, "--json", "--no-diagnosis", "--accept-new-host-keys"),
                    this::all);
            assertFalse(out.toString().contains("step-done"), this::all);
        }
    }
}
