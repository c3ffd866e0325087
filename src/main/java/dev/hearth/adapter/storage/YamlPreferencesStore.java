// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.adapter.YamlReadException;
import dev.hearth.adapter.YamlTextRepair;
import dev.hearth.adapter.YamlTree;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.PreferencesStore;
import dev.hearth.port.ProxySetting;
import dev.hearth.port.UserPreferences;
import dev.hearth.support.AtomicFile;
import dev.hearth.support.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Stores preferences in a YAML file that users may edit. Unknown keys and comments are preserved. A file that is
 * malformed or from a newer Hearth is reported and never overwritten.
 */
public final class YamlPreferencesStore implements PreferencesStore {
    private static final int SCHEMA = 1;
    private final Path file;
    private final Path defaultDataFolder;

    public YamlPreferencesStore(AppFolders folders) {
        this.file = folders.config().resolve("preferences.yaml");
        this.defaultDataFolder = folders.data();
    }

    @Override
    public Path defaultDataDirectory() {
        return defaultDataFolder;
    }

    @Override
    public ReadResult read() {
        // Usually there is no preferences file. Returning early avoids loading SnakeYAML before the window opens.
        if (Files.notExists(file)) {
            return new ReadResult(UserPreferences.DEFAULTS, Optional.empty());
        }
        try {
            return new ReadResult(parse(loadDocument()), Optional.empty());
        } catch (ProblemException e) {
            return new ReadResult(UserPreferences.DEFAULTS, Optional.of(e.problem()));
        }
    }

    @Override
    public void save(UserPreferences newPreferences) throws ProblemException {
        YamlSettingsDocument document = loadDocument();
        parse(document);
        document.put("schema", String.valueOf(SCHEMA));
        document.put("theme", EnumIds.of(newPreferences.theme()));
        document.put("language", EnumIds.of(newPreferences.language()));
        document.put("motion", EnumIds.of(newPreferences.animations()));
        document.put(
                "data-folder",
                newPreferences.dataDirectory().map(Path::toString).orElse(""));
        document.put("proxy", newPreferences.proxy().text());
        try {
            AtomicFile.replace(file, document.toYaml().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw FileErrors.unwritable(file, e);
        }
    }

    private YamlSettingsDocument loadDocument() throws ProblemException {
        try {
            return Files.exists(file)
                    ? YamlSettingsDocument.of(YamlTree.parseForEditing(YamlTextRepair.repair(YamlTree.readText(file))))
                    : YamlSettingsDocument.empty();
        } catch (IOException e) {
            throw unreadable(e.toString());
        } catch (YamlReadException e) {
            throw unreadable(e.line().map(line -> line + ": ").orElse("") + e.reason());
        }
    }

    private UserPreferences parse(YamlSettingsDocument document) throws ProblemException {
        String schema = document.get("schema").orElse(String.valueOf(SCHEMA));
        if (!schema.matches("\\d{1,6}")) {
            throw unreadable("schema: " + schema);
        } else if (Integer.parseInt(schema) > SCHEMA) {
            throw Problem.blocking(
                            ProblemCode.STORE_NEWER,
                            Map.of("path", file.toString(), "found", schema, "required", String.valueOf(SCHEMA)))
                    .asException();
        }
        String proxy = document.get("proxy").orElse(ProxySetting.SYSTEM.text());
        return new UserPreferences(
                readEnum(UserPreferences.ThemeChoice.class, document, "theme"),
                readEnum(UserPreferences.Language.class, document, "language"),
                readEnum(UserPreferences.Animations.class, document, "motion"),
                readDataFolder(document),
                ProxySetting.parse(proxy).orElseThrow(() -> unreadable("proxy: " + proxy)));
    }

    private Optional<Path> readDataFolder(YamlSettingsDocument document) throws ProblemException {
        Optional<String> text = document.get("data-folder").filter(path -> !path.isBlank());
        try {
            Optional<Path> folder = text.map(Path::of);
            if (folder.isPresent() && !folder.get().isAbsolute()) {
                throw unreadable("data-folder: " + folder.get());
            }
            return folder;
        } catch (InvalidPathException e) {
            throw unreadable("data-folder: " + text.orElse(""));
        }
    }

    /** Reads an enum value, which defaults to {@code system}. */
    private <E extends Enum<E>> E readEnum(Class<E> type, YamlSettingsDocument document, String key)
            throws ProblemException {
        String value = document.get(key).orElse("system");
        try {
            return Enum.valueOf(type, value.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw unreadable(key + ": " + value);
        }
    }

    private ProblemException unreadable(String detail) {
        return Problem.blocking(ProblemCode.PREFERENCES_UNREADABLE)
                .withArg("path", file)
                .withDetail(detail)
                .asException();
    }
}
