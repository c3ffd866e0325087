// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SshHostKey;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.model.SimulatedWorld;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The simulator's SSH access, with a node for every host that a test names. UI tests type arbitrary hosts, ports and
 * users, so login and sudo always succeed unless the test injects a problem. The simulator checks the host keys.
 */
public final class OnDemandHosts implements RemoteHosts {
    private static final SshHostKey OLD_KEY = new SshHostKey(
            "ssh-ed25519",
            "",
            "SHA256:R1q0Yw8dVvUe3C2kzA7hS5xTn4mJb6LpGf9oKiWuEs0",
            SshHostKey.Trust.PINNED,
            List.of());

    /** Runs on each connection attempt, for example to delay it. */
    public ConnectHook onConnect = () -> null;
    /** The paths of the key files that have a passphrase. */
    public final Set<String> encryptedKeys = new HashSet<>();
    /** Problems to throw, by host or by key path. */
    public final Map<String, Problem> problems = new ConcurrentHashMap<>();

    private final Map<String, RemoteHosts> nodes = new ConcurrentHashMap<>();

    private final SimulatedWorld world;
    private final RemoteHosts homelabHosts;

    /** Creates hosts that belong to no homelab. */
    public OnDemandHosts() {
        this(IdleHomelab.create(0));
    }

    private OnDemandHosts(SimulatedHomelab homelab) {
        this(homelab.world(), homelab.hosts());
    }

    /**
     * Creates hosts whose commands run on the homelab's node if it has one of that name. The pinned keys are kept apart
     * from the homelab's, so that tests can share it.
     */
    OnDemandHosts(SimulatedWorld world, RemoteHosts homelabHosts) {
        this.world = world;
        this.homelabHosts = homelabHosts;
    }

    /** A hook that may block or be interrupted. */
    @FunctionalInterface
    public interface ConnectHook {
        @Nullable
        Object call() throws InterruptedException;
    }

    /** Pins the current keys of the hosts. */
    public void trust(String... hosts) {
        for (String host : hosts) {
            pinKey(host, keyOf(host));
        }
    }

    /** Pins the current keys of a plan's nodes. */
    public void trust(ClusterDraft plan) {
        plan.nodes().forEach(node -> trust(node.host()));
    }

    /** Fails the logins to all of a plan's nodes. */
    public void failLogins(ClusterDraft plan, Problem problem) {
        plan.nodes().forEach(node -> problems.put(node.host(), problem));
    }

    /** Pins an old key for the hosts, so that their current keys count as changed. */
    public void changeKey(String... hosts) {
        for (String host : hosts) {
            pinKey(host, OLD_KEY);
            node(host).close();
        }
    }

    /** Removes all pinned keys. */
    public void forgetKeys() {
        nodes.clear();
    }

    /** Returns the hosts whose current key is pinned. */
    public Set<String> pinned() {
        return hostsWith(SshHostKey.Trust.PINNED);
    }

    /** Returns the hosts whose current key differs from the pinned one. */
    public Set<String> changed() {
        return hostsWith(SshHostKey.Trust.CHANGED);
    }

    @Override
    public RemoteHost connect(SshAccess access) throws ProblemException, InterruptedException {
        var _ = onConnect.call();
        throwInjectedProblem(access.host());
        SshAccess valid = validAccess(access.host());
        // This connection also checks the host key.
        RemoteHost standalone = node(access.host()).connect(valid);
        if (world.findNode(access.host()).isEmpty()) {
            return standalone;
        }
        homelabHosts.pin(valid, homelabHosts.fetchHostKey(valid));
        return homelabHosts.connect(valid);
    }

    @Override
    public boolean isPassphraseProtected(SshAccess.Login.KeyFile key) throws ProblemException {
        throwInjectedProblem(key.path());
        return encryptedKeys.contains(key.path());
    }

    @Override
    public SshHostKey fetchHostKey(SshAccess access) throws ProblemException, InterruptedException {
        return node(access.host()).fetchHostKey(validAccess(access.host()));
    }

    @Override
    public void pin(SshAccess access, SshHostKey key) {
        pinKey(access.host(), key);
    }

    @Override
    public void close() {
        nodes.values().forEach(RemoteHosts::close);
    }

    private void throwInjectedProblem(String hostOrKeyPath) throws ProblemException {
        Problem problem = problems.get(hostOrKeyPath);
        if (problem != null) {
            throw problem.asException();
        }
    }

    private Set<String> hostsWith(SshHostKey.Trust trust) {
        return nodes.keySet().stream()
                .filter(host -> keyOf(host).trust() == trust)
                .collect(Collectors.toSet());
    }

    /** Returns the current key of a host. */
    public SshHostKey keyOf(String host) {
        try {
            return node(host).fetchHostKey(validAccess(host));
        } catch (ProblemException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void pinKey(String host, SshHostKey key) {
        try {
            node(host).pin(validAccess(host), key);
        } catch (ProblemException e) {
            throw new AssertionError(e);
        }
    }

    private RemoteHosts node(String host) {
        return nodes.computeIfAbsent(host, name -> {
            SimulatedHomelab homelab = IdleHomelab.create(1);
            homelab.renameHost("node1", name);
            return homelab.hosts();
        });
    }

    private static SshAccess validAccess(String host) {
        return new SshAccess(
                host, 22, SimulatedHomelab.USER, new SshAccess.Login.Agent(), SecretRef.sudoPassword("node1"), null);
    }
}
