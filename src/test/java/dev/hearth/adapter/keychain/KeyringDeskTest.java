// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.keychain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.adapter.store.FolderClusterStore;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.AtomicFile;
import dev.hearth.port.Keychain;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * GNOME's keyring, which a desktop session starts, under a D-Bus session and in a home of its own. Debian:
 * gnome-keyring, dbus-daemon.
 */
@Tag("desk")
class KeyringDeskTest {
    private static final Map<SecretRef, Secret> PASSWORDS =
            Map.of(new SecretRef("sudo-password"), Secret.of("correct-hörse"));

    /** The daemon takes the password from standard input, and is ready when it says where it listens. */
    private static final String SESSION = """
            coproc KEYRING { exec gnome-keyring-daemon --foreground --components=secrets "$1"; }
            printf secret >&"${KEYRING[1]}"
            eval "exec ${KEYRING[1]}>&-"
            # The bus itself is asked: a network namespace hides whose process it is
            for i in {1..200}; do busctl --user call org.freedesktop.DBus /org/freedesktop/DBus org.freedesktop.DBus NameHasOwner s org.freedesktop.secrets | grep -q true && break; sleep 0.1; done
            shift
            "$@"
            code=$?
            kill "$KEYRING_PID"
            exit "$code"
            """;

    @TempDir
    Path home;

    @Test
    void theRealKeychainKeepsThemAndSaysSoWhenItIsLocked() throws Exception {
        assertEquals(List.of("kept", "read correct-hörse"), session("--unlock", "keep"));
        assertEquals(List.of("read KEYCHAIN_SILENT", "kept KEYCHAIN_SILENT"), session("--start", "locked"));
        assertEquals(List.of("read correct-hörse", "removed", "read nothing"), session("--unlock", "remove"));
    }

    private List<String> session(String how, String what) throws IOException, InterruptedException {
        Path run = home.resolve("run");
        AtomicFile.folders(run);
        ProcessBuilder process = new ProcessBuilder(
                        "dbus-run-session",
                        "--",
                        "bash",
                        "-c",
                        SESSION,
                        "session",
                        how,
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dfile.encoding=UTF-8",
                        "-Dstdout.encoding=UTF-8",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KeyringDeskTest.class.getName(),
                        home.toString(),
                        what)
                .redirectError(home.resolve("errors").toFile());
        process.environment().putAll(Map.of("HOME", home.toString(), "XDG_RUNTIME_DIR", run.toString()));
        process.environment().keySet().removeAll(List.of("DISPLAY", "WAYLAND_DISPLAY", "JAVA_TOOL_OPTIONS"));
        Process session = process.start();
        List<String> said = new String(session.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("- "))
                .map(line -> line.substring(2))
                .toList();
        assertTrue(session.waitFor(20, TimeUnit.SECONDS));
        return said;
    }

    /** What is done in the session. */
    public static void main(String[] arguments) throws InterruptedException {
        Keychain keychain = new SystemKeychain(new FolderClusterStore(Path.of(arguments[0], "clusters")));
        switch (arguments[1]) {
            case "keep" -> {
                say("kept", () -> keep(keychain));
                say("read", () -> read(keychain));
            }
            case "locked" -> {
                say("read", () -> read(keychain));
                say("kept", () -> keep(keychain));
            }
            default -> {
                say("read", () -> read(keychain));
                say("removed", () -> {
                    keychain.remove("home");
                    return "";
                });
                say("read", () -> read(keychain));
            }
        }
    }

    private static String keep(Keychain keychain) throws ProblemException, InterruptedException {
        keychain.keep("home", PASSWORDS);
        return "";
    }

    private static String read(Keychain keychain) throws ProblemException, InterruptedException {
        Optional<Map<SecretRef, Secret>> kept = keychain.read("home");
        return kept.map(all -> String.join(
                        " ", all.values().stream().map(Secret::revealText).toList()))
                .orElse("nothing");
    }

    private interface Doing {
        String done() throws ProblemException, InterruptedException;
    }

    private static void say(String what, Doing doing) throws InterruptedException {
        String came;
        try {
            came = doing.done();
        } catch (ProblemException e) {
            came = e.problem().code().name();
        }
        System.out.println(("- " + what + " " + came).strip());
    }
}
