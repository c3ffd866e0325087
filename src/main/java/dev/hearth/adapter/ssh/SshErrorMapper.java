// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import com.jcraft.jsch.JSchAlgoNegoFailException;
import com.jcraft.jsch.JSchChangedHostKeyException;
import com.jcraft.jsch.JSchSessionDisconnectException;
import com.jcraft.jsch.JSchUnknownHostKeyException;
import dev.hearth.adapter.HostKeyVerifier;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.ssh.SshPublicKey;
import dev.hearth.support.OperatingSystem;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts a connection failure to a problem, based on JSch's exception and the state of the transport. It never parses
 * the operating system's messages, which are localized.
 */
record SshErrorMapper(SshAccess access, SshTransport transport, HostKeyVerifier verifier) {
    private static final Pattern OFFERED_METHODS = Pattern.compile("Auth (?:fail|cancel) for methods '([^']*)'");
    /**
     * Matches what OpenSSH sends instead of its banner when it is overloaded (MaxStartups) or has penalized the client
     * (PerSourcePenalties).
     */
    private static final Pattern TEMPORARY_REFUSAL = Pattern.compile("Exceeded MaxStartups|Not allowed at this time");

    /** @param credentials null if no login was attempted */
    ProblemException translate(Exception e, @Nullable SshCredentials credentials, LoginPrompts prompts) {
        Problem problem = toProblem(e, credentials, prompts);
        return new ProblemException(problem.detail().isEmpty() ? problem.withDetail(rootMessage(e)) : problem, e);
    }

    private Problem toProblem(Exception e, @Nullable SshCredentials credentials, LoginPrompts prompts) {
        if (e instanceof JSchUnknownHostKeyException || e instanceof JSchChangedHostKeyException) {
            return hostKeyProblem();
        }
        if (!transport.wasConnected()) {
            return connectProblem(access, e);
        }
        if (!transport.banner().contains("SSH-")) {
            return bannerProblem();
        }
        if (e instanceof JSchAlgoNegoFailException negotiationFailure) {
            return Problem.blocking(ProblemCode.SSH_NO_COMMON_ALGORITHM)
                    .withArg("host", access.host())
                    .withArg("kind", negotiationFailure.getAlgorithmName())
                    .withArg("offered", negotiationFailure.getServerProposal());
        }
        Problem problem = prompts.isPasswordExpired()
                ? Problem.blocking(
                        ProblemCode.SSH_PASSWORD_EXPIRED, Map.of("host", access.host(), "user", access.user()))
                : authenticationProblem(e, credentials);
        return problem.withDetail((prompts.messages() + "\n" + rootMessage(e)).strip());
    }

    private Problem hostKeyProblem() {
        SshPublicKey presentedKey = verifier.presentedKey().orElseThrow();
        if (verifier.pinnedKeys().isEmpty()) {
            return Problem.blocking(ProblemCode.SSH_HOST_KEY_UNKNOWN)
                    .withArg("host", access.host())
                    .withArg("fingerprint", presentedKey.fingerprint())
                    .withArg("type", presentedKey.type());
        }
        String pinned =
                verifier.pinnedKeys().stream().map(SshPublicKey::fingerprint).collect(Collectors.joining(", "));
        return Problem.blocking(
                        ProblemCode.SSH_HOST_KEY_CHANGED,
                        Map.of("host", access.host(), "pinned", pinned, "found", presentedKey.fingerprint()))
                .withRetry(RetryHint.NEVER);
    }

    static Problem connectProblem(SshAccess access, Exception e) {
        return connectProblem(access, e, OperatingSystem.current());
    }

