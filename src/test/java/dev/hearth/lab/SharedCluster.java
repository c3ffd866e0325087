// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import dev.hearth.support.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A cluster of three servers that one suite builds and the following suites reuse. A suite that finds none builds it,
 * so every suite also runs alone. A suite must leave the cluster healthy, or reset the nodes, or call {@link #discard}.
 */
enum SharedCluster {
    /** Only k3s and kube-vip. */
    CONTROL_PLANE,
    /** Every component, as {@link FullPlatformFixture} plans it. */
    PLATFORM;

    private static final Path DIRECTORY = Lab.STATE.resolve("cluster");
    /** Names the running cluster. It is kept with node1's disk, so that resetting the nodes deletes it. */
    private static final Path MARKER = Lab.STATE.resolve("nodes/node1/shared-cluster");

    /** Returns the running cluster, or builds it. */
    HearthCli open() throws IOException {
        if (Files.exists(MARKER) && Files.readString(MARKER).equals(name())) {
            return HearthCli.reopen(DIRECTORY);
        }
        HearthCli hearth = prepare(3);
        hearth.run("apply").assertSuccess().report("build the shared cluster");
        share();
        return hearth;
    }

    /** Resets the lab to three empty nodes and plans the first {@code servers} of them, for a suite that builds. */
    HearthCli prepare(int servers) throws IOException {
        FileTrees.delete(DIRECTORY);
        Files.createDirectories(DIRECTORY);
        if (this == PLATFORM) {
            return FullPlatformFixture.prepare(DIRECTORY, servers);
        }
        Lab.resetNodes(3);
        HearthCli hearth = HearthCli.in(DIRECTORY);
        hearth.plan().writeControlPlane(servers);
        return hearth;
    }

    /** Offers the cluster that was built after {@link #prepare} to the following suites. */
    void share() throws IOException {
        Files.writeString(MARKER, name());
    }

    /** Makes the next suite build a new cluster. */
    static void discard() {
        try {
            Files.deleteIfExists(MARKER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
