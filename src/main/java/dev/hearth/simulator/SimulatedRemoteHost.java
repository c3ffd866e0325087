// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.domain.checksum.Sha256;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.NodeClient;
import dev.hearth.node.NodeCommands;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.SecretStore;
import dev.hearth.port.StreamSource;
import dev.hearth.port.TransferListener;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.simulator.model.SimulatedArtifactRepository;
import dev.hearth.simulator.model.SimulatedNode;
import dev.hearth.simulator.model.SimulatedShell;
import dev.hearth.simulator.model.SimulatedTransferStall;
import dev.hearth.simulator.model.SimulatedWorld;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An SSH connection to a simulated node. */
final class SimulatedRemoteHost implements RemoteHost {
    private static final Duration ROUND_TRIP = Duration.ofMillis(120);
    private static final Duration SURVEY_TIME = Duration.ofMillis(1200);
    private static final long UPLOAD_BYTES_PER_SECOND = 40_000_000;

    private static final int CHUNKS = 20;
    private final SimulatedWorld world;
    private final SimulatedNode node;
    private final SshAccess access;
    private final SecretStore secrets;
    private final SimulatedArtifactRepository artifacts;

    SimulatedRemoteHost(
            SimulatedWorld world,
            SimulatedNode node,
            SshAccess access,
            SecretStore secrets,
            SimulatedArtifactRepository artifacts) {
        this.world = world;
        this.node = node;
        this.access = access;
        this.secrets = secrets;
        this.artifacts = artifacts;
    }

    @Override
    public SshAccess access() {
        return access;
    }

    @Override
    public CommandResult run(RemoteCommand command) throws ProblemException, InterruptedException {
        Instant receivedAt = world.exactTime();
        world.sleep(command.name().equals("survey") ? SURVEY_TIME : ROUND_TRIP);
        if (command.runAsRoot()) {
            checkSudoPassword();
        }
        if (command.name().equals("reset-cluster")) {
            runClusterReset(command.arguments());
        }
        return world.withLock(now -> {
            if (!node.isUp(now)) {
                throw connectionLost();
            }
            return new SimulatedShell(world, node, receivedAt).execute(command, now);
        });
    }

    /**
     * Runs a cluster reset, which continues even if the caller stops waiting. A reset to another snapshot that is
     * already running finishes first.
     */
    private void runClusterReset(List<String> args) throws InterruptedException {
        while (world.withLock(now -> node.snapshots().isRunningOtherReset(args))) {
            world.sleep(Duration.ofSeconds(1));
        }
        boolean busy = world.withLock(now -> {
            if (node.isUp(now)) {
                node.snapshots().beginReset(args, now);
            }
            return node.snapshots().isResetting();
        });
        while (busy) {
            world.sleep(Duration.ofSeconds(1));
            busy = world.withLock(now -> node.snapshots().isResetting());
        }
    }

    @Override
    public void upload(
            StreamSource source, long size, String target, String mode, String sha256, TransferListener transfer)
            throws ProblemException, InterruptedException {
        checkSudoPassword();
        world.sleep(ROUND_TRIP);
        byte[] content;
        try (InputStream in = source.open()) {
            content = in.readAllBytes();
        } catch (IOException e) {
            throw Problem.blocking(ProblemCode.UPLOAD_SOURCE_UNREADABLE, Map.of("path", target))
                    .withDetail(e.toString())
                    .asException(e);
        }
        if (!Sha256.hexOf(content).equals(sha256)) {
            throw Problem.blocking(ProblemCode.UPLOAD_CORRUPT, Map.of("host", access.host(), "path", target))
                    .asException();
        }
        world.withLock(now -> {
            if (!node.isUp(now)) {
                throw connectionLost();
            }
            node.write(target, new SimulatedNode.FileContent(Secret.of(content), mode), now);
            return true;
        });
        transfer.onProgress(size, size);
    }

    @Override
    public void download(String source, OutputStream target)
            throws IOException, ProblemException, InterruptedException {
        String content = new NodeClient(node.name(), this)
                .runChecked(NodeCommands.readFile(source))
                .stdout();
        boolean corrupt = world.withLock(now -> world.hasFault(SimulatedFault.CORRUPT_DOWNLOAD));
        target.write((corrupt ? content + "?" : content).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void upload(Path source, String target, String mode, String sha256, TransferListener transfer)
            throws ProblemException, InterruptedException {
        checkSudoPassword();
        byte[] content = read(source);
        long size = artifacts.size(source).orElse((long) content.length);
        for (int chunk = 1; chunk <= CHUNKS; chunk++) {
            world.sleep(Duration.ofNanos(size * 1_000_000_000 / UPLOAD_BYTES_PER_SECOND / CHUNKS));
            if (!world.<Boolean, ProblemException>withLock(node::isUp)) {
                throw connectionLost();
            }
            if (chunk == CHUNKS && node.name().equals("node2")) {
                SimulatedTransferStall.await(
                        world,
                        SimulatedFault.UPLOAD_STALLS,
                        transfer,
                        Problem.blocking(ProblemCode.UPLOAD_STALLED, Map.of("host", access.host(), "path", target)));
            }
            transfer.onProgress(size * chunk / CHUNKS, size);
        }
        if (!Sha256.hexOf(content).equals(sha256)) {
            throw Problem.blocking(ProblemCode.UPLOAD_SOURCE_DAMAGED)
                    .withArg("path", source)
                    .asException();
        }
        world.update(now -> node.write(target, new SimulatedNode.FileContent(Secret.of(content), mode), now));
    }

    /**
     * Verifies the sudo password. Every user except root needs sudo, and the simulated nodes require a password for
     * sudo.
     */
    private void checkSudoPassword() throws ProblemException {
        Map<String, String> problemArgs = Map.of("host", access.host(), "user", access.user());
        Optional<Secret> password = Optional.ofNullable(access.sudoPassword()).flatMap(secrets::find);
        if (password.isEmpty()) {
            Problem missing = Problem.blocking(ProblemCode.SUDO_PASSWORD_MISSING, problemArgs);
            throw (access.sudoPassword() == null ? missing.withArg("code", "unasked") : missing).asException();
        }
        boolean changed = world.withLock(now -> world.hasFault(SimulatedFault.WRONG_SUDO_PASSWORD))
                && node.name().equals("node2");
        if (changed || !password.get().equals(SimulatedHomelab.PASSWORD)) {
            throw Problem.blocking(ProblemCode.SUDO_PASSWORD_WRONG, problemArgs).asException();
        }
    }

    private ProblemException connectionLost() {
        return Problem.blocking(ProblemCode.SSH_CONNECTION_LOST, Map.of("host", access.host()))
                .withRetry(RetryHint.SOON)
                .asException();
    }

    private static byte[] read(Path source) throws ProblemException {
        try {
            return Files.readAllBytes(source);
        } catch (IOException e) {
            throw Problem.blocking(ProblemCode.UPLOAD_SOURCE_UNREADABLE)
                    .withArg("path", source)
                    .withDetail(e.toString())
                    .asException(e);
        }
    }
}