    static Problem connectProblem(SshAccess access, Exception e, OperatingSystem os) {
        Map<String, String> args = Map.of("host", access.host(), "port", Integer.toString(access.port()));
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnknownHostException) {
                return Problem.blocking(ProblemCode.SSH_NAME_UNKNOWN, args);
            }
            // Reason 1 is "administratively prohibited" (RFC 4254 5.1), which a retry will not change.
            if (cause instanceof JumpHostSocket.ForwardingRefusedException refused && access.jump() != null) {
                return Problem.blocking(ProblemCode.SSH_JUMP_REFUSED, args)
                        .withArg("jump", access.jump().host())
                        .withRetry(refused.reason() == 1 ? RetryHint.AFTER_FIX : RetryHint.SOON);
            }
            // ENETUNREACH has no exception class of its own. It means that the packet never left this computer.
            if (cause instanceof SocketException
                    && String.valueOf(cause.getMessage()).startsWith("Network is unreachable")) {
                return Problem.blocking(ProblemCode.SSH_UNREACHABLE, args)
                        .withArg("code", "no-route")
                        .withRetry(RetryHint.SOON);
            }
            // macOS 15 and later report a missing Local Network permission as EHOSTUNREACH (Apple's TN3179).
            if (cause instanceof NoRouteToHostException && os == OperatingSystem.MACOS) {
                return Problem.blocking(ProblemCode.SSH_UNREACHABLE, args)
                        .withArg("code", "local-network")
                        .withRetry(RetryHint.SOON);
            }
            if (cause instanceof ConnectException) {
                return Problem.blocking(ProblemCode.SSH_REFUSED, args).withRetry(RetryHint.SOON);
            }
        }
        return Problem.blocking(ProblemCode.SSH_UNREACHABLE, args).withRetry(RetryHint.SOON);
    }

    private Problem bannerProblem() {
        String banner = transport.banner();
        if (TEMPORARY_REFUSAL.matcher(banner).find()) {
            return Problem.blocking(ProblemCode.SSH_THROTTLED, Map.of("host", access.host()))
                    .withDetail(banner)
                    .withRetry(RetryHint.SOON);
        }
        if (banner.isEmpty() && transport.isClosedByPeer()) {
            return closedDuringLogin().withDetail("closed before the SSH banner");
        }
        return Problem.blocking(ProblemCode.SSH_NOT_SSH)
                .withArg("host", access.host())
                .withArg("port", access.port())
                .withArg("found", banner.isEmpty() ? "-" : banner.substring(0, Math.min(80, banner.length())));
    }

    private Problem authenticationProblem(Exception e, @Nullable SshCredentials credentials) {
        String message = String.valueOf(e.getMessage());
        Matcher offered = OFFERED_METHODS.matcher(message);
        boolean tooMany =
                e instanceof JSchSessionDisconnectException && message.contains("Too many authentication failures");
        if (credentials == null || (!tooMany && (transport.isClosedByPeer() || !offered.find()))) {
            return interruptedLoginProblem(e);
        }
        Map<String, String> args = Map.of("host", access.host(), "user", access.user());
        if (credentials instanceof SshCredentials.Keys keys && keys.fromAgent() && tooMany) {
            return Problem.blocking(ProblemCode.SSH_TOO_MANY_KEYS, args)
                    .withArg("keys", keys.identities().getIdentities().size());
        }
        return Problem.blocking(ProblemCode.SSH_AUTH_FAILED, args)
                .withArg("tried", credentials.methods())
                .withArg("offered", tooMany ? "-" : offered.group(1));
    }

    private Problem interruptedLoginProblem(Exception e) {
        if (transport.isClosedByPeer()) {
            return closedDuringLogin();
        }
        return rootCause(e) instanceof IOException
                ? connectionLost()
                : Problem.blocking(ProblemCode.SSH_FAILED, Map.of("host", access.host()))
                        .withRetry(RetryHint.SOON);
    }

    private Problem closedDuringLogin() {
        return connectionLost().withArg("code", "login");
    }

    private Problem connectionLost() {
        return Problem.blocking(ProblemCode.SSH_CONNECTION_LOST, Map.of("host", access.host()))
                .withRetry(RetryHint.SOON);
    }

    /** Returns the root cause's message, because JSch wraps some exceptions several times. */
    private static String rootMessage(Exception e) {
        Throwable innermost = rootCause(e);
        boolean io = innermost instanceof IOException && !(innermost instanceof SocketTimeoutException);
        return io ? innermost.toString() : String.valueOf(innermost.getMessage());
    }

    private static Throwable rootCause(Throwable e) {
        Throwable cause = e.getCause();
        return cause == null ? e : rootCause(cause);
    }
}
