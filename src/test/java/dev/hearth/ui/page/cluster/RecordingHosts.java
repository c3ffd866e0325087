// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SshHostKey;
import dev.hearth.simulator.SimulatedHomelab;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Decorates the simulator's SSH access: records the changes of interactive mode, and fails logins on request. */
final class RecordingHosts implements RemoteHosts {
    /** The arguments of {@link #setInteractive}, in order. */
    final List<Boolean> interactiveCalls = new ArrayList<>();
    /** The problems with which logins fail, by IP address. */
    final Map<String, Problem> loginFailures = new ConcurrentHashMap<>();

    private final RemoteHosts simulator;

    RecordingHosts(RemoteHosts simulator) {
        this.simulator = simulator;
    }

    /** Fails logins to a host because its password has not been entered. The simulator always has one. */
    void forgetPassword(String host) {
        loginFailures.put(
                host,
                Problem.blocking(
                        ProblemCode.SSH_PASSWORD_MISSING, Map.of("host", host, "user", SimulatedHomelab.USER)));
    }

    @Override
    public RemoteHost connect(SshAccess access) throws ProblemException, InterruptedException {
        Problem failure = loginFailures.get(access.host());
        if (failure != null) {
            throw failure.asException();
        }
        return simulator.connect(access);
    }

    @Override
    public boolean isPassphraseProtected(SshAccess.Login.KeyFile key) throws ProblemException {
        return simulator.isPassphraseProtected(key);
    }

    @Override
    public SshHostKey fetchHostKey(SshAccess access) throws ProblemException, InterruptedException {
        return simulator.fetchHostKey(access);
    }

    @Override
    public void pin(SshAccess access, SshHostKey key) throws ProblemException {
        simulator.pin(access, key);
    }

    @Override
    public void setInteractive(boolean interactive) {
        interactiveCalls.add(interactive);
    }

    @Override
    public void close() {
        simulator.close();
    }
}
