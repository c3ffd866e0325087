// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.Download;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Probe;
import dev.hearth.port.Artifacts;
import dev.hearth.recipe.shared.Keys;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Whose sum the program on a node has, and when it is read: 175 MB are seconds of a small machine. */
class UploadK3sStepTest {
    private static final String PLANNED = "ab".repeat(32);
    private static final String OTHER = "cd".repeat(32);
    private static final String SUM = "sum-file /usr/local/bin/k3s";
    private final Played world = new Played();
    private final NodeSpec node1 = Played.spec().nodes().getFirst();

    private Probe probe() throws Exception {
        return step().probe(world);
    }

    private UploadK3sStep step() {
        Releases.K3s k3s = new Releases.K3s(
                "v1.36.3+k3s1",
                new Download("k3s install script", "https://get.k3s.io", null, null),
                Map.of(Arch.AMD64, new Download("k3s", "https://github.com/k3s-io/k3s", null, null)),
                Map.of());
        return new UploadK3sStep(Played.spec(), node1, k3s, world.ports());
    }

    private void there(String stamp) throws Exception {
        world.facts(1, "id.machine=m1\nold.k3s-file=" + stamp + "\n")
                .with(
                        Keys.binary(Arch.AMD64),
                        new Artifacts.Fetched(Path.of("k3s"), PLANNED, 175_000_000, Artifacts.Provenance.PUBLISHED));
    }

    private List<String> sumsRead() {
        List<String> read =
                world.asked.stream().filter(("node1 " + SUM)::equals).toList();
        world.asked.clear();
        return read;
    }

    @Test
    void whatLayThereBeforeSaysNothingOfWhatWasUploadedInItsPlace() throws Exception {
        there("1 2 3 before");
        world.answers.put(SUM, OTHER + "\n");
        assertInstanceOf(Probe.Needed.class, probe());
        world.acted = true;
        world.answers.put(SUM, PLANNED + "\n");
        world.answers.put("stamp-file /usr/local/bin/k3s", "1 9 3 uploaded\n");
        assertInstanceOf(Probe.Satisfied.class, probe());
    }

    @Test
    void whatTheUploadHasSummedIsNotReadAgainUnlessItWasWrittenToSince() throws Exception {
        there("1 2 3 before");
        world.answers.put(SUM, OTHER + "\n");
        world.answers.put("stamp-file /usr/local/bin/k3s", "1 9 3 uploaded\n");
        world.acted = true;
        step().act(world);
        assertInstanceOf(Probe.Satisfied.class, probe());
        assertEquals(
                List.of("node1 upload /usr/local/bin/k3s"),
                world.asked.stream()
                        .filter(asked -> !asked.contains("stamp-file"))
                        .toList());
        world.answers.put("stamp-file /usr/local/bin/k3s", "1 9 3 written-to\n");
        assertInstanceOf(Probe.Needed.class, probe());
    }

    @Test
    void theNextLookKnowsWhatWasReadAfterTheUpload() throws Exception {
        there("1 2 3 before");
        world.acted = true;
        world.answers.put(SUM, PLANNED + "\n");
        world.answers.put("stamp-file /usr/local/bin/k3s", "1 9 3 uploaded\n");
        assertInstanceOf(Probe.Satisfied.class, probe());
        assertEquals(1, sumsRead().size());
        world.acted = false;
        there("1 9 3 uploaded");
        assertInstanceOf(Probe.Satisfied.class, probe());
        assertEquals(List.of(), sumsRead());
        there("1 9 3 written-to");
        assertInstanceOf(Probe.Satisfied.class, probe());
        assertEquals(1, sumsRead().size());
    }

    /** To bring another version is an upgrade's business: one node at a time, after a snapshot. */
    @Test
    void aNodeThatRunsAnotherVersionKeepsIt() throws Exception {
        there("1 2 3 before\nold.data=server");
        world.answers.put(SUM, OTHER + "\n");
        world.answers.put("k3s-version /usr/local/bin/k3s", "v1.35.9+k3s1\n");
        assertEquals(
                "k3s v1.35.9+k3s1, planned v1.36.3+k3s1",
                assertInstanceOf(Probe.Satisfied.class, probe()).evidence());
        world.answers.put("k3s-version /usr/local/bin/k3s", "v1.36.3+k3s1\n");
        assertInstanceOf(Probe.Needed.class, probe(), "the same version, and not its file");
    }

    @Test
    void theRightFileIsNotAskedForItsVersion() throws Exception {
        there("1 2 3 before\nold.data=server");
        world.answers.put(SUM, PLANNED + "\n");
        assertInstanceOf(Probe.Satisfied.class, probe());
        assertEquals(
                List.of(),
                world.asked.stream()
                        .filter(asked -> asked.contains("k3s-version"))
                        .toList());
    }

    /** Its sum would be asked of the release, which may be out of reach. */
    @Test
    void anotherVersionIsKnownWithoutTheRelease() throws Exception {
        world.facts(1, "id.machine=m1\nold.k3s-file=1 2 3 before\nold.data=server\n");
        world.answers.put(SUM, OTHER + "\n");
        world.answers.put("k3s-version /usr/local/bin/k3s", "v1.35.9+k3s1\n");
        assertInstanceOf(Probe.Satisfied.class, probe());
    }
}
