// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/** Builds Hearth.app and the .dmg for the architecture of the current JDK. */
final class MacPackages {
    private static final Path ICON = Path.of("installers", "icon", "hearth.icns");

    /** The macOS libraries in the jars of JNA and jkeychain. */
    private static final String NATIVE_LIBRARY = ".*(\\.dylib|\\.jnilib|/osxkeychain\\.so)";

    private MacPackages() {}

    static void build(boolean includePackages) throws IOException, InterruptedException {
        System.out.println("== application image");
        Optional<String> identity = Tools.environment("HEARTH_MAC_SIGNING_IDENTITY");
        if (identity.isPresent()) {
            signLibrariesInJars(identity.get());
        }
        Path resources = BuildPackages.WORK.resolve("resources");
        Tools.extendTemplate(
                "Info-lite.plist.template",
                "</dict>",
                Path.of("installers", "macos", "Info.plist"),
                resources.resolve("Info.plist"));
        List<String> signing = identity.map(name -> List.of("--mac-sign", "--mac-signing-key-user-name", name))
                .orElse(List.of());
        Tools.run(
                "jpackage",
                BuildPackages.imageOptions(),
                "@installers/macos/app.options",
                signing,
                "--icon",
                ICON,
                "--resource-dir",
                resources);
        if (includePackages) {
            System.out.println("== .dmg");
            Tools.run(
                    "jpackage",
                    "--type",
                    "dmg",
                    BuildPackages.metadataOptions(),
                    "--app-image",
                    BuildPackages.IMAGE.resolve("Hearth.app"),
                    "--icon",
                    ICON,
                    "--dest",
                    BuildPackages.WORK);
            Path dmg = Files.move(
                    BuildPackages.WORK.resolve("Hearth-" + BuildPackages.VERSION + ".dmg"),
                    BuildPackages.packageFile("macos", "dmg"));
            if (identity.isPresent()) {
                Tools.exec("codesign", "--timestamp", "--sign", identity.get(), dmg);
            }
        }
    }

    /** Notarization rejects unsigned libraries inside jars, where jpackage does not sign them. */
    private static void signLibrariesInJars(String identity) throws IOException, InterruptedException {
        for (Path jar : Tools.listFiles(BuildPackages.APP)) {
            if (jar.toString().endsWith(".jar")) {
                try (FileSystem zip = FileSystems.newFileSystem(jar)) {
                    for (Path entry : Tools.listFiles(zip.getPath("/"))) {
                        if (entry.toString().matches(NATIVE_LIBRARY)) {
                            Path library = Tools.extract(
                                    entry, BuildPackages.WORK.resolve("signing").resolve(jar.getFileName()));
                            Tools.exec(
                                    "codesign",
                                    "--force",
                                    "--timestamp",
                                    "--options",
                                    "runtime",
                                    "--sign",
                                    identity,
                                    library);
                            Files.copy(library, entry, StandardCopyOption.REPLACE_EXISTING);
                        }
                    }
                }
            }
        }
    }
}
