// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.problem.Severity;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of a problem.
 *
 * @param argMessages the keys and arguments of those {@code args} that are messages
 */
record ProblemJson(
        String code,
        Severity severity,

        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET) @Nullable
        String field,

        Map<String, String> args,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, JsonNode> argMessages,

        String detail,
        RetryHint retry) {

    static ProblemJson of(Problem problem) {
        Map<String, JsonNode> messages = new TreeMap<>();
        problem.messageArgs().forEach((name, message) -> messages.put(name, MessageJson.write(message)));
        FieldPath field = problem.field();
        return new ProblemJson(
                problem.code().id(),
                problem.severity(),
                field == null ? null : field.path(),
                problem.args(),
                messages,
                problem.detail(),
                problem.retry());
    }

    /**
     * Returns the problem. A code from a newer version becomes UNEXPECTED with the code as an argument, because the
     * fact of the failure matters more than its kind.
     */
    Problem toProblem() {
        Optional<ProblemCode> known = Stream.of(ProblemCode.values())
                .filter(each -> each.id().equals(code))
                .findFirst();
        Map<String, LocalizableMessage> messages = new TreeMap<>();
        argMessages.forEach((name, json) -> MessageJson.read(json).ifPresent(message -> messages.put(name, message)));
        Problem problem = new Problem(
                known.orElse(ProblemCode.UNEXPECTED),
                severity,
                field == null ? null : FieldPath.of(field),
                args,
                messages,
                detail,
                retry);
        return known.isPresent() ? problem : problem.withArg("code", code);
    }
}
