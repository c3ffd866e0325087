// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.provision.context.OutputKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Covers when the checksum of a node's k3s binary is computed. Reading 175 MB takes seconds on a small host. */
class UploadK3sStepTest {
    private static final String PLANNED = "ab".repeat(32);
    private static final String OTHER = "cd".repeat(32);
    private static final String CHECKSUM_COMMAND = "sum-file /usr/local/bin/k3s";
    private final FakeControlPlane fake = new FakeControlPlane();
    private final NodeSpec node1 = FakeControlPlane.spec().nodes().getFirst();

    private ProbeResult probe() throws Exception {
        return step().probe(fake);
    }

    private UploadK3sStep step() {
        Releases.K3s k3s = new Releases.K3s(
                "v1.36.3+k3s1",
                new ReleaseFile("k3s install script", "https://get.k3s.io", null, null),
                Map.of(Arch.AMD64, new ReleaseFile("k3s", "https://github.com/k3s-io/k3s", null, null)),
                Map.of());
        return new UploadK3sStep(FakeControlPlane.spec(), node1, k3s, fake.ports());
    }

    private void setBinaryStamp(String stamp) throws Exception {
        fake.withFacts(1, "id.machine=m1\nold.k3s-file=" + stamp + "\n")
                .with(
                        OutputKeys.binary(Arch.AMD64),
                        new ArtifactRepository.CachedFile(
                                Path.of("k3s"), PLANNED, 175_000_000, ArtifactRepository.ChecksumSource.PUBLISHED));
    }

    private List<String> drainChecksumReads() {
        List<String> read = fake.commands.stream()
                .filter(("node1 " + CHECKSUM_COMMAND)::equals)
                .toList();
        fake.commands.clear();
        return read;
    }

    @Test
    void ignoresChecksumOfReplacedBinary() throws Exception {
        setBinaryStamp("1 2 3 before");
        fake.responses.put(CHECKSUM_COMMAND, OTHER + "\n");
        assertInstanceOf(ProbeResult.Needed.class, probe());
        fake.applyCalled = true;
        fake.responses.put(CHECKSUM_COMMAND, PLANNED + "\n");
        fake.responses.put("stamp-file /usr/local/bin/k3s", "1 9 3 uploaded\n");
        assertInstanceOf(ProbeResult.Satisfied.class, probe());
    }

    @Test
    void reusesUploadChecksumUntilFileChanges() throws Exception {
        setBinaryStamp("1 2 3 before");
        fake.responses.put(CHECKSUM_COMMAND, OTHER + "\n");
        fake.responses.put("stamp-file /usr/local/bin/k3s", "1 9 3 uploaded\n");
        fake.applyCalled = true;
        step().apply(fake);
        assertInstanceOf(ProbeResult.Satisfied.class, probe());
        assertEquals(
                List.of("node1 upload /usr/local/bin/k3s"),
                fake.commands.stream()
                        .filter(command -> !command.contains("stamp-file"))
                        .toList());
        fake.responses.put("stamp-file /usr/local/bin/k3s", "1 9 3 written-to\n");
        assertInstanceOf(ProbeResult.Needed.class, probe());
    }

    @Test
    void nextProbeReusesCachedChecksum() throws Exception {
        setBinaryStamp("1 2 3 before");
        fake.applyCalled = true;
        fake.responses.put(CHECKSUM_COMMAND, PLANNED + "\n");
        fake.responses.put("stamp-file /usr/local/bin/k3s", "1 9 3 uploaded\n");
        assertInstanceOf(ProbeResult.Satisfied.class, probe());
        assertEquals(1, drainChecksumReads().size());
        fake.applyCalled = false;
        setBinaryStamp("1 9 3 uploaded");
        assertInstanceOf(ProbeResult.Satisfied.class, probe());
        assertEquals(List.of(), drainChecksumReads());
        setBinaryStamp("1 9 3 written-to");
        assertInstanceOf(ProbeResult.Satisfied.class, probe());
        assertEquals(1, drainChecksumReads().size());
    }

    /** Changing the version is the upgrade's job: one node at a time, after a snapshot. */
    @Test
    void keepsOtherVersionOnMember() throws Exception {
        setBinaryStamp("1 2 3 before\nold.data=server");
        fake.responses.put(CHECKSUM_COMMAND, OTHER + "\n");
        fake.responses.put("k3s-version /usr/local/bin/k3s", "v1.35.9+k3s1\n");
        assertEquals(
                "k3s v1.35.9+k3s1, planned v1.36.3+k3s1",
                assertInstanceOf(ProbeResult.Satisfied.class, probe()).evidence());
        fake.responses.put("k3s-version /usr/local/bin/k3s", "v1.36.3+k3s1\n");
        assertInstanceOf(ProbeResult.Needed.class, probe(), "the same version, and not its file");
    }

    @Test
    void skipsVersionQueryWhenChecksumMatches() throws Exception {
        setBinaryStamp("1 2 3 before\nold.data=server");
        fake.responses.put(CHECKSUM_COMMAND, PLANNED + "\n");
        assertInstanceOf(ProbeResult.Satisfied.class, probe());
        assertEquals(
                List.of(),
                fake.commands.stream()
                        .filter(command -> command.contains("k3s-version"))
                        .toList());
    }

    /** The published checksum would have to be downloaded, and the release may be unreachable. */
    @Test
    void detectsOtherVersionWithoutPublishedChecksum() throws Exception {
        fake.withFacts(1, "id.machine=m1\nold.k3s-file=1 2 3 before\nold.data=server\n");
        fake.responses.put(CHECKSUM_COMMAND, OTHER + "\n");
        fake.responses.put("k3s-version /usr/local/bin/k3s", "v1.35.9+k3s1\n");
        assertInstanceOf(ProbeResult.Satisfied.class, probe());
    }
}
