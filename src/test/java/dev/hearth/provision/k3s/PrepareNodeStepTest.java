// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.RegistriesFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PrepareNodeStepTest {
    private static final String HIGH =
            "os.sysctl=fs.inotify.max_user_instances 1024\nos.sysctl=fs.inotify.max_user_watches 1000000\n";
    private static final String LOW = HIGH.replace("1024", "128");
    private static final String FILE =
            "# Written by Hearth: limits for many pods\nfs.inotify.max_user_instances = 512\n";
    private final FakeControlPlane fake = new FakeControlPlane();
    private final NodeSpec node1 = FakeControlPlane.spec().nodes().getFirst();

    @BeforeEach
    void setUpSufficientLimits() throws Exception {
        fake.withFacts(1, HIGH);
    }

    private PrepareNodeStep step(boolean hasMirrors) {
        return new PrepareNodeStep(node1, hasMirrors, fake.ports());
    }

    private List<String> changes(boolean hasMirrors) throws Exception {
        return assertInstanceOf(ProbeResult.Needed.class, step(hasMirrors).probe(fake)).changes().stream()
                .map(PlannedChange::subject)
                .toList();
    }

    @Test
    void loadsLimitsThatWereOnlyWritten() throws Exception {
        fake.withFacts(1, LOW);
        fake.responses.put("read-file " + K3sPaths.SYSCTL, FILE);
        assertEquals(List.of(K3sPaths.SYSCTL), changes(false));
        fake.applyCalled = true;
        step(false).apply(fake);
        assertEquals(
                List.of("node1 write-file " + K3sPaths.SYSCTL, "node1 load-sysctl " + K3sPaths.SYSCTL),
                modifyingCommands());
        assertInstanceOf(ProbeResult.Satisfied.class, step(false).probe(fake));
    }

    @Test
    void keepsLimitAlreadyInFile() throws Exception {
        fake.withFacts(1, HIGH.replace("1000000", "8192"));
        fake.responses.put("read-file " + K3sPaths.SYSCTL, FILE);
        step(false).apply(fake);
        assertEquals(FILE + "fs.inotify.max_user_watches = 524288\n", fake.written.get(K3sPaths.SYSCTL));
    }

    @Test
    void removesStaleMirrorsButKeepsForeignFile() throws Exception {
        assertInstanceOf(ProbeResult.Satisfied.class, step(false).probe(fake));
        fake.responses.put(
                "read-file " + K3sPaths.REGISTRIES,
                RegistriesFile.render(new TreeMap<>(Map.of("ghcr.io", List.of("http://192.168.5.1:5000"))))
                        .revealText());
        assertInstanceOf(ProbeResult.Satisfied.class, step(true).probe(fake), "they are another step's");
        assertEquals(List.of(K3sPaths.REGISTRIES), changes(false));
        step(false).apply(fake);
        assertEquals(List.of("node1 write-file " + K3sPaths.REGISTRIES), modifyingCommands());
        fake.responses.put("read-file " + K3sPaths.REGISTRIES, fake.written.get(K3sPaths.REGISTRIES));
        assertInstanceOf(ProbeResult.Satisfied.class, step(false).probe(fake));
        fake.responses.put("read-file " + K3sPaths.REGISTRIES, "mirrors:\n  docker.io:\n");
        assertInstanceOf(ProbeResult.Satisfied.class, step(false).probe(fake));
    }

    private List<String> modifyingCommands() {
        return fake.commands.stream()
                .filter(command -> !command.contains("read-file"))
                .toList();
    }
}
