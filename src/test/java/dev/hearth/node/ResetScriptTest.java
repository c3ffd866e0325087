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
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks what the etcd cluster reset script leaves on a server's disk. The script runs in the local shell with fake
 * systemd and k3s programs.
 */
@EnabledOnOs(OS.LINUX)
class ResetScriptTest {
    private static final String PRINT_SUCCESS =
            "echo 'Managed etcd cluster membership has been reset, restart without --cluster-reset flag now'";
    /** Renames the etcd directory, as k3s does before it reads the snapshot. */
    private static final String MOVE_DATA_ASIDE =
            "mv \"$DB/etcd\" \"$DB/etcd-old-1\"; mkdir \"$DB/etcd\"; echo half > \"$DB/etcd/half\"; cp \"$DB/../hearth-restore\" \"$DB/../meanwhile\"\n";

    @TempDir
    Path folder;

    @BeforeEach
    void setUp() throws Exception {
        Files.createDirectories(folder.resolve("bin"));
        Files.writeString(
                Files.createDirectories(folder.resolve("server/db/etcd")).resolve("data"), "old");
        fakeProgram("systemctl", "exit 3");
        fakeProgram(
                "systemd-run",
                "while [ \"$1\" != sh ]; do shift; done\ncase $3 in *'${'*|*'$$'*) echo 'systemd would fill it' >&2; exit 1;; esac\n\"$@\"");
    }

    @Test
    void writesRestoreMarkerBeforeMovingEtcdData() throws Exception {
        fakeProgram("k3s", MOVE_DATA_ASIDE + PRINT_SUCCESS);
        assertEquals(0, reset());
        assertEquals("snap resetting\n", Files.readString(folder.resolve("server/meanwhile")));
        assertEquals("snap restored\n", readMarker());
        assertEquals("half\n", Files.readString(folder.resolve("server/db/etcd/half")));
    }

    @Test
    void rollsBackWhenSnapshotIsUnreadable() throws Exception {
        fakeProgram("k3s", MOVE_DATA_ASIDE + "echo 'snapshot missing hash'; exit 1");
        assertNotEquals(0, reset());
        assertEquals("old", Files.readString(folder.resolve("server/db/etcd/data")));
        assertFalse(Files.exists(folder.resolve("server/hearth-restore")));
        assertFalse(Files.exists(folder.resolve("server/db/etcd-old-1")));
    }

    @Test
    void changesNothingWhenK3sFailsEarly() throws Exception {
        fakeProgram("k3s", "exit 1");
        assertNotEquals(0, reset());
        assertEquals("old", Files.readString(folder.resolve("server/db/etcd/data")));
        assertFalse(Files.exists(folder.resolve("server/hearth-restore")));
    }

    @Test
    void failedResetKeepsRestoreMarkerWhenEarlierRestoreIsUnfinished() throws Exception {
        Files.writeString(folder.resolve("server/hearth-restore"), "other resetting\n");
        fakeProgram("k3s", MOVE_DATA_ASIDE + "exit 1");
        assertNotEquals(0, reset());
        assertEquals("snap resetting\n", readMarker());
        assertTrue(Files.exists(folder.resolve("server/db/etcd-old-1")), "data of unknown origin is not moved back");
    }

    /** The systemd unit that performs a reset keeps running when the Hearth run that started it is cancelled. */
    @Test
    void waitsForRunningResetOfAnotherSnapshot() throws Exception {
        fakeProgram(
                "systemctl",
                "[ -e \"$DB/busy\" ] || exit 3\nrm \"$DB/busy\"\necho 'other restored' > \"$DB/../hearth-restore\"");
        Files.createFile(folder.resolve("server/db/busy"));
        fakeProgram("k3s", MOVE_DATA_ASIDE + PRINT_SUCCESS);
        assertEquals(0, reset());
        assertEquals("snap restored\n", readMarker());
    }

    /** Without a snapshot, k3s modifies the data in place. */
    @Test
    void backsUpDataForInPlaceResetAndRestoresItOnFailure() throws Exception {
        fakeProgram("k3s", "case \"$*\" in *restore-path*) exit 1;; esac; echo new > \"$DB/etcd/data\"; exit 1");
        assertNotEquals(0, reset(""));
        assertEquals("old", Files.readString(folder.resolve("server/db/etcd/data")));
        assertFalse(Files.exists(folder.resolve("server/hearth-restore")));
        fakeProgram(
                "k3s", "case \"$*\" in *restore-path*) exit 1;; esac; echo new > \"$DB/etcd/data\"; " + PRINT_SUCCESS);
        assertEquals(0, reset(""));
        assertEquals("new\n", Files.readString(folder.resolve("server/db/etcd/data")));
        assertEquals("snap restored\n", readMarker());
    }

    /** k3s reads the directory that is named after its configuration file, and the last value of a flag wins. */
    @ParameterizedTest
    @ValueSource(strings = {"snap", ""})
    void passesUserSettingsExceptServerUrlAndS3(String snapshot) throws Exception {
        Path dropIn = Files.createDirectory(folder.resolve("config.yaml.d")).resolve("90-own.yaml");
        Files.writeString(dropIn, "secrets-encryption: true\n");
        fakeProgram("k3s", "cat \"$3\".d/*.yaml > \"$DB/../read\"; echo \"$*\" > \"$DB/../flags\"; " + PRINT_SUCCESS);
        assertEquals(0, reset(snapshot));
        assertEquals("secrets-encryption: true\n", Files.readString(folder.resolve("server/read")));
        assertTrue(Files.readString(folder.resolve("server/flags")).contains(" --server= --etcd-s3=false "));
        assertTrue(Files.exists(dropIn), "the cleanup removes only the link");
    }

    private String readMarker() throws IOException {
        return Files.readString(folder.resolve("server/hearth-restore"));
    }

    private void fakeProgram(String name, String script) throws IOException {
        Path file = Files.writeString(folder.resolve("bin").resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private int reset() throws Exception {
        return reset("snap");
    }

    private int reset(String snapshot) throws Exception {
        List<String> argv = new ArrayList<>(EtcdSnapshotCommands.resetCluster(
                        folder.resolve("run/reset.yaml").toString(), snapshot, "snap restored", "snap resetting")
                .argv());
        argv.replaceAll(argument -> argument.equals(K3sPaths.RESTORE_MARKER)
                ? folder.resolve("server/hearth-restore").toString()
                : argument);
        Collections.replaceAll(
                argv,
                K3sPaths.CONFIG_DROP_IN_DIR,
                folder.resolve("config.yaml.d").toString());
        ProcessBuilder shell = new ProcessBuilder(argv).inheritIO();
        shell.environment().merge("PATH", folder.resolve("bin").toString(), (path, fakeBin) -> fakeBin + ":" + path);
        shell.environment().put("DB", folder.resolve("server/db").toString());
        return shell.start().waitFor();
    }
}
