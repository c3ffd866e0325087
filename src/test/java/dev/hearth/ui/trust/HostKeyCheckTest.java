// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.ui.kit.FakeHosts;
import dev.hearth.ui.wizard.Work;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HostKeyCheckTest {
    private final FakeHosts hosts = new FakeHosts();
    private final HostKeyCheck check = new HostKeyCheck(hosts, "host-key");
    private final List<String> heard = new ArrayList<>();

    private Work ask(String node, String host) {
        Work work = new Work(Runnable::run, Runnable::run);
        check.ask(Map.of(access(host), node), work, yes -> heard.add(host + " " + yes));
        return work;
    }

    private static SshAccess access(String host) {
        return new SshAccess(host, 22, "admin", new SshAccess.Login.Agent(), null, null);
    }

    private Optional<String> asked() {
        return check.questionProperty()
                .get()
                .map(question -> question.keys().getFirst().access().host());
    }

    private void answer(boolean yes) {
        check.questionProperty().get().orElseThrow().answer().accept(yes);
    }

    @Test
    void oneQuestionIsAskedAfterTheOther() {
        ask("node1", "192.168.1.11");
        ask("node2", "192.168.1.12");
        assertEquals(Optional.of("192.168.1.11"), asked(), "it is being read");
        answer(false);
        assertEquals(Optional.of("192.168.1.12"), asked());
        answer(true);
        assertEquals(Optional.empty(), asked());
        assertEquals(List.of("192.168.1.11 false", "192.168.1.12 true"), heard);
    }

    @Test
    void aQuestionThatNobodyWaitsForTakesNoOtherAlong() {
        ask("node1", "192.168.1.11");
        Work second = ask("node2", "192.168.1.12");
        second.stop();
        check.withdraw();
        assertEquals(Optional.of("192.168.1.11"), asked());
        answer(true);
        assertEquals(Optional.empty(), asked());
        assertEquals(List.of("192.168.1.11 true"), heard);
    }

    @Test
    void eachMachineThatShowsAnotherKeyIsAskedAboutAlone() {
        hosts.changed.addAll(List.of("192.168.1.11", "192.168.1.13"));
        Map<SshAccess, String> machines = new LinkedHashMap<>();
        for (int i = 1; i <= 4; i++) {
            machines.put(access("192.168.1.1" + i), "node" + i);
        }
        check.ask(machines, new Work(Runnable::run, Runnable::run), yes -> heard.add("all " + yes));
        assertEquals(List.of("node2", "node4"), nodes(), "those that are new together");
        answer(true);
        assertEquals(List.of("node1"), nodes());
        answer(true);
        assertEquals(List.of("node3"), nodes());
        answer(false);
        assertEquals(Optional.empty(), asked());
        assertEquals(List.of("all false"), heard);
        assertEquals(Set.of("192.168.1.13"), hosts.changed, "a key that was refused is not pinned");
    }

    private List<String> nodes() {
        return check.questionProperty().get().orElseThrow().keys().stream()
                .map(UnknownKey::node)
                .toList();
    }

    @Test
    void aKeyIsNotAskedForTwice() {
        ask("", "jump.home.arpa");
        ask("", "jump.home.arpa");
        answer(true);
        assertEquals(Optional.empty(), asked());
        assertEquals(2, heard.size());
    }
}
