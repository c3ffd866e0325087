// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.git;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.adapter.storage.InMemorySecretStore;
import dev.hearth.domain.checksum.Sha256;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.domain.ssh.SshConfig;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.port.GitRemote;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.sshd.common.config.keys.AuthorizedKeyEntry;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyEncryptionContext;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.transport.PacketLineOut;
import org.eclipse.jgit.util.SystemReader;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JGitRemoteFactoryIT {
    private static final Map<String, String> FILES =
            Map.of("README.md", "hello\n", "apps/manifests/root.yaml", "kind: Application\n");

    @TempDir
    Path folder;

    private final InMemorySecretStore secrets = new InMemorySecretStore();
    private KeyPair hostKey;
    private LoopbackGitServer host;
    private Path knownHosts;
    private String sshConfig = "";
    private JGitRemoteFactory remotes;
    /** A deploy key generated on another workstation. */
    private @Nullable Secret existingDeployKey;

    @BeforeEach
    void start() throws Exception {
        hostKey = KeyUtils.generateKeyPair("ssh-ed25519", 256);
        host = new LoopbackGitServer(Files.createDirectories(folder.resolve("server")), hostKey);
        knownHosts = folder.resolve("known_hosts");
        remotes = new JGitRemoteFactory(
                secrets,
                knownHosts,
                (target, cluster) -> Optional.ofNullable(existingDeployKey),
                new UserGitSettings(folder, () -> SshConfig.parse(sshConfig, pattern -> List.of())));
    }

    @AfterEach
    void stop() throws Exception {
        host.close();
    }

    /**
     * JGit measures the file timestamp resolution unless its configuration has a value. Measuring delays the first use
     * of a repository by three seconds.
     */
    @Test
    void doesNotMeasureTimestampResolution() throws Exception {
        assertEquals(
                2,
                SystemReader.getInstance()
                        .getUserConfig()
                        .getTimeUnit("filesystem", "any disk", "timestampResolution", 0, TimeUnit.SECONDS));
    }

    @Test
    void findsEarlierVersionOfFileByChecksum() throws Exception {
        GitRemote git = openAuthorizedRemote();
        git.commit("main", Map.of("apps/a.yaml", "first"), List.of(), "First");
        git.commit("main", Map.of("apps/a.yaml", "second"), List.of(), "Second");
        git.files("main");

        assertEquals(Optional.of("first"), git.findVersion("main", "apps/a.yaml", Sha256.hexOf("first")));
        assertEquals(Optional.empty(), git.findVersion("main", "apps/a.yaml", Sha256.hexOf("third")));
    }

    @Test
    void enablesFsync() throws Exception {
        openAuthorizedRemote().commit("main", FILES, List.of(), "First");
        try (Repository cache = new FileRepositoryBuilder()
                .setGitDir(cacheFolder().toFile())
                .setBare()
                .build()) {
            assertTrue(cache.getConfig().getBoolean("core", "fsyncObjectFiles", false));
            assertTrue(cache.getConfig().getBoolean("core", "fsyncRefFiles", false));
        }
    }

    /** Simulates a power failure, which leaves unsynced files empty or missing. */
    @ParameterizedTest
    @ValueSource(strings = {"objects/../.*", "config", "HEAD", "objects/../.*|refs/.*"})
    void refetchesCorruptCache(String filePattern) throws Exception {
        GitRemote git = openAuthorizedRemote();
        git.commit("main", FILES, List.of(), "First");
        git.commit("main", Map.of("new", "new"), List.of(), "Second");
        truncateCacheFiles(filePattern);
        assertEquals("new", git.files("main").get("new"));
        git.commit("main", Map.of("new", "newer"), List.of(), "Third");
        truncateCacheFiles(filePattern);
        git.commit("main", Map.of("new", "newest"), List.of(), "Fourth");
        assertEquals("newest", git.files("main").get("new"));
        assertEquals(FILES.get("README.md"), git.files("main").get("README.md"));
    }

    private void truncateCacheFiles(String filePattern) throws Exception {
        try (Stream<Path> files = Files.walk(cacheFolder())) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(file -> cacheFolder().relativize(file).toString().matches(filePattern))
                    .toList()) {
                Files.delete(file);
                if (!filePattern.equals("HEAD")) {
                    Files.createFile(file);
                }
            }
        }
    }

    private Path cacheFolder() {
        return folder.resolve("home/repository.git");
    }

    @Test
    void generatesOwnerOnlyDeployKeyThatGrantsAccess() throws Exception {
        GitRemote git = openOverSsh(null);
        String line = git.publicKey().orElseThrow();
        assertTrue(line.matches("ssh-ed25519 [A-Za-z0-9+/=]+ hearth home"), line);
        assertEquals(
                "rw-------",
                PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("home/deploy-key"))));
        authorize(line);
        pin();
        assertEquals(Map.of(), git.heads());
        String commit = git.commit("main", FILES, List.of(), "First");
        assertEquals(Map.of("main", commit), git.heads());
        assertEquals(FILES, git.files("main"));
        assertEquals(Map.of(), git.files("other"));
        assertEquals(
                Files.readString(folder.resolve("home/deploy-key")),
                git.readCredential().get("sshPrivateKey").revealText());
        assertEquals(
                line,
                openOverSsh(null).publicKey().orElseThrow(),
                "the deploy key must be reused, not generated again");
    }

    @Test
    void reusesDeployKeyFromAnotherWorkstation() throws Exception {
        authorize(openOverSsh(null).publicKey().orElseThrow());
        pin();
        Path keyFile = folder.resolve("home/deploy-key");
        existingDeployKey = Secret.of(Files.readAllBytes(keyFile));
        Files.delete(keyFile);
        assertEquals(Map.of(), openOverSsh(null).heads(), "the Git host must accept the existing deploy key");
        assertEquals(existingDeployKey, Secret.of(Files.readAllBytes(keyFile)));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(keyFile)));
    }

    @Test
    void generatesSeparateReadKeyAndNeverTakesWriteKeyForIt() throws Exception {
        authorize(openOverSsh(null).publicKey().orElseThrow());
        pin();
        existingDeployKey = Secret.of(Files.readAllBytes(folder.resolve("home/deploy-key")));
        GitRemote reader = openOverSsh(GitTarget.Ssh.GENERATE);

        Problem refusal =
                assertThrows(ProblemException.class, reader::checkReadKey).problem();
        assertEquals("read", refusal.args().get("code"));
        authorize(refusal.detail());
        reader.checkReadKey();

        Path keyFile = folder.resolve("home/read-only-deploy-key");
        existingDeployKey = Secret.of(Files.readAllBytes(keyFile));
        Files.delete(keyFile);
        assertEquals(
                refusal.detail(),
                openOverSsh(GitTarget.Ssh.GENERATE).publicKey().orElseThrow());
    }

    @Test
    void skipsEmptyCommitAndRemovesFiles() throws Exception {
        GitRemote git = openAuthorizedRemote();
        String first = git.commit("main", FILES, List.of(), "First");
        assertEquals(first, git.commit("main", FILES, List.of("no/such"), "Again"));
        String second = git.commit("main", Map.of("README.md", "new\n"), List.of("apps/manifests/root.yaml"), "Second");
        assertEquals(Map.of("README.md", "new\n"), git.files("main"));
        assertFalse(first.equals(second));
    }

    /** The repository may also hold large unrelated files, such as a video. */
    @Test
    void skipsContentOfOversizedFiles() throws Exception {
        GitRemote git = openAuthorizedRemote();
        git.commit("main", Map.of("film", "x".repeat(4_000_000), "README.md", "hello\n"), List.of(), "First");
        assertEquals(Map.of("film", "", "README.md", "hello\n"), git.files("main"));
    }

    @Test
    void findsDefaultBranchByHeadOrElseByBeingTheOnlyOne() throws Exception {
        GitRemote git = openAuthorizedRemote();
        assertEquals(Optional.empty(), git.defaultBranch());
        git.commit("develop", FILES, List.of(), "First");
        assertEquals(Optional.of("develop"), git.defaultBranch());
        git.commit("main", FILES, List.of(), "First");
        assertEquals(Optional.of("main"), git.defaultBranch());
    }

    @Test
    void createsNewBranchFromDefaultBranch() throws Exception {
        GitRemote git = openAuthorizedRemote();
        assertEquals(Map.of(), git.initialFiles());
        git.commit("main", Map.of("theirs.txt", "theirs\n"), List.of(), "Theirs");
        assertEquals(Map.of("theirs.txt", "theirs\n"), git.initialFiles());
        git.commit("hearth/home", Map.of("ours.txt", "ours\n"), List.of(), "Ours");
        assertEquals(Map.of("theirs.txt", "theirs\n", "ours.txt", "ours\n"), git.files("hearth/home"));
        assertEquals(Map.of("theirs.txt", "theirs\n"), git.files("main"));
    }

    @Test
    void doesNotOverwriteConcurrentPush() throws Exception {
        GitRemote git = openAuthorizedRemote();
        git.commit("main", FILES, List.of(), "First");
        AtomicReference<String> concurrentCommit = new AtomicReference<>();
        host.beforePush = () -> concurrentCommit.set(commitAsAnotherUser());
        Problem moved = problemOf(() -> git.commit("main", Map.of("README.md", "mine\n"), List.of(), "Mine"));
        assertEquals(ProblemCode.GIT_NON_FAST_FORWARD, moved.code());
        assertEquals(RetryHint.SOON, moved.retry());
        assertEquals(concurrentCommit.get(), git.heads().get("main"));
        git.commit("main", Map.of("README.md", "mine\n"), List.of(), "Mine");
        assertEquals("theirs\n", git.files("main").get("theirs.txt"));
    }

    @Test
    void reportsPushThatLosesRaceOnServerAsTemporary() throws Exception {
        GitRemote git = openAuthorizedRemote();
        git.commit("main", FILES, List.of(), "First");
        AtomicReference<String> concurrentCommit = new AtomicReference<>();
        host.duringPush = () -> concurrentCommit.set(commitAsAnotherUser());

        Problem moved = problemOf(() -> git.commit("main", Map.of("README.md", "mine\n"), List.of(), "Mine"));

        assertEquals(ProblemCode.GIT_NON_FAST_FORWARD, moved.code());
        assertEquals(RetryHint.SOON, moved.retry());
        assertEquals(concurrentCommit.get(), git.heads().get("main"));
    }

    @Test
    void rejectsUnknownAndChangedHostKeys() throws Exception {
        GitRemote git = openOverSsh(null);
        authorize(git.publicKey().orElseThrow());
        Problem unknown = problemOf(git::heads);
        assertEquals(ProblemCode.GIT_HOST_KEY_UNKNOWN, unknown.code());
        assertEquals(
                KeyUtils.getFingerPrint(hostKey.getPublic()), unknown.args().get("fingerprint"));
        assertTrue(git.hostKey().isEmpty());
        pin(KeyUtils.generateKeyPair("ecdsa-sha2-nistp256", 256));
        Problem changed = problemOf(git::heads);
        assertEquals(ProblemCode.GIT_HOST_KEY_CHANGED, changed.code());
        assertEquals(RetryHint.NEVER, changed.retry());
        pin();
        assertEquals(
                "[127.0.0.1]:" + host.ssh.getPort() + " " + PublicKeyEntry.toString(hostKey.getPublic()),
                git.hostKey().orElseThrow());
        assertEquals(Map.of(), git.heads());
    }

    @Test
    void failsWithUnauthorizedKey() throws Exception {
        pin();
        host.authorizedKey = KeyUtils.generateKeyPair("ssh-ed25519", 256).getPublic();
        assertEquals(
                ProblemCode.GIT_REFUSED, problemOf(openOverSsh(null)::heads).code());
    }

    @Test
    void decryptsPassphraseProtectedKeyForArgoCd() throws Exception {
        KeyPair pair = KeyUtils.generateKeyPair("ssh-rsa", 2048);
        Path file = folder.resolve("id_rsa");
        OpenSSHKeyEncryptionContext encryption = new OpenSSHKeyEncryptionContext();
        encryption.setCipherName("AES");
        encryption.setCipherType("256");
        encryption.setCipherMode("CTR");
        encryption.setPassword("canary-passphrase");
        try (OutputStream out = Files.newOutputStream(file)) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(pair, "test", encryption, out);
        }
        host.authorizedKey = pair.getPublic();
        pin();
        GitRemote git = openOverSsh(file.toString());
        assertEquals(ProblemCode.SSH_PASSPHRASE_MISSING, problemOf(git::heads).code());
        secrets.put(SecretRef.gitKeyPassphrase(), Secret.of("wrong"));
        assertEquals(ProblemCode.SSH_PASSPHRASE_WRONG, problemOf(git::heads).code());
        secrets.put(SecretRef.gitKeyPassphrase(), Secret.of("canary-passphrase"));
        git.commit("main", FILES, List.of(), "First");
        Path unencryptedKey = Files.write(
                folder.resolve("open"),
                git.readCredential().get("sshPrivateKey").reveal());
        secrets.remove(SecretRef.gitKeyPassphrase());
        assertEquals(FILES, openOverSsh(unencryptedKey.toString()).files("main"));
        assertEquals(
                AuthorizedKeyEntry.parseAuthorizedKeyEntry(openOverSsh(unencryptedKey.toString())
                                .publicKey()
                                .orElseThrow())
                        .resolvePublicKey(null, null, null),
                pair.getPublic());
    }

    @Test
    void showsMessageOfHookThatDeclinesPush() throws Exception {
        GitRemote git = openAuthorizedRemote();
        host.hookRefusal = "Commits must be signed.";

        assertEquals(
                "pre-receive hook declined\nremote: Commits must be signed.",
                problemOf(() -> git.commit("main", FILES, List.of(), "First")).detail());
    }

    @Test
    void distinguishesMissingFromReadOnlyRepository() throws Exception {
        GitRemote git = openAuthorizedRemote();
        GitTarget.Ssh missingRepository =
                new GitTarget.Ssh(host.sshUrl().replace("home.git", "away.git"), "main", null);
        assertEquals(
                ProblemCode.GIT_MISSING,
                problemOf(remotes.open(missingRepository, folder.resolve("home"))::heads)
                        .code());
        git.checkWriteAccess();
        assertEquals(Map.of(), git.heads());
        host.readOnly = true;
        assertEquals(Map.of(), git.heads());
        assertEquals(ProblemCode.GIT_READ_ONLY, problemOf(git::checkWriteAccess).code());
        assertEquals(
                ProblemCode.GIT_READ_ONLY,
                problemOf(() -> git.commit("main", FILES, List.of(), "First")).code());
    }

    @Test
    void reportsUnreachableHostAsRetryable() throws Exception {
        int closedPort;
        try (ServerSocket socket = new ServerSocket(0)) {
            closedPort = socket.getLocalPort();
        }
        GitRemote bySsh = remotes.open(
                new GitTarget.Ssh("ssh://git@127.0.0.1:" + closedPort + "/home.git", "main", null),
                folder.resolve("home"));
        GitRemote byHttp = remotes.open(
                new GitTarget.Https("http://127.0.0.1:" + closedPort + "/home.git", "main", "hearth"),
                folder.resolve("home"));
        secrets.put(SecretRef.gitToken(), Secret.of(LoopbackGitServer.TOKEN));
        for (GitRemote git : List.of(bySsh, byHttp)) {
            Problem problem = problemOf(git::heads);
            assertEquals(ProblemCode.GIT_UNREACHABLE, problem.code());
            assertEquals(RetryHint.SOON, problem.retry());
        }
    }

    /** A private CA is typical for a self-hosted Gitea. */
    @Test
    void trustsCaFromPlanOverHttps() throws Exception {
        secrets.put(SecretRef.gitToken(), Secret.of(LoopbackGitServer.TOKEN));
        GitRemote withoutCa =
                remotes.open(new GitTarget.Https(host.httpsUrl(), "main", "hearth"), folder.resolve("home"));
        assertEquals(ProblemCode.GIT_CERTIFICATE, problemOf(withoutCa::heads).code());
        String ca = "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder()
                        .encodeToString(host.keyStore
                                .getCertificate(host.keyStore.aliases().nextElement())
                                .getEncoded())
                + "\n-----END CERTIFICATE-----\n";
        assertEquals(
                Map.of(),
                remotes.open(new GitTarget.Https(host.httpsUrl(), "main", "hearth", ca), folder.resolve("home"))
                        .heads());
    }

    @Test
    void authenticatesWithTokenWithoutLeakingIt() throws Exception {
        GitRemote git = remotes.open(new GitTarget.Https(host.httpUrl(), "main", "hearth"), folder.resolve("home"));
        assertEquals(ProblemCode.GIT_TOKEN_MISSING, problemOf(git::heads).code());
        secrets.put(SecretRef.gitToken(), Secret.of("canary-wrong"));
        Problem refused = problemOf(git::heads);
        assertEquals(ProblemCode.GIT_REFUSED, refused.code());
        assertFalse(refused.toString().contains("canary"), refused.toString());
        secrets.put(SecretRef.gitToken(), Secret.of(LoopbackGitServer.TOKEN));
        git.commit("main", FILES, List.of(), "First");
        assertEquals(FILES, git.files("main"));
        assertEquals(Secret.of(LoopbackGitServer.TOKEN), git.readCredential().get("password"));
        git.checkWriteAccess();
        host.readOnly = true;
        assertEquals(ProblemCode.GIT_READ_ONLY, problemOf(git::checkWriteAccess).code());
        assertEquals(
                ProblemCode.GIT_READ_ONLY,
                problemOf(() -> git.commit("main", Map.of("a", "b"), List.of(), "Second"))
                        .code());
        GitTarget.Https missingRepository =
                new GitTarget.Https(host.httpUrl().replace("home.git", "away.git"), "main", "hearth");
        assertEquals(
                ProblemCode.GIT_MISSING,
                problemOf(remotes.open(missingRepository, folder.resolve("home"))::heads)
                        .code());
        try (var files = Files.walk(folder.resolve("home"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertFalse(
                        new String(Files.readAllBytes(file), java.nio.charset.StandardCharsets.ISO_8859_1)
                                .contains(LoopbackGitServer.TOKEN),
                        file.toString());
            }
        }
    }

    @Test
    void reportsPortWithoutTls() throws Exception {
        secrets.put(SecretRef.gitToken(), Secret.of(LoopbackGitServer.TOKEN));
        try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                try (Socket client = plain.accept()) {
                    client.getOutputStream()
                            .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    client.getInputStream().readAllBytes();
                } catch (IOException e) {
                    // The client resets the connection.
                }
            });
            GitTarget target =
                    new GitTarget.Https("https://localhost:" + plain.getLocalPort() + "/a.git", "main", "hearth");

            Problem problem = problemOf(remotes.open(target, folder.resolve("home"))::heads);

            assertEquals(
                    "GIT_UNREACHABLE no-tls",
                    problem.code() + " " + problem.args().get("code"));
        }
    }

    /** The advertisement is that of git 2.39 for a repository created with --object-format=sha256. */
    @Test
    void reportsSha256RepositoryAsPermanentFailure() throws Exception {
        secrets.put(SecretRef.gitToken(), Secret.of(LoopbackGitServer.TOKEN));
        host.http.createContext("/sha256.git", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Content-Type", "application/x-git-upload-pack-advertisement");
                exchange.sendResponseHeaders(200, 0);
                PacketLineOut lines = new PacketLineOut(exchange.getResponseBody());
                lines.writeString("# service=git-upload-pack\n");
                lines.end();
                lines.writeString(
                        exchange.getRequestHeaders().containsKey("Git-Protocol")
                                ? "version 2\n"
                                : "5a".repeat(32)
                                        + " HEAD\0multi_ack thin-pack object-format=sha256 agent=git/2.39.5\n");
                lines.end();
            }
        });
        GitTarget target = new GitTarget.Https(host.httpUrl().replace("home", "sha256"), "main", "hearth");

        Problem problem = problemOf(remotes.open(target, folder.resolve("home"))::heads);

        assertEquals("GIT_MISSING sha256", problem.code() + " " + problem.args().get("code"), problem::toString);
        assertEquals(RetryHint.AFTER_FIX, problem.retry());
    }

    @Test
    void proposesWorkingUrlForPortInSshConfig() throws Exception {
        openAuthorizedRemote().heads();
        sshConfig = "Host localhost\n HostName 127.0.0.1\n Port " + host.ssh.getPort();
        GitTarget target = new GitTarget.Ssh("ssh://git@localhost/home.git", "main", null);

        Problem problem = problemOf(remotes.open(target, folder.resolve("home"))::heads);

        assertEquals(host.sshUrl(), problem.args().get("resolved-url"));
        assertTrue(ProblemText.of(problem, Texts.forLocale(Locale.ENGLISH))
                .fix()
                .matches(".*HostName 127.0.0.1; Port .*" + host.sshUrl() + ".*"));
    }

    /** Argo CD would not follow the redirect. */
    @Test
    void rejectsRedirectingUrl() throws Exception {
        secrets.put(SecretRef.gitToken(), Secret.of(LoopbackGitServer.TOKEN));
        Problem moved =
                problemOf(remotes.open(
                        new GitTarget.Https(host.httpUrl().replace(".git", ""), "main", "hearth"),
                        folder.resolve("home"))::heads);
        assertEquals("GIT_MISSING moved", moved.code() + " " + moved.args().get("code"));
    }

    @Test
    void initializesLocalRepositoryAndKeepsUserChanges() throws Exception {
        Path repositoryFolder = folder.resolve("tree");
        GitRemote git = remotes.open(new GitTarget.Folder(repositoryFolder.toString()), folder.resolve("home"));
        assertEquals(Map.of(), git.heads());
        String commit = git.commit("main", FILES, List.of(), "First");
        assertEquals(commit, git.heads().get("main"));
        assertEquals("kind: Application\n", Files.readString(repositoryFolder.resolve("apps/manifests/root.yaml")));
        Files.writeString(repositoryFolder.resolve("notes.txt"), "mine\n");
        git.commit("main", Map.of("README.md", "new\n"), List.of(), "Second");
        assertEquals("new\n", Files.readString(repositoryFolder.resolve("README.md")));
        assertEquals("mine\n", Files.readString(repositoryFolder.resolve("notes.txt")));
        Files.writeString(repositoryFolder.resolve("README.md"), "edited by hand\n");
        assertEquals(
                ProblemCode.GIT_FOLDER,
                problemOf(() -> git.commit("main", Map.of("README.md", "newer\n"), List.of(), "Third"))
                        .code());
        assertEquals("edited by hand\n", Files.readString(repositoryFolder.resolve("README.md")));
        assertEquals("new\n", git.files("main").get("README.md"));
    }

    /** Git normally runs filters whenever it writes a file. */
    @Test
    void doesNotRunFiltersOfLocalRepository() throws Exception {
        Path repositoryFolder = folder.resolve("tree");
        GitRemote git = remotes.open(new GitTarget.Folder(repositoryFolder.toString()), folder.resolve("home"));
        git.commit("main", FILES, List.of(), "First");
        String filter = "[filter \"%s\"]\n\tsmudge = \"touch '" + folder.resolve("ran") + "'; cat\"\n";
        Files.writeString(repositoryFolder.resolve(".git/more"), filter.formatted("b"));
        Files.writeString(
                repositoryFolder.resolve(".git/config"),
                filter.formatted("a") + "[include \"c\"]\n\tpath = more\n",
                StandardOpenOption.APPEND);
        Files.writeString(
                Files.createDirectories(repositoryFolder.resolve(".git/info")).resolve("attributes"),
                "*.md filter=a\n*.yaml filter=b\n");
        for (String name : List.of("new.md", "new.yaml")) {
            git.commit("main", Map.of(name, "new\n"), List.of(), "Second");
            assertEquals("new\n", Files.readString(repositoryFolder.resolve(name)));
            assertFalse(Files.exists(folder.resolve("ran")), name);
        }
    }

    private String commitAsAnotherUser() {
        try (var repository = host.repository()) {
            var head = repository.resolve("refs/heads/main");
            var commitId = new GitCommitFiles(repository)
                    .commit(head, Map.of("theirs.txt", "theirs\n"), List.of(), "Theirs")
                    .orElseThrow();
            var update = repository.updateRef("refs/heads/main");
            update.setNewObjectId(commitId);
            update.update();
            return commitId.name();
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private GitRemote openAuthorizedRemote() throws Exception {
        GitRemote git = openOverSsh(null);
        authorize(git.publicKey().orElseThrow());
        pin();
        return git;
    }

    private GitRemote openOverSsh(String key) throws ProblemException {
        return remotes.open(new GitTarget.Ssh(host.sshUrl(), "main", key), folder.resolve("home"));
    }

    private void authorize(String line) throws Exception {
        host.authorizedKey = AuthorizedKeyEntry.parseAuthorizedKeyEntry(line).resolvePublicKey(null, null, null);
    }

    private void pin() throws Exception {
        pin(hostKey);
    }

    private void pin(KeyPair key) throws Exception {
        Files.writeString(
                knownHosts,
                "[127.0.0.1]:" + host.ssh.getPort() + " " + PublicKeyEntry.toString(key.getPublic()) + "\n");
    }

    private interface GitCall {
        void run() throws Exception;
    }

    private static Problem problemOf(GitCall call) {
        return assertThrows(ProblemException.class, call::run).problem();
    }
}
