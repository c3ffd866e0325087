// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The folders where Hearth stores files, following the XDG Base Directory Specification 0.8, Apple's File System
 * Programming Guide, or Windows Known Folders.
 *
 * @param config the user's preferences
 * @param data clusters and drafts, which must not be lost
 * @param cache downloads, which can be fetched again
 * @param state logs and similar files, which may be lost
 */
public record AppFolders(Path config, Path data, Path cache, Path state) {

    /**
     * Returns the folders for an operating system.
     *
     * @param os the value of the os.name property
     * @param env the environment
     * @param home the user's home folder
     */
    public static AppFolders of(String os, Map<String, String> env, Path home) {
        String osName = os.toLowerCase(Locale.ROOT);
        if (osName.startsWith("windows")) {
            Path roaming = pathFromEnv(env, "APPDATA")
                    .orElse(home.resolve("AppData").resolve("Roaming"))
                    .resolve("Hearth");
            Path local = pathFromEnv(env, "LOCALAPPDATA")
                    .orElse(home.resolve("AppData").resolve("Local"))
                    .resolve("Hearth");
            return new AppFolders(
                    roaming.resolve("Config"), roaming.resolve("Data"), local.resolve("Cache"), local.resolve("State"));
        }
        if (osName.startsWith("mac")) {
            Path library = home.resolve("Library");
            Path support = library.resolve("Application Support").resolve("Hearth");
            return new AppFolders(
                    support.resolve("Config"),
                    support.resolve("Data"),
                    library.resolve("Caches").resolve("Hearth"),
                    library.resolve("Logs").resolve("Hearth"));
        }
        return new AppFolders(
                xdg(env, "XDG_CONFIG_HOME", home.resolve(".config")),
                xdg(env, "XDG_DATA_HOME", home.resolve(".local").resolve("share")),
                xdg(env, "XDG_CACHE_HOME", home.resolve(".cache")),
                xdg(env, "XDG_STATE_HOME", home.resolve(".local").resolve("state")));
    }

    public static AppFolders forCurrentUser() {
        return of(System.getProperty("os.name"), System.getenv(), Path.of(System.getProperty("user.home")));
    }

    /** Returns a copy with a different data folder. */
    public AppFolders withData(Path dataFolder) {
        return new AppFolders(config, dataFolder, cache, state);
    }

    /** Returns the folder that has one subfolder per cluster. */
    public Path clusters() {
        return data.resolve("clusters");
    }

    /**
     * Follows the specification: "All paths set in these environment variables must be absolute. [...] relative paths
     * should be ignored".
     */
    private static Path xdg(Map<String, String> env, String name, Path defaultFolder) {
        return pathFromEnv(env, name)
                .filter(Path::isAbsolute)
                .orElse(defaultFolder)
                .resolve("hearth");
    }

    private static Optional<Path> pathFromEnv(Map<String, String> env, String name) {
        return Optional.ofNullable(env.get(name))
                .filter(text -> !text.isBlank())
                .map(Path::of);
    }
}
