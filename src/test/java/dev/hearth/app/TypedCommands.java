// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.app.cli.HearthCommand;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.exec.Baton;
import dev.hearth.engine.exec.Engine;
import dev.hearth.engine.exec.MemoryJournal;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.engine.run.Limits;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.Network;
import dev.hearth.port.NodeStatus;
import dev.hearth.port.ObjectRef;
import dev.hearth.practice.LeapClock;
import dev.hearth.ui.Workbench;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Commands as a person types them, one after the other, on one practice homelab: the real steps. */
abstract class TypedCommands {
    @TempDir
    Path folder;

    final StringWriter out = new StringWriter();
    final StringWriter err = new StringWriter();
    final PracticeWorkbench bench = PracticeWorkbench.begin(new LeapClock());
    String plan = "";
    /** What happens when the checks are over and a run begins. */
    Beginning atStart = () -> {};
    /** What a run waits for before it changes anything. */
    Optional<Baton> baton = Optional.empty();

    private final HearthCommand commands = commands();

    @FunctionalInterface
    interface Beginning {
        void run() throws ProblemException;
    }

    @BeforeAll
    static void english() {
        Locale.setDefault(Locale.ENGLISH);
    }

    @BeforeEach
    void write() throws Exception {
        plan = folder.resolve("home.yaml").toString();
        Path secrets = folder.resolve("secrets.yaml");
        Files.createFile(secrets, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(secrets, "ssh-password: practice\nsudo-password: practice\n");
    }

    @AfterEach
    void removeTheHomelab() {
        bench.close();
    }

    void build(int nodes, String scope) throws Exception {
        build(bench.firstDraft().nodes().subList(0, nodes), scope);
    }

    void build(List<ClusterDraft.Node> nodes, String scope) throws Exception {
        ClusterDraft draft = bench.firstDraft();
        bench.planFiles()
                .write(draft.withNodes(nodes).withPlatform(draft.platform().withScope(scope)), Path.of(plan));
        assertEquals(ExitCodes.OK, run("apply", plan, "--accept-new-host-keys"), this::all);
    }

    /** @param number from 1 */
    NodeSpec node(int number) throws Exception {
        return bench.check(bench.planFiles().read(Path.of(plan)).draft())
                .spec()
                .nodes()
                .get(number - 1);
    }

    /** What the machine itself prints, as {@code --host-key} takes it. */
    String key(int number) throws Exception {
        return node(number).name() + "="
                + bench.hosts().hostKey(node(number).access()).fingerprint();
    }

    void until(String address) throws Exception {
        while (bench.network().tcp(Ipv4.of(address), 22, Duration.ofSeconds(1)).state() != Network.Reach.State.OPEN) {
            bench.homelab().clock().sleep(Duration.ofSeconds(1));
        }
    }

    ClusterApi api() throws Exception {
        return bench.homelab().apis().open("192.168.5.200", bench.kubeconfigs().load(bench.kubeconfig("practice")));
    }

    /** Through the VIP, when it has moved. */
    List<String> members() throws Exception {
        while (bench.network()
                .api(Ipv4.of("192.168.5.200"), Duration.ofSeconds(1))
                .isEmpty()) {
            bench.homelab().clock().sleep(Duration.ofSeconds(1));
        }
        return api().nodes().stream().map(NodeStatus::name).sorted().toList();
    }

    String holder() throws Exception {
        return api().leaseHolder("kube-system", "plndr-cp-lock").orElse("");
    }

    boolean secret(String name) throws Exception {
        return api().objects()
                .get(new ObjectRef("v1", "Secret", "kube-system", name))
                .isPresent();
    }

    String leftovers(String host) throws Exception {
        var access = bench.check(bench.firstDraft()).spec().nodes().stream()
                .filter(node -> node.access().host().equals(host))
                .findFirst()
                .orElseThrow()
                .access();
        return String.join(
                ", ",
                new dev.hearth.node.NodeShell(host, bench.hosts().connect(access)).leftovers(Ipv4.of("192.168.5.200")));
    }

    String all() {
        return out + "\n" + err;
    }

    int run(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--secrets", folder.resolve("secrets.yaml").toString()));
        return runWithoutSecrets(all.toArray(String[]::new));
    }

    int runWithoutSecrets(String... words) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return commands.line(words)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
    }

    private HearthCommand commands() {
        // A command closes its workbench; here the homelab has to outlive several commands.
        Workbench shared = (Workbench) Proxy.newProxyInstance(
                Workbench.class.getClassLoader(), new Class<?>[] {Workbench.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("start")) {
                        atStart.run();
                        if (baton.isPresent() && arguments[1] == Event.Mode.APPLY) {
                            @SuppressWarnings("unchecked")
                            Consumer<Entry> listener = (Consumer<Entry>) arguments[2];
                            return new PlainRun(new Engine(bench.homelab().clock(), Limits.usual(), baton.get())
                                    .start(
                                            ((Workbench.Prepared) arguments[0]).plan(),
                                            Event.Mode.APPLY,
                                            new MemoryJournal(),
                                            listener,
                                            line -> {}));
                        }
                    }
                    try {
                        return method.getName().equals("close") ? null : method.invoke(bench, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        return new HearthCommand(() -> shared, () -> shared, practice -> 0);
    }
}
