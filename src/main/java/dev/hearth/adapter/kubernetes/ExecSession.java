// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import dev.hearth.port.CommandResult;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Collects the output and the exit code of a command in a pod. The first byte of each WebSocket message names its
 * stream (apimachinery, util/remotecommand/constants.go).
 */
final class ExecSession implements WebSocket.Listener {
    static final String PROTOCOL = "v4.channel.k8s.io";
    static final int NORMAL_CLOSURE = 1000;

    private static final byte STDOUT = 1;
    private static final byte STDERR = 2;
    private static final byte STATUS = 3;
    private static final int MAX_OUTPUT_LENGTH = 4096;

    private final KubernetesSerialization serialization;
    private final StringBuilder stdout = new StringBuilder();
    private final StringBuilder stderr = new StringBuilder();
    private final CompletableFuture<CommandResult> result = new CompletableFuture<>();

    ExecSession(KubernetesSerialization serialization) {
        this.serialization = serialization;
    }

    CompletableFuture<CommandResult> result() {
        return result;
    }

    @Override
    public void onMessage(WebSocket socket, ByteBuffer message) {
        if (message.remaining() > 1) {
            onData(message.get(), StandardCharsets.UTF_8.decode(message).toString());
        }
        socket.request();
    }

    private synchronized void onData(byte stream, String text) {
        if (stream == STATUS) {
            finish(serialization.unmarshal(text, Status.class));
        } else if (stdout.length() + stderr.length() < MAX_OUTPUT_LENGTH) {
            if (stream == STDOUT) {
                stdout.append(text);
            } else if (stream == STDERR) {
                stderr.append(text);
            }
        }
    }

    private void finish(Status status) {
        Optional<Integer> exitCode = "Success".equals(status.getStatus())
                ? Optional.of(0)
                : Optional.ofNullable(status.getDetails()).map(StatusDetails::getCauses).stream()
                        .flatMap(List::stream)
                        .filter(cause -> "ExitCode".equals(cause.getReason()))
                        .map(StatusCause::getMessage)
                        .map(Integer::valueOf)
                        .findFirst();
        if (exitCode.isPresent()) {
            result.complete(new CommandResult(exitCode.get(), stdout.toString(), stderr.toString()));
        } else {
            // The runtime could not start the command. Repeating the request would not help, whatever its code says.
            result.completeExceptionally(new KubernetesClientException(status.getMessage(), 400, status));
        }
    }

    @Override
    public void onClose(WebSocket socket, int code, String reason) {
        result.completeExceptionally(new IOException("the connection closed before the command finished"));
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
        result.completeExceptionally(error);
    }
}
