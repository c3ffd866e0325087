// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.certmanager;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.manifest.CertManager;
import dev.hearth.port.ClusterObjects;
import dev.hearth.port.LiveObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far a certificate is, in cert-manager's own terms: from the Certificate to its request, the ACME order and the
 * challenges (its documentation, "Troubleshooting problems with ACME").
 *
 * @param ending challenges of a certificate before, for the same names, that keep these from being taken up
 */
record Issuance(
        LiveObject certificate,
        List<LiveObject> requests,
        List<LiveObject> orders,
        List<LiveObject> challenges,
        List<LiveObject> ending,
        List<String> warnings) {
    /** RFC 8555, 7.1.6, and cert-manager's own {@code errored}: nothing comes of it any more. */
    private static final Set<String> ENDED = Set.of("invalid", "errored", "expired");
    /** cert-manager keeps a cloud's own words out of the status; they are in events (acmechallenges/sync.go). */
    private static final String REDACTED = "<redacted";
    /** Longer than a provider and a server take. */
    private static final Duration YOUNG = Duration.ofMinutes(10);

    static Issuance of(LiveObject certificate, ClusterObjects objects) throws ProblemException, InterruptedException {
        String namespace = certificate.ref().namespace();
        List<LiveObject> requests =
                owned(List.of(certificate), objects.list(CertManager.API, "CertificateRequest", namespace, ""));
        List<LiveObject> orders = owned(requests, objects.list(CertManager.ACME_API, "Order", namespace, ""));
        List<LiveObject> challenges = owned(orders, objects.list(CertManager.ACME_API, "Challenge", namespace, ""));
        Set<String> names = challenges.stream().map(Issuance::name).collect(Collectors.toSet());
        List<LiveObject> ending = challenges.isEmpty()
                ? List.of()
                : EndingChallenges.in(namespace, objects).stream()
                        .filter(challenge -> names.contains(name(challenge)) && !challenges.contains(challenge))
                        .toList();
        List<LiveObject> all =
                Stream.concat(challenges.stream(), ending.stream()).toList();
        List<String> warnings =
                all.stream().anyMatch(challenge -> reason(challenge).contains(REDACTED))
                        ? warnings(all, objects.list("v1", "Event", namespace, ""))
                        : List.of();
        return new Issuance(certificate, requests, orders, challenges, ending, warnings);
    }

    /** What was answered last. */
    String words() {
        if (!challenges.isEmpty()) {
            return Stream.concat(challenges.stream(), ending.stream())
                    .map(Issuance::challenge)
                    .sorted()
                    .collect(Collectors.joining("; "));
        }
        if (!orders.isEmpty()) {
            return orders.stream()
                    .map(order ->
                            order.ref() + " " + order.text("status", "state").orElse("new") + colon(reason(order)))
                    .collect(Collectors.joining("; "));
        }
        return Stream.concat(
                        requests.stream()
                                .flatMap(request ->
                                        request.condition("Ready").stream().map(ready -> request.ref() + " " + ready)),
                        Stream.of("Issuing", "Ready")
                                .flatMap(type -> certificate.condition(type).stream())
                                .map(found -> certificate.ref() + " " + found))
                .findFirst()
                .orElse(certificate.ref() + " new");
    }

    /** What went wrong, in cert-manager's and the servers' words; empty while nothing did. */
    Optional<String> failure() {
        List<String> words = new ArrayList<>();
        orders.stream().filter(Issuance::ended).map(Issuance::reason).forEach(words::add);
        challenges.stream()
                .filter(challenge -> ended(challenge) || (!presented(challenge) && !valid(challenge)))
                .map(Issuance::reason)
                .forEach(words::add);
        ending.stream().map(Issuance::reason).forEach(words::add);
        words.addAll(warnings);
        if (certificate.text("status", "lastFailureTime").isPresent()) {
            requests.stream()
                    .flatMap(request -> request.condition("Ready").stream())
                    .filter(ready -> ready.reason().equals("Failed"))
                    .map(LiveObject.Condition::message)
                    .forEach(words::add);
            certificate
                    .condition("Issuing")
                    .filter(issuing -> issuing.status().equals("False"))
                    .map(LiveObject.Condition::message)
                    .ifPresent(words::add);
        }
        String all = words.stream().filter(text -> !text.isEmpty()).distinct().collect(Collectors.joining("; "));
        return all.isEmpty() ? Optional.empty() : Optional.of(all);
    }

    /** Whether it will not go on by itself for a long time: cert-manager waits an hour and more. */
    boolean over() {
        return orders.stream().anyMatch(Issuance::ended)
                || (certificate.text("status", "lastFailureTime").isPresent()
                        && certificate
                                .condition("Issuing")
                                .filter(LiveObject.Condition::isTrue)
                                .isEmpty());
    }

    /** Whether it has begun a moment ago, and nothing went wrong yet. */
    boolean goesOn(Instant now) {
        return failure().isEmpty()
                && requests.stream()
                        .flatMap(request -> request.created().stream())
                        .anyMatch(begun -> begun.plus(YOUNG).isAfter(now));
    }

    private static String challenge(LiveObject challenge) {
        String wildcard =
                challenge.text("spec", "wildcard").filter("true"::equals).isPresent() ? "*." : "";
        return "Challenge " + wildcard + name(challenge) + " "
                + challenge.text("status", "state").orElse("new") + " presented=" + presented(challenge)
                + colon(reason(challenge));
    }

    private static String name(LiveObject challenge) {
        return challenge.text("spec", "dnsName").orElse("");
    }

    private static boolean presented(LiveObject challenge) {
        return challenge.text("status", "presented").filter("true"::equals).isPresent();
    }

    /** Its record is taken away by then. */
    private static boolean valid(LiveObject challenge) {
        return challenge.text("status", "state").filter("valid"::equals).isPresent();
    }

    private static boolean ended(LiveObject object) {
        return object.text("status", "state").filter(ENDED::contains).isPresent();
    }

    private static String reason(LiveObject object) {
        return object.text("status", "reason").orElse("");
    }

    private static String colon(String words) {
        return words.isEmpty() ? "" : ": " + words;
    }

    private static List<LiveObject> owned(List<LiveObject> owners, List<LiveObject> all) {
        Set<String> uids = owners.stream().map(LiveObject::uid).collect(Collectors.toSet());
        return all.stream()
                .filter(object -> object.items("metadata", "ownerReferences").stream()
                        .anyMatch(owner ->
                                owner.text("uid").filter(uids::contains).isPresent()))
                .toList();
    }

    private static List<String> warnings(List<LiveObject> challenges, List<LiveObject> events) {
        Set<String> uids = challenges.stream().map(LiveObject::uid).collect(Collectors.toSet());
        return events.stream()
                .filter(event -> event.text("type").filter("Warning"::equals).isPresent()
                        && event.text("involvedObject", "uid")
                                .filter(uids::contains)
                                .isPresent())
                .flatMap(event -> event.text("message").stream())
                .distinct()
                .toList();
    }
}
