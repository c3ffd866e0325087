// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.artifact.ArtifactCache;
import dev.hearth.adapter.artifact.FirstSeen;
import dev.hearth.adapter.dns.ProviderApis;
import dev.hearth.adapter.git.JGitRemotes;
import dev.hearth.adapter.network.Proxies;
import dev.hearth.adapter.store.MemorySecretStore;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.release.Download;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.exec.Clock;
import dev.hearth.port.KnownSums;
import dev.hearth.port.ProxyChoice;
import dev.hearth.port.Transfer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The proxy that the user chose is the one of everything that Hearth asks of the internet, whatever library asks it.
 */
class ProxiedTest {
    private final ProxySelector before = ProxySelector.getDefault();
    private final BlockingQueue<String> asked = new LinkedBlockingQueue<>();
    private ServerSocket proxy;

    @TempDir
    private Path folder;

    /** What the system says is another one, which does not answer. */
    @BeforeEach
    void choose() throws IOException {
        proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::serve);
        Proxies proxies = new Proxies(before, Map.of("https_proxy", "http://127.0.0.1:1"));
        proxies.choose(ProxyChoice.parse("127.0.0.1:" + proxy.getLocalPort()).orElseThrow());
        ProxySelector.setDefault(proxies);
        System.setProperty("https.proxyHost", "127.0.0.1");
        System.setProperty("https.proxyPort", "1");
    }

    @AfterEach
    void forget() throws IOException {
        System.clearProperty("https.proxyHost");
        System.clearProperty("https.proxyPort");
        ProxySelector.setDefault(before);
        proxy.close();
    }

    /** Refuses all, and remembers for whom it was asked. */
    private void serve() {
        while (!proxy.isClosed()) {
            try (Socket socket = proxy.accept()) {
                asked.add(new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                        .readLine());
                socket.getOutputStream()
                        .write("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
                                .getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                // The one who asked is gone, or the test is over.
            }
        }
    }

    /** Who asks goes on trying; the first question is enough. */
    private String first(Callable<?> question) throws InterruptedException {
        Thread asker = Thread.ofVirtual().start(() -> {
            try {
                question.call();
            } catch (Exception e) {
                // It was refused.
            }
        });
        String line = asked.poll(1, TimeUnit.MINUTES);
        asker.interrupt();
        asker.join();
        asked.clear();
        return line;
    }

    @Test
    void downloadsDnsProvidersAndGitGoByIt() throws Exception {
        ArtifactCache artifacts =
                new ArtifactCache(folder, FirstSeen.forgetful(), KnownSums.inMemory(), Clock.system());
        Download file = new Download("a file", "https://files.example/a", "a".repeat(64), null);
        assertEquals("CONNECT files.example:443 HTTP/1.1", first(() -> artifacts.fetch(file, Transfer.ignored())));

        ProviderApis providers = new ProviderApis();
        assertEquals(
                "CONNECT api.cloudflare.com:443 HTTP/1.1",
                first(() -> providers
                        .open(new DnsProvider.Cloudflare(), Secret.of("a".repeat(40)))
                        .zoneOf("home.example")));
        assertEquals(
                "CONNECT api.digitalocean.com:443 HTTP/1.1",
                first(() -> providers
                        .open(new DnsProvider.DigitalOcean(), Secret.of("dop_v1_0123"))
                        .zoneOf("home.example")));
        DnsProvider aws = new DnsProvider.Route53("AKIAIOSFODNN7EXAMPLE", null, "us-east-1");
        assertEquals(
                "CONNECT route53.amazonaws.com:443 HTTP/1.1",
                first(() -> providers.open(aws, Secret.of("a".repeat(40))).zoneOf("home.example")));

        MemorySecretStore secrets = new MemorySecretStore();
        secrets.put(SecretRef.gitToken(), Secret.of("token"));
        GitTarget repository = new GitTarget.Https("https://git.example/ann/home.git", "main", "git");
        assertEquals(
                "CONNECT git.example:443 HTTP/1.1",
                first(() -> new JGitRemotes(
                                secrets, folder.resolve("known_hosts"), (target, cluster) -> Optional.empty())
                        .open(repository, folder)
                        .heads()));
    }
}
