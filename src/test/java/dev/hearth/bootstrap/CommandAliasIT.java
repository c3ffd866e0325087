// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.cli.ExitCodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandAliasIT extends AbstractCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"failover-test", "drill"})
    void runsFailoverTestUnderCommandNameAndAlias(String command) throws Exception {
        startWithCluster(3, "control-plane");
        assertEquals(ExitCodes.OK, run(command, plan, "--json"), this::output);
        assertTrue(out.toString().contains("cluster/failover"), this::output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicas", "copies"})
    void declinesReplicaSuggestionUnderCommandNameAndAlias(String command) throws Exception {
        adapters.planFiles().write(adapters.initialDraft(), Path.of(plan));
        assertEquals(ExitCodes.OK, run(command, plan, "--ignore", "postgres"), this::output);
        assertEquals(
                List.of("postgres"),
                Files.readAllLines(adapters.clusters().folder("practice").resolve("declined")));
    }

    @Test
    void helpListsDocumentedNamesFirst() {
        assertEquals(ExitCodes.OK, runWithoutSecrets("--help"));
        assertTrue(out.toString().contains("failover-test, drill"), this::output);
        assertTrue(out.toString().contains("replicas, copies"), this::output);
    }
}
