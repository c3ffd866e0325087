// SPDX-License-Identifier: Apache-2.0
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * Copies jars in a form that the AOT cache accepts. The cache skips signed jars, so signature files and manifest
 * digests are removed. It also skips classes older than Java 6, which have no stack maps (JVMS 4.10), so those classes
 * are rewritten with stack maps.
 */
final class PrepareJarsForAot {
    private static final int FIRST_WITH_MAPS = ClassFile.JAVA_6_VERSION;

    private PrepareJarsForAot() {}

    static void prepare(Path source, Path target) throws IOException {
        try (JarFile jar = new JarFile(source.toFile(), false)) {
            if (jar.stream().anyMatch(entry -> ofSignature(entry) || old(jar, entry))) {
                copy(jar, target);
            } else {
                Files.copy(source, target);
            }
        }
    }

    private static void copy(JarFile from, Path target) throws IOException {
        ClassFile files = ClassFile.of(
                StackMapsOption.GENERATE_STACK_MAPS,
                ClassHierarchyResolverOption.of(
                        ClassHierarchyResolver.ofResourceParsing((ClassDesc type) -> resource(from, type))
                                .orElse(ClassHierarchyResolver.defaultResolver())));
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(target))) {
            Manifest manifest = from.getManifest();
            manifest.getEntries().clear();
            try (JarOutputStream jar = new JarOutputStream(out)) {
                put(jar, from.getJarEntry(JarFile.MANIFEST_NAME));
                manifest.write(jar);
                for (JarEntry entry : from.stream()
                        .filter(some -> !ofSignature(some) && !some.getName().equals(JarFile.MANIFEST_NAME))
                        .toList()) {
                    put(jar, entry);
                    jar.write(old(from, entry) ? renewed(files, read(from, entry)) : read(from, entry));
                }
            }
        }
    }

    private static void put(JarOutputStream jar, JarEntry entry) throws IOException {
        JarEntry copy = new JarEntry(entry.getName());
        copy.setTime(entry.getTime());
        jar.putNextEntry(copy);
    }

    private static byte[] renewed(ClassFile files, byte[] old) {
        ClassTransform version = (builder, element) -> {
            if (element instanceof ClassFileVersion) {
                builder.withVersion(ClassFile.JAVA_8_VERSION, 0);
            } else {
                builder.with(element);
            }
        };
        return files.transformClass(
                files.parse(old), version.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
    }

    private static boolean old(JarFile jar, JarEntry entry) {
        if (!entry.getName().endsWith(".class")) {
            return false;
        }
        try (InputStream in = jar.getInputStream(entry)) {
            byte[] head = in.readNBytes(8);
            return (((head[6] & 0xff) << 8) | (head[7] & 0xff)) < FIRST_WITH_MAPS;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InputStream resource(JarFile jar, ClassDesc type) {
        JarEntry entry = jar.getJarEntry(
                type.descriptorString().substring(1, type.descriptorString().length() - 1) + ".class");
        try {
            return entry == null ? null : new ByteArrayInputStream(read(jar, entry));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] read(JarFile jar, JarEntry entry) throws IOException {
        try (InputStream in = jar.getInputStream(entry)) {
            return in.readAllBytes();
        }
    }

    private static boolean ofSignature(JarEntry entry) {
        return entry.getName().matches("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");
    }
}
