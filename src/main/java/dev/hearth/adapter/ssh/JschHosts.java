// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.adapter.KnownHosts;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.HostKey;
import dev.hearth.port.PublicKey;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Machines over SSH by jsch: one session each, made when needed, shared, kept alive, closed with this. */
public final class JschHosts implements RemoteHosts {
    private final Connector connector;
    private final Logins logins;
    private final KnownHosts known;
    private final Map<SshAccess, Link> links = new HashMap<>();
    private boolean closed;
    private volatile boolean attended = true;

    /** @param knownHosts Hearth's own file in OpenSSH's format; made with the first pin */
    public JschHosts(SecretStore secrets, Path knownHosts) {
        this(secrets, knownHosts, SshSettings.usual(), Agents.ofThisDesktop());
    }

    JschHosts(SecretStore secrets, Path knownHosts, SshSettings settings, Agents agents) {
        this.known = new KnownHosts(knownHosts);
        this.logins = new Logins(secrets, agents);
        this.connector = new Connector(logins, known, settings, this::link);
    }

    @Override
    public RemoteHost connect(SshAccess access) throws ProblemException, InterruptedException {
        Link link = link(access);
        link.live();
        return new JschHost(link);
    }

    @Override
    public boolean connected(SshAccess access) {
        synchronized (links) {
            Link link = links.get(access);
            return link != null && link.up();
        }
    }

    @Override
    public void attended(boolean yes) {
        attended = yes;
    }

    @Override
    public boolean locked(SshAccess.Login.KeyFile key) throws ProblemException {
        return logins.locked(key);
    }

    @Override
    public Optional<Problem> exposed(SshAccess.Login.KeyFile key) {
        return KeyText.exposed(key.path());
    }

    @Override
    public HostKey hostKey(SshAccess access) throws ProblemException, InterruptedException {
        return Shared.start("ssh-keyscan " + access.host(), () -> connector.ask(access))
                .await();
    }

    @Override
    public List<String> known(SshAccess access) throws ProblemException {
        return known.lines(KnownHosts.name(access.host(), access.port()));
    }

    @Override
    public void pin(SshAccess access, HostKey key) throws ProblemException {
        known.pin(KnownHosts.name(access.host(), access.port()), new PublicKey(key.type(), key.base64()));
    }

    @Override
    public void close() {
        List<Link> open;
        synchronized (links) {
            closed = true;
            open = List.copyOf(links.values());
        }
        // Nodes before the jump hosts that they are reached through would be nicer to the servers; cutting all is
        // quicker.
        open.forEach(Link::close);
    }

    private Link link(SshAccess access) {
        synchronized (links) {
            Link link = links.computeIfAbsent(access, any -> new Link(access, connector, () -> attended));
            if (closed) {
                link.close();
            }
            return link;
        }
    }
}
