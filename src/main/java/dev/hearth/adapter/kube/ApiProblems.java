// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kube;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.hearth.adapter.Patiently;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.Retry;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an API server's refusal, or a connection's end, means. The object is what was asked for.
 *
 * @param server its address, as people know it
 * @param limit of a whole call: the client's own ends when an answer begins, and one that stops half way would be
 *     waited for without end
 */
record ApiProblems(String server, Duration limit) {
    /** kube-apiserver's words for a field of somebody else (apimachinery, managedfields/internal/conflict.go). */
    private static final Pattern OWNER = Pattern.compile("conflict with \"([^\"]+)\"");

    /**
     * What it says of a kind that it reads from etcd for the first time: nothing was done, and seconds later it answers
     * (KEP-4568).
     */
    private static final String BEGINS = "storage is (re)initializing";

    private static final long PAUSE_MILLIS = 250;
    private static final int LOOKS = 40;

    @FunctionalInterface
    interface Call<T> {
        T get();
    }

    /** Calls the library; the one place where its exceptions end. */
    <T> T translated(String object, Call<T> call) throws ProblemException, InterruptedException {
        try {
            return begun(call);
        } catch (KubernetesClientException e) {
            throw new ProblemException(of(e, object), e);
        } catch (IOException e) {
            throw new ProblemException(unreachable(name(e)), e);
        } catch (IllegalStateException e) {
            // Closed by whoever shares it, as when the cluster was put back and speaks by other credentials now.
            throw new ProblemException(unreachable(String.valueOf(e.getMessage())), e);
        }
    }

    private <T> T begun(Call<T> call) throws IOException, InterruptedException {
        for (int looks = 1; looks < LOOKS; looks++) {
            try {
                return ended(call);
            } catch (KubernetesClientException e) {
                if (e.getCode() != 429 || !words(e).contains(BEGINS)) {
                    throw e;
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        }
        return ended(call);
    }

    private <T> T ended(Call<T> call) throws IOException, InterruptedException {
        try {
            return Patiently.call(limit, call::get);
        } catch (IOException e) {
            if (e.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw e;
        }
    }

    Problem notReady(String answer) {
        return unreachable(answer);
    }

    Problem notKubernetes(String found) {
        return Problem.blocking(ProblemCode.API_NOT_KUBERNETES, Map.of("address", server, "found", found));
    }

    /** The same for what was caught somewhere else than around a call. */
    Problem of(Throwable thrown, String object) {
        return causes(thrown)
                .filter(KubernetesClientException.class::isInstance)
                .map(KubernetesClientException.class::cast)
                .findFirst()
                .map(found -> of(found, object))
                .orElseGet(() -> unreachable(name(thrown)));
    }

    private Problem of(KubernetesClientException e, String object) {
        int code = e.getCode();
        if (code <= 0) {
            return withoutAnswer(e, object);
        }
        String words = words(e);
        if (words.contains("failed calling webhook")) {
            return Problem.blocking(ProblemCode.WEBHOOK_SILENT, Map.of("address", server, "object", object))
                    .detail(words)
                    .retry(Retry.SOON);
        }
        if (code >= 500 || code == 429 || code == 408) {
            return unreachable(code + " " + words);
        }
        if (code == 409) {
            return conflict(e, object, words);
        }
        ProblemCode meaning =
                (code == 401 || code == 403) && !denied(e) ? ProblemCode.API_FORBIDDEN : ProblemCode.API_REJECTED;
        return Problem.blocking(meaning, Map.of("address", server, "object", object))
                .detail(code + " " + words);
    }

    private Problem withoutAnswer(KubernetesClientException e, String object) {
        Optional<Throwable> certificate =
                causes(e).filter(CertificateException.class::isInstance).reduce((first, last) -> last);
        if (certificate.isPresent()) {
            // A slow clock gets to the second in which the cluster began.
            boolean early = certificate.get() instanceof CertificateNotYetValidException;
            boolean time = early || certificate.get() instanceof CertificateExpiredException;
            return Problem.blocking(
                            time ? ProblemCode.API_CERTIFICATE_TIME : ProblemCode.API_CERTIFICATE,
                            Map.of("address", server))
                    .detail(name(certificate.get()))
                    .retry(early ? Retry.SOON : Retry.AFTER_FIX);
        }
        if (causes(e).anyMatch(JsonProcessingException.class::isInstance)) {
            return notKubernetes("no JSON");
        }
        if (causes(e).noneMatch(IOException.class::isInstance)) {
            // the client itself: no such kind
            return Problem.blocking(ProblemCode.API_REJECTED, Map.of("address", server, "object", object))
                    .detail(words(e));
        }
        Throwable first = causes(e)
                .filter(IOException.class::isInstance)
                .reduce((a, b) -> b)
                .orElse(e);
        return unreachable(name(first));
    }

    private Problem unreachable(String words) {
        return Problem.blocking(ProblemCode.API_UNREACHABLE, Map.of("address", server))
                .detail(words)
                .retry(Retry.SOON);
    }

    private static Problem conflict(KubernetesClientException e, String object, String words) {
        String owners =
                Optional.ofNullable(e.getStatus()).map(Status::getDetails).map(StatusDetails::getCauses).stream()
                        .flatMap(java.util.List::stream)
                        .map(StatusCause::getMessage)
                        .map(OWNER::matcher)
                        .filter(Matcher::find)
                        .map(match -> match.group(1))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", "));
        // no owner: somebody changed it between our reading and our writing
        return Problem.blocking(ProblemCode.API_CONFLICT, Map.of("object", object, "owner", owners))
                .detail(words)
                .retry(owners.isEmpty() ? Retry.SOON : Retry.AFTER_FIX);
    }

    /** Whether a webhook was asked and said no, which comes as 403 and has nothing to do with rights. */
    static boolean denied(KubernetesClientException e) {
        return words(e).contains("denied the request");
    }

    static String words(KubernetesClientException e) {
        return Optional.ofNullable(e.getStatus())
                .map(Status::getMessage)
                .orElseGet(() -> String.valueOf(e.getMessage()));
    }

    private static String name(Throwable e) {
        return e.getMessage() == null
                ? e.getClass().getSimpleName()
                : e.getClass().getSimpleName() + ": " + e.getMessage();
    }

    private static Stream<Throwable> causes(Throwable e) {
        return Stream.iterate(e, cause -> cause != null, Throwable::getCause).limit(20);
    }
}
