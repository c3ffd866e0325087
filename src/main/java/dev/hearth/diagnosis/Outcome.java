// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Status;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What one check says.
 *
 * @param found facts; fills {@code {found}} in the problem's texts
 * @param required what is needed instead; fills {@code {required}}
 * @param detail the problem's, as lines to copy
 * @param busy planned addresses that somebody has
 */
record Outcome(
        Status status, String found, @Nullable ProblemCode code, String required, String detail, List<Ipv4> busy) {
    Outcome(Status status, String found, @Nullable ProblemCode code, String required) {
        this(status, found, code, required, "", List.of());
    }

    static Outcome ok(String found) {
        return new Outcome(Status.OK, found, null, "");
    }

    static Outcome info(ProblemCode code, String found) {
        return new Outcome(Status.INFO, found, code, "");
    }

    static Outcome shouldFix(ProblemCode code, String found, String required) {
        return new Outcome(Status.SHOULD_FIX, found, code, required);
    }

    /** @param owners who answers at planned addresses */
    static Outcome busy(ProblemCode code, Map<Ipv4, String> owners) {
        String found = owners.entrySet().stream()
                .map(owner -> owner.getKey() + " (" + owner.getValue() + ")")
                .collect(Collectors.joining(", "));
        return new Outcome(Status.SHOULD_FIX, found, code, "-", "", List.copyOf(owners.keySet()));
    }

    static Outcome blocking(ProblemCode code, String found, String required) {
        return new Outcome(Status.BLOCKING, found, code, required);
    }

    /** It was not answered, so nothing is known. */
    static Outcome notChecked() {
        return new Outcome(Status.NOT_CHECKED, "", null, "");
    }

    Outcome with(List<String> lines) {
        return new Outcome(status, found, code, required, String.join("\n", lines), busy);
    }

    /** The same, where nobody is asked to mend it; what blocks still does. */
    Outcome told() {
        return status == Status.SHOULD_FIX ? new Outcome(Status.INFO, found, code, required, detail, busy) : this;
    }

    Finding on(String check, String node) {
        return new Finding(
                check,
                node,
                status,
                found,
                code == null ? null : problem(code, node).detail(detail),
                List.of(),
                busy);
    }

    private Problem problem(ProblemCode problem, String node) {
        Map<String, String> args = new TreeMap<>(Map.of("node", node, "found", found, "required", required));
        return switch (status) {
            case BLOCKING -> Problem.blocking(problem, args);
            case INFO -> Problem.info(problem, args);
            default -> Problem.warning(problem, args);
        };
    }
}
