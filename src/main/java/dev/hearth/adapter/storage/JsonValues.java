// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.problem.Severity;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts the values inside events to and from JSON. A missing or mistyped value causes an IllegalArgumentException.
 */
final class JsonValues {
    private JsonValues() {}

    static String readText(JsonNode json, String key) {
        JsonNode value = json.path(key);
        if (!value.isTextual()) {
            throw new IllegalArgumentException("no text " + key);
        }
        return value.textValue();
    }

    static long readLong(JsonNode json, String key) {
        JsonNode value = json.path(key);
        if (!value.isIntegralNumber()) {
            throw new IllegalArgumentException("no number " + key);
        }
        return value.longValue();
    }

    static Duration readDuration(JsonNode json, String key) {
        return Duration.parse(readText(json, key));
    }

    /** Returns the stored form of an enum constant, such as {@code dry-run}. */
    static String toKebabCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static <E extends Enum<E>> E readEnum(Class<E> type, JsonNode json, String key) {
        return Enum.valueOf(type, toConstantName(readText(json, key)));
    }

    private static String toConstantName(String kebabCase) {
        return kebabCase.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    static ArrayNode writeStepIds(ObjectMapper mapper, List<StepId> ids) {
        ArrayNode json = mapper.createArrayNode();
        ids.forEach(id -> json.add(id.value()));
        return json;
    }

    static List<StepId> readStepIds(JsonNode json) {
        List<StepId> ids = new ArrayList<>();
        json.forEach(id -> ids.add(StepId.of(id.asText())));
        return ids;
    }

    static ArrayNode writeChanges(ObjectMapper mapper, List<PlannedChange> changes) {
        ArrayNode json = mapper.createArrayNode();
        changes.forEach(change -> json.addObject()
                .put("verb", toKebabCase(change.verb()))
                .put("subject", change.subject())
                .put("place", change.target()));
        return json;
    }

    static List<PlannedChange> readChanges(JsonNode json) {
        List<PlannedChange> changes = new ArrayList<>();
        json.forEach(change -> changes.add(new PlannedChange(
                readEnum(PlannedChange.Verb.class, change, "verb"),
                readText(change, "subject"),
                readText(change, "place"))));
        return changes;
    }

    static ObjectNode writeProblem(ObjectMapper mapper, Problem problem) {
        ObjectNode json = mapper.createObjectNode();
        json.put("code", problem.code().id()).put("severity", toKebabCase(problem.severity()));
        if (problem.field() != null) {
            json.put("field", problem.field().path());
        }
        ObjectNode args = json.putObject("args");
        problem.args().forEach(args::put);
        return json.put("detail", problem.detail()).put("retry", toKebabCase(problem.retry()));
    }

    /**
     * Reads a problem. A code from a newer version becomes UNEXPECTED with the code as an argument, because the fact of
     * the failure matters more than its kind.
     */
    static Problem readProblem(JsonNode json) {
        Map<String, String> args = new TreeMap<>();
        json.path("args")
                .properties()
                .forEach(arg -> args.put(arg.getKey(), arg.getValue().asText()));
        ProblemCode code;
        try {
            code = readEnum(ProblemCode.class, json, "code");
        } catch (IllegalArgumentException e) {
            code = ProblemCode.UNEXPECTED;
            args.put("code", readText(json, "code"));
        }
        Problem problem = new Problem(
                code,
                readEnum(Severity.class, json, "severity"),
                null,
                args,
                readText(json, "detail"),
                readEnum(RetryHint.class, json, "retry"));
        return json.has("field") ? problem.withField(FieldPath.of(readText(json, "field"))) : problem;
    }
}
