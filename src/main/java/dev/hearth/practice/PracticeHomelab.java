// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.Sources;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.Field;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.exec.Clock;
import dev.hearth.port.Artifacts;
import dev.hearth.port.ClusterApis;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.DesktopSsh;
import dev.hearth.port.DnsApis;
import dev.hearth.port.GitRemotes;
import dev.hearth.port.Keychain;
import dev.hearth.port.Kubeconfigs;
import dev.hearth.port.Manifest;
import dev.hearth.port.NameServers;
import dev.hearth.port.Network;
import dev.hearth.port.ObjectRef;
import dev.hearth.port.RecoveryKits;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A home with four machines (node1 to node4, 192.168.5.11 to .14; the fourth is a spare) and nothing on them, behind
 * the ports. Steps run on it unchanged; only its time is faster.
 */
public final class PracticeHomelab {
    /** The user of every machine. */
    public static final String USER = "homelab";

    /** The one that the played DNS provider does not know. */
    public static final Secret UNKNOWN_DNS_CREDENTIAL = Secret.of("unknown");

    static final Secret PASSWORD = Secret.of("practice");
    private static final Ipv4 VIP = Ipv4.of("192.168.5.200");
    private static final int NODES = 4;
    /** Played: nothing is written there. */
    private static final Path HOME = Path.of("~");

    private final Clock clock;
    private final World world;
    private final PracticeSecrets secrets = new PracticeSecrets();
    private final PracticeArtifacts artifacts;
    private final RemoteHosts hosts;
    private final Kubeconfigs kubeconfigs;
    private final PracticeClusterStore clusters;
    private final RecoveryKits kits;
    private final Keychain keychain;

    /**
     * @param folder of its own, for the few real files that steps read; the caller removes it
     * @param releases the versions that are played
     */
    public PracticeHomelab(Clock clock, Path folder, Releases releases) {
        this.clock = clock;
        world = new World(
                clock,
                IntStream.rangeClosed(1, NODES)
                        .mapToObj(i -> new PracticeNode("node" + i, Ipv4.of("192.168.5.1" + i)))
                        .toList());
        world.intrudeAt(VIP);
        artifacts = new PracticeArtifacts(world, folder.resolve("downloads"), releases);
        hosts = new PracticeHosts(world, secrets, artifacts);
        kubeconfigs = new PracticeKubeconfigs(HOME);
        kits = new PracticeKits(world);
        keychain = new PracticeKeychain(world);
        clusters = new PracticeClusterStore(folder.resolve("clusters"), world);
    }

    /** A whole plan for the first three machines. */
    public ClusterDraft draft() {
        List<ClusterDraft.Node> nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(
                        i -> new ClusterDraft.Node("node" + i, "192.168.5.1" + i, "", "", "", ClusterDraft.Ssh.empty()))
                .toList();
        return ClusterDraft.empty()
                .withName("practice")
                .withNetwork(new ClusterDraft.Network(
                        "192.168.5.0/24",
                        "192.168.5.1",
                        "192.168.5.1",
                        "192.168.5.100-192.168.5.150",
                        VIP.toString(),
                        "192.168.5.201-192.168.5.220",
                        "192.168.5.201",
                        ""))
                .withSsh(new ClusterDraft.Ssh(USER, "", "password", "", "password", ""))
                .withPlatform(ClusterDraft.Platform.empty().withRecovery(new ClusterDraft.Recovery("", "practice", "")))
                .withNodes(nodes);
    }

    /** The clock that the engine has to run by. */
    public Clock clock() {
        return clock;
    }

    /**
     * What goes wrong with the shared address from now on goes wrong with this plan's, or with that of the cluster that
     * stands.
     */
    public void meet(ClusterDraft plan) {
        world.ask(now -> {
            shared(plan).ifPresent(world::intrudeAt);
            return plan;
        });
    }

    /**
     * Whether it is in the way of that plan: whoever takes another address has left the device at the old one behind.
     */
    public boolean meets(Fault fault, ClusterDraft plan) {
        return !fault.holdsAddress()
                || world.ask(now -> shared(plan)
                        .filter(address -> !world.contested(address))
                        .isEmpty());
    }

    private Optional<Ipv4> shared(ClusterDraft plan) {
        return world.cluster()
                .kubeVip()
                .address()
                .or(() -> Ipv4.parse(plan.network().vip()));
    }

    /** Makes something go wrong from now on, or mends it. */
    public void set(Fault fault, boolean on) {
        world.ask(now -> {
            world.set(fault, on, now);
            return on;
        });
    }

