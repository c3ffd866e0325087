// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.manifest.YamlDocuments;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Runs a script with the real bash, where ssh leads to local folders that stand in for nodes and contain fake programs.
 */
final class FakeScriptNodes {
    private static final List<String> PROGRAMS =
            List.of("id", "uname", "sleep", "curl", "sudo", "ip", "ping", "sysctl", "systemctl", "k3s");

    private final Path homelab;

    record ScriptResult(int exitCode, String out) {}

    FakeScriptNodes(Path homelab, ClusterSpec spec) throws IOException {
        this.homelab = homelab;
        Path bin = Files.createDirectories(homelab.resolve("bin"));
        installProgram("ssh", bin.resolve("ssh"));
        for (String name : PROGRAMS) {
            installProgram("machine", bin.resolve(name));
        }
        for (NodeSpec node : spec.nodes()) {
            Path root = Files.createDirectories(homelab.resolve(node.name()));
            Files.createDirectories(root.resolve("usr/local/bin"));
            Files.writeString(
                    root.resolve("password"), "practice of " + node.name().substring(0, 4));
            Files.writeString(root.resolve("address"), node.address().toString());
            Files.writeString(root.resolve("interface"), "eth0");
        }
    }

    Path file(String node, String path) {
        return homelab.resolve(node).resolve(path.substring(1));
    }

    String log() throws IOException {
        return Files.readString(homelab.resolve("log"));
    }

    String actions(String node) throws IOException {
        return Files.readString(homelab.resolve(node).resolve("did"));
    }

    /** Makes another device respond at the VIP. */
    void occupyVip() throws IOException {
        Files.createFile(homelab.resolve("taken"));
    }

    List<KubernetesManifest> appliedManifests() throws IOException {
        return YamlDocuments.parse(Files.readString(homelab.resolve("applied-by-hearth"))).stream()
                .map(YamlDocuments::toManifest)
                .toList();
    }

    /**
     * Runs a script.
     *
     * @param stdin the lines that answer its prompts
     */
    ScriptResult run(Path script, String stdin) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", script.toString()).redirectErrorStream(true);
        builder.environment().put("HOMELAB", homelab.toString());
        builder.environment().merge("PATH", homelab.resolve("bin").toString(), (path, bin) -> bin + ":" + path);
        Path input = Files.writeString(homelab.resolve("typed"), stdin);
        Path output = homelab.resolve("output");
        Process bash = builder.redirectInput(input.toFile())
                .redirectOutput(output.toFile())
                .start();
        if (!bash.waitFor(300, TimeUnit.SECONDS)) {
            bash.destroyForcibly();
        }
        return new ScriptResult(bash.waitFor(), Files.readString(output));
    }

    private static void installProgram(String resource, Path file) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(FakeScriptNodes.class.getResourceAsStream("/script/" + resource))) {
            Files.writeString(file, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
        if (!file.toFile().setExecutable(true)) {
            throw new IOException(file.toString());
        }
    }
}
