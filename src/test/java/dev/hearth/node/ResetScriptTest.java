// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a reset leaves on a server's disk, in this machine's own shell; systemd and k3s are played. */
@EnabledOnOs(OS.LINUX)
class ResetScriptTest {
    private static final String DONE =
            "echo 'Managed etcd cluster membership has been reset, restart without --cluster-reset flag now'";
    /** As k3s does before it reads the snapshot. */
    private static final String ASIDE =
            "mv \"$DB/etcd\" \"$DB/etcd-old-1\"; mkdir \"$DB/etcd\"; echo half > \"$DB/etcd/half\"; cp \"$DB/../hearth-restore\" \"$DB/../meanwhile\"\n";

    @TempDir
    Path folder;

    @BeforeEach
    void server() throws Exception {
        Files.createDirectories(folder.resolve("bin"));
        Files.writeString(
                Files.createDirectories(folder.resolve("server/db/etcd")).resolve("data"), "old");
        program("systemctl", "exit 3");
        program(
                "systemd-run",
                "while [ \"$1\" != sh ]; do shift; done\ncase $3 in *'${'*|*'$$'*) echo 'systemd would fill it' >&2; exit 1;; esac\n\"$@\"");
    }

    @Test
    void theMarkIsThereBeforeAnyDataGoes() throws Exception {
        program("k3s", ASIDE + DONE);
        assertEquals(0, reset());
        assertEquals("snap resetting\n", Files.readString(folder.resolve("server/meanwhile")));
        assertEquals("snap restored\n", mark());
        assertEquals("half\n", Files.readString(folder.resolve("server/db/etcd/half")));
    }

    @Test
    void afterASnapshotThatCannotBeReadTheOldDataIsBackAndTheMarkGone() throws Exception {
        program("k3s", ASIDE + "echo 'snapshot missing hash'; exit 1");
        assertNotEquals(0, reset());
        assertEquals("old", Files.readString(folder.resolve("server/db/etcd/data")));
        assertFalse(Files.exists(folder.resolve("server/hearth-restore")));
        assertFalse(Files.exists(folder.resolve("server/db/etcd-old-1")));
    }

    @Test
    void whenK3sTouchedNothingNothingIsChanged() throws Exception {
        program("k3s", "exit 1");
        assertNotEquals(0, reset());
        assertEquals("old", Files.readString(folder.resolve("server/db/etcd/data")));
        assertFalse(Files.exists(folder.resolve("server/hearth-restore")));
    }

    @Test
    void whereAnEarlierRestoreHasBegunTheMarkStays() throws Exception {
        Files.writeString(folder.resolve("server/hearth-restore"), "other resetting\n");
        program("k3s", ASIDE + "exit 1");
        assertNotEquals(0, reset());
        assertEquals("snap resetting\n", mark());
        assertTrue(Files.exists(folder.resolve("server/db/etcd-old-1")), "nobody knows whose data it is");
    }

    /** Its unit goes on when its run is stopped. */
    @Test
    void oneThatIsStillAtWorkForAnotherSnapshotEndsFirst() throws Exception {
        program(
                "systemctl",
                "[ -e \"$DB/busy\" ] || exit 3\nrm \"$DB/busy\"\necho 'other restored' > \"$DB/../hearth-restore\"");
        Files.createFile(folder.resolve("server/db/busy"));
        program("k3s", ASIDE + DONE);
        assertEquals(0, reset());
        assertEquals("snap restored\n", mark());
    }

    /** k3s changes it in place then. */
    @Test
    void withoutASnapshotTheServersOwnDataIsCopiedFirstAndIsBackWhenK3sFails() throws Exception {
        program("k3s", "case \"$*\" in *restore-path*) exit 1;; esac; echo new > \"$DB/etcd/data\"; exit 1");
        assertNotEquals(0, reset(""));
        assertEquals("old", Files.readString(folder.resolve("server/db/etcd/data")));
        assertFalse(Files.exists(folder.resolve("server/hearth-restore")));
        program("k3s", "case \"$*\" in *restore-path*) exit 1;; esac; echo new > \"$DB/etcd/data\"; " + DONE);
        assertEquals(0, reset(""));
        assertEquals("new\n", Files.readString(folder.resolve("server/db/etcd/data")));
        assertEquals("snap restored\n", mark());
    }

    private String mark() throws IOException {
        return Files.readString(folder.resolve("server/hearth-restore"));
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.writeString(folder.resolve("bin").resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private int reset() throws Exception {
        return reset("snap");
    }

    private int reset(String snapshot) throws Exception {
        List<String> words = new ArrayList<>(SnapshotCommands.reset(
                        folder.resolve("run/reset.yaml").toString(), snapshot, "snap restored", "snap resetting")
                .words());
        words.replaceAll(word -> word.equals(K3sPaths.RESTORE)
                ? folder.resolve("server/hearth-restore").toString()
                : word);
        ProcessBuilder shell = new ProcessBuilder(words).inheritIO();
        shell.environment().merge("PATH", folder.resolve("bin").toString(), (path, own) -> own + ":" + path);
        shell.environment().put("DB", folder.resolve("server/db").toString());
        return shell.start().waitFor();
    }
}