    /** Whether it can be made to go wrong now. */
    public boolean possible(Fault fault) {
        return world.ask(now -> world.possible(fault, now));
    }

    /** From now on there is a secret for the DNS provider while none was given: who practises need not invent one. */
    public void lendDnsCredential() {
        secrets.lendDnsCredential();
    }

    /** A field of the page where it is met; empty where the usual way leads past it. */
    public Optional<Field> scene(Fault fault) {
        return Scenes.of(fault);
    }

    /** The same plan with all that it takes to meet it; its secrets are there. */
    public ClusterDraft prepared(Fault fault, ClusterDraft draft) {
        return Scenes.prepared(fault, draft);
    }

    /** At once, whatever the homelab is at: a window asks it all the time. */
    public boolean has(Fault fault) {
        return world.has(fault);
    }

    /** All that stands in the cluster, as it was applied. */
    Map<ObjectRef, Manifest> objects() {
        return world.ask(now -> Map.copyOf(world.cluster().objects()));
    }

    /** Somebody beside Hearth applies an object, by force. */
    void edit(Manifest manifest, String manager) {
        world.ask(now -> {
            world.cluster().applied().edit(manifest, manager, now);
            return manifest;
        });
    }

    /** Somebody edits the command line in a machine's k3s unit. */
    void command(String node, String words) {
        PracticeNode machine = world.node(node).orElseThrow(() -> new IllegalArgumentException("no " + node));
        world.ask(now -> {
            machine.service().command(words);
            return words;
        });
    }

    /** Gives a machine another host name; its Node will have it, too. Only before there is a cluster. */
    public void call(String node, String name) {
        PracticeNode machine = world.node(node).orElseThrow(() -> new IllegalArgumentException("no " + node));
        world.ask(now -> {
            machine.call(name);
            return name;
        });
    }

    /** Takes a machine's power, or gives it back. */
    public void power(String node, boolean on) {
        PracticeNode machine = world.node(node).orElseThrow(() -> new IllegalArgumentException("no " + node));
        world.ask(now -> {
            if (on) {
                machine.boot(now);
            } else {
                machine.cut();
            }
            return on;
        });
    }

    /**
     * Installs a machine's system anew, or puts another machine in its place; the cluster does not know. The machine
     * has to be off.
     */
    public void reinstall(String node) {
        PracticeNode machine = world.node(node).orElseThrow(() -> new IllegalArgumentException("no " + node));
        world.ask(now -> {
            machine.reinstall(world);
            return machine;
        });
    }

    /** Puts an empty disk in the place of the one with k3s's data; the system stays. The machine has to be off. */
    public void emptyDisk(String node) {
        PracticeNode machine = world.node(node).orElseThrow(() -> new IllegalArgumentException("no " + node));
        world.ask(now -> {
            machine.emptyDisk();
            return machine;
        });
    }

    public Keychain keychain() {
        return keychain;
    }

    public RemoteHosts hosts() {
        return hosts;
    }

    public ClusterApis apis() {
        return new PracticeApis(world);
    }

    public GitRemotes git() {
        return new PracticeGit(world, hosts);
    }

    public Network network() {
        return new PracticeNetwork(world);
    }

    /** A desktop whose owner has one of the nodes in the SSH configuration, and a key in the agent. */
    public DesktopSsh ssh() {
        return new PracticeSsh(world);
    }

    public DnsApis dns() {
        return new PracticeDns(world);
    }

    public NameServers nameServers() {
        return new PracticeNameServers(world);
    }

    public Artifacts artifacts() {
        return artifacts;
    }

    /** Another Hearth is opened, with these versions. */
    public void bring(Releases others) {
        artifacts.bring(others);
    }

    /** Notes what the cluster is made of from now on. */
    public void settle(Releases used) {
        artifacts.settle(Sources.upstream(), used);
    }

    public Kubeconfigs kubeconfigs() {
        return kubeconfigs;
    }

    /** Where the cluster's own kubeconfig is said to be. */
    public Path kubeconfig(String cluster) {
        return HOME.resolve(Path.of(".local", "share", "hearth", "clusters", cluster, "kubeconfig"));
    }

    /** Notes that a run of a cluster ended ready. */
    public void built(String name, Instant at) {
        clusters.built(name, at);
    }

    public ClusterStore clusters() {
        return clusters;
    }

    public RecoveryKits kits() {
        return kits;
    }

    public SecretStore secrets() {
        return secrets;
    }
}
