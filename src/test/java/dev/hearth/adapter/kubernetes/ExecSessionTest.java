// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.port.CommandResult;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class ExecSessionTest {
    private final WebSocket socket = (WebSocket) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {WebSocket.class}, (proxy, method, args) -> null);
    private final ExecSession session = new ExecSession(new KubernetesSerialization());

    @Test
    void returnsOutputAndExitCode() throws Exception {
        receive(1, "");
        receive(1, "out");
        receive(2, "err");
        receive(3, "{\"status\":\"Failure\",\"details\":{\"causes\":[{\"reason\":\"ExitCode\",\"message\":\"2\"}]}}");
        assertEquals(new CommandResult(2, "out", "err"), session.result().get());
    }

    @Test
    void failsWhenCommandCannotStart() {
        receive(3, "{\"status\":\"Failure\",\"message\":\"executable file not found\",\"code\":500}");
        assertTrue(assertThrows(ExecutionException.class, session.result()::get)
                .getMessage()
                .contains("executable file not found"));
    }

    @Test
    void failsWhenConnectionClosesWithoutStatus() {
        receive(1, "out");
        session.onClose(socket, ExecSession.NORMAL_CLOSURE, "");
        assertTrue(session.result().isCompletedExceptionally());
    }

    private void receive(int stream, String text) {
        session.onMessage(socket, StandardCharsets.UTF_8.encode((char) stream + text));
    }
}
