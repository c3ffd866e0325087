// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.hostkey;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.ui.testing.OnDemandHosts;
import dev.hearth.ui.wizard.BackgroundTask;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HostKeyConfirmationTest {
    private final OnDemandHosts hosts = new OnDemandHosts();
    private final HostKeyConfirmation check = new HostKeyConfirmation(hosts, "host-key");
    private final List<String> results = new ArrayList<>();

    private BackgroundTask requestConfirmation(String node, String host) {
        BackgroundTask task = new BackgroundTask(Runnable::run, Runnable::run);
        check.confirmKeys(Map.of(access(host), node), task, accepted -> results.add(host + " " + accepted));
        return task;
    }

    private static SshAccess access(String host) {
        return new SshAccess(host, 22, "admin", new SshAccess.Login.Agent(), null, null);
    }

    private Optional<String> promptedHost() {
        return check.promptProperty()
                .get()
                .map(prompt -> prompt.keys().getFirst().access().host());
    }

    private void answer(boolean accepted) {
        check.promptProperty().get().orElseThrow().answer().accept(accepted);
    }

    @Test
    void showsPromptsOneAtATime() {
        requestConfirmation("node1", "192.168.1.11");
        requestConfirmation("node2", "192.168.1.12");
        assertEquals(Optional.of("192.168.1.11"), promptedHost(), "a second request does not replace the open prompt");
        answer(false);
        assertEquals(Optional.of("192.168.1.12"), promptedHost());
        answer(true);
        assertEquals(Optional.empty(), promptedHost());
        assertEquals(List.of("192.168.1.11 false", "192.168.1.12 true"), results);
    }

    @Test
    void withdrawsOnlyCancelledPrompt() {
        requestConfirmation("node1", "192.168.1.11");
        BackgroundTask second = requestConfirmation("node2", "192.168.1.12");
        second.cancel();
        check.withdrawCancelled();
        assertEquals(Optional.of("192.168.1.11"), promptedHost());
        answer(true);
        assertEquals(Optional.empty(), promptedHost());
        assertEquals(List.of("192.168.1.11 true"), results);
    }

    @Test
    void promptsSeparatelyForEachChangedKey() {
        hosts.changeKey("192.168.1.11", "192.168.1.13");
        Map<SshAccess, String> targets = new LinkedHashMap<>();
        for (int i = 1; i <= 4; i++) {
            targets.put(access("192.168.1.1" + i), "node" + i);
        }
        check.confirmKeys(
                targets, new BackgroundTask(Runnable::run, Runnable::run), accepted -> results.add("all " + accepted));
        assertEquals(List.of("node2", "node4"), promptedNodes(), "new keys share one prompt");
        answer(true);
        assertEquals(List.of("node1"), promptedNodes());
        answer(true);
        assertEquals(List.of("node3"), promptedNodes());
        answer(false);
        assertEquals(Optional.empty(), promptedHost());
        assertEquals(List.of("all false"), results);
        assertEquals(Set.of("192.168.1.13"), hosts.changed(), "a refused key is not pinned");
    }

    private List<String> promptedNodes() {
        return check.promptProperty().get().orElseThrow().keys().stream()
                .map(UnconfirmedHostKey::node)
                .toList();
    }

    @Test
    void doesNotPromptTwiceForSameKey() {
        requestConfirmation("", "jump.home.arpa");
        requestConfirmation("", "jump.home.arpa");
        answer(true);
        assertEquals(Optional.empty(), promptedHost());
        assertEquals(2, results.size());
    }
}
