// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.ProxySetting;
import dev.hearth.port.UserPreferences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlPreferencesStoreIT {
    private static final UserPreferences CUSTOM = new UserPreferences(
            UserPreferences.ThemeChoice.DARK,
            UserPreferences.Language.GERMAN,
            UserPreferences.Animations.REDUCED,
            Optional.of(Path.of("/srv/hearth data")),
            ProxySetting.parse("proxy.home:3128").orElseThrow());

    @TempDir
    Path home;

    private YamlPreferencesStore preferences;
    private Path file;

    @BeforeEach
    void setUp() throws IOException {
        preferences =
                new YamlPreferencesStore(new AppFolders(home.resolve("config"), home.resolve("data"), home, home));
        file = Files.createDirectories(home.resolve("config")).resolve("preferences.yaml");
    }

    @Test
    void roundTripsPreferences() throws ProblemException, IOException {
        assertEquals(UserPreferences.DEFAULTS, preferences.read().preferences());
        preferences.save(CUSTOM);
        assertEquals(CUSTOM, preferences.read().preferences());
        assertTrue(Files.readString(file).startsWith("schema: 1\ntheme: dark\n"), Files.readString(file));
        preferences.save(UserPreferences.DEFAULTS);
        assertEquals(UserPreferences.DEFAULTS, preferences.read().preferences());
        assertFalse(Files.readString(file).contains("data-folder"));
    }

    @Test
    void preservesUnknownKeysAndComments() throws ProblemException, IOException {
        Files.writeString(file, "# mine\nschema: 1\ntheme: light\nfuture:\n  - one\nlanguage: german # auf Deutsch\n");
        preferences.save(preferences.read().preferences().withTheme(UserPreferences.ThemeChoice.DARK));
        String text = Files.readString(file);
        assertTrue(
                text.startsWith("# mine\nschema: 1\ntheme: dark\nfuture:\n  - one\nlanguage: german # auf Deutsch\n"),
                text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "theme: [",
                "theme: blue",
                "- a",
                "",
                "proxy: elsewhere",
                "data-folder: not/absolute",
                "schema: one",
                "theme: dark\ntheme: light"
            })
    void reportsMalformedFileWithoutOverwritingIt(String text) throws IOException {
        Files.writeString(file, text);
        Problem problem = preferences.read().problem().orElseThrow();
        assertEquals(ProblemCode.PREFERENCES_UNREADABLE, problem.code());
        assertEquals(UserPreferences.DEFAULTS, preferences.read().preferences());
        assertThrows(ProblemException.class, () -> preferences.save(CUSTOM));
        assertEquals(text, Files.readString(file));
    }

    @Test
    void reportsNewerSchemaWithoutOverwritingFile() throws IOException {
        Files.writeString(file, "schema: 2\ntheme: sepia\n");
        assertEquals(
                ProblemCode.STORE_NEWER,
                preferences.read().problem().orElseThrow().code());
        assertThrows(ProblemException.class, () -> preferences.save(CUSTOM));
        assertEquals("schema: 2\ntheme: sepia\n", Files.readString(file));
    }
}
