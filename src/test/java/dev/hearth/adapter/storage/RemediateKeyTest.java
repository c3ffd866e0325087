// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.port.PlanFileStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemediateKeyTest {
    private final YamlPlanFiles files = new YamlPlanFiles();

    @TempDir
    Path folder;

    private Path plan(String lines) throws IOException {
        return Files.writeString(
                folder.resolve("plan.yaml"),
                "schema: 1\nname: home\nnodes:\n  - name: node1\n  - name: node2\n" + lines);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "remediate: [node1/net.fw, node2/old.vip]\n",
                "mend: [node1/net.fw, node2/old.vip]\n",
                "remediate: [node1/net.fw]\nmend: [node2/old.vip]\n"
            })
    void readsRemediateAndMendKeysAndDropsEntriesOfRemovedNode(String lines) throws Exception {
        Path plan = plan(lines);
        PlanFileStore.ReadResult result = files.read(plan);
        assertEquals(List.of(), result.problems());
        assertEquals(
                Set.of("node1/net.fw", "node2/old.vip"),
                result.draft().decisions().remediations());

        assertTrue(files.writeNodes(plan, result.draft().nodes().subList(1, 2)));
        assertEquals(
                Set.of("node2/old.vip"), files.read(plan).draft().decisions().remediations());
    }

    @Test
    void writesRemediateKeyInsteadOfMend() throws Exception {
        Path plan = plan("mend: [node2/old.vip]\n");
        files.write(files.read(plan).draft(), plan);
        assertTrue(Files.readString(plan).contains("\nremediate:"));
        assertFalse(Files.readString(plan).contains("\nmend:"));
    }
}
