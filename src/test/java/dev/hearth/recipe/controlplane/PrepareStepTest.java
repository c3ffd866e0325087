// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Probe;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.RegistriesFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PrepareStepTest {
    private static final String HIGH =
            "os.sysctl=fs.inotify.max_user_instances 1024\nos.sysctl=fs.inotify.max_user_watches 1000000\n";
    private static final String LOW = HIGH.replace("1024", "128");
    private static final String FILE =
            "# Written by Hearth: limits for many pods\nfs.inotify.max_user_instances = 512\n";
    private final Played world = new Played();
    private final NodeSpec node1 = Played.spec().nodes().getFirst();

    @BeforeEach
    void enough() throws Exception {
        world.facts(1, HIGH);
    }

    private PrepareStep step(boolean mirrored) {
        return new PrepareStep(node1, mirrored, world.ports());
    }

    private List<String> changes(boolean mirrored) throws Exception {
        return assertInstanceOf(Probe.Needed.class, step(mirrored).probe(world)).changes().stream()
                .map(Change::subject)
                .toList();
    }

    @Test
    void limitsThatWereWrittenAndNotLoadedAreLoaded() throws Exception {
        world.facts(1, LOW);
        world.answers.put("read-file " + K3sPaths.SYSCTL, FILE);
        assertEquals(List.of(K3sPaths.SYSCTL), changes(false));
        world.acted = true;
        step(false).act(world);
        assertEquals(List.of("node1 write-file " + K3sPaths.SYSCTL, "node1 load-sysctl " + K3sPaths.SYSCTL), acts());
        assertInstanceOf(Probe.Satisfied.class, step(false).probe(world));
    }

    @Test
    void aLimitThatTheFileHasAlreadyStaysInIt() throws Exception {
        world.facts(1, HIGH.replace("1000000", "8192"));
        world.answers.put("read-file " + K3sPaths.SYSCTL, FILE);
        step(false).act(world);
        assertEquals(FILE + "fs.inotify.max_user_watches = 524288\n", world.written.get(K3sPaths.SYSCTL));
    }

    @Test
    void mirrorsThatThePlanHasNoMoreAreTakenOutAndThoseOfOthersStay() throws Exception {
        assertInstanceOf(Probe.Satisfied.class, step(false).probe(world));
        world.answers.put(
                "read-file " + K3sPaths.REGISTRIES,
                RegistriesFile.render(new TreeMap<>(Map.of("ghcr.io", List.of("http://192.168.5.1:5000"))))
                        .revealText());
        assertInstanceOf(Probe.Satisfied.class, step(true).probe(world), "they are another step's");
        assertEquals(List.of(K3sPaths.REGISTRIES), changes(false));
        step(false).act(world);
        assertEquals(List.of("node1 write-file " + K3sPaths.REGISTRIES), acts());
        world.answers.put("read-file " + K3sPaths.REGISTRIES, world.written.get(K3sPaths.REGISTRIES));
        assertInstanceOf(Probe.Satisfied.class, step(false).probe(world));
        world.answers.put("read-file " + K3sPaths.REGISTRIES, "mirrors:\n  docker.io:\n");
        assertInstanceOf(Probe.Satisfied.class, step(false).probe(world));
    }

    private List<String> acts() {
        return world.asked.stream()
                .filter(asked -> !asked.contains("read-file"))
                .toList();
    }
}
