// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.model;

import dev.hearth.contract.ArtifactRepositoryContract;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.ArtifactRepository.ChecksumSource;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.SimulatorFixtures;
import dev.hearth.simulator.clock.AcceleratedClock;
import dev.hearth.simulator.fault.SimulatedFault;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

class SimulatedArtifactRepositoryContractTest extends ArtifactRepositoryContract {
    private static final Map<ChecksumSource, ReleaseFile> FILES = Map.of(
            ChecksumSource.PINNED,
                    new ReleaseFile("k3s v1.36.3+k3s1 (amd64)", "https://github.com/k3s", "ab12".repeat(16), null),
            ChecksumSource.PUBLISHED,
                    new ReleaseFile(
                            "k3s v1.36.3+k3s1 (arm64)",
                            "https://github.com/k3s-arm64",
                            null,
                            "https://github.com/sums"),
            ChecksumSource.FIRST_SEEN,
                    new ReleaseFile("k3s v1.36.3+k3s1 install.sh", "https://get.k3s.io/install.sh", null, null));

    @TempDir
    private Path folder;

    private SimulatedHomelab homelab;

    @BeforeEach
    void setUp() {
        homelab = new SimulatedHomelab(new AcceleratedClock(200), folder, SimulatorFixtures.RELEASES);
    }

    @Override
    protected ArtifactRepository artifacts() {
        return homelab.artifacts();
    }

    @Override
    protected Map<ChecksumSource, ReleaseFile> downloadsByProvenance() {
        return FILES;
    }

    @Override
    protected void setDownloadsCorrupt(boolean on) {
        homelab.setFault(SimulatedFault.CORRUPT_DOWNLOAD, on);
    }
}
