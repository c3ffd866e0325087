// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import dev.hearth.domain.message.Message;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An error, warning or notice for the user. Its texts (found, required, why, fix) are in the text bundles under
 * {@code problem.<code>.*}, and {@code args} fill their named placeholders. Arguments never contain secrets.
 *
 * @param field the input field that it refers to, or null
 * @param args placeholder values by name ({@code {found}}, {@code {required}}, {@code {node}} and so on)
 * @param messageArgs the arguments that are translated for display; {@code args} has their English text
 * @param detail the redacted raw message, such as an exception message or a log line; may be empty
 */
public record Problem(
        ProblemCode code,
        Severity severity,
        @Nullable FieldPath field,
        Map<String, String> args,
        Map<String, Message> messageArgs,
        String detail,
        RetryHint retry) {

    public Problem {
        args = java.util.Collections.unmodifiableMap(new TreeMap<>(args));
        messageArgs = Map.copyOf(messageArgs);
    }

    public static Problem blocking(ProblemCode code, Map<String, String> args) {
        return new Problem(code, Severity.BLOCKING, null, args, Map.of(), "", RetryHint.AFTER_FIX);
    }

    public static Problem warning(ProblemCode code, Map<String, String> args) {
        return new Problem(code, Severity.SHOULD_FIX, null, args, Map.of(), "", RetryHint.AFTER_FIX);
    }

    public static Problem info(ProblemCode code, Map<String, String> args) {
        return new Problem(code, Severity.INFO, null, args, Map.of(), "", RetryHint.AFTER_FIX);
    }

    public Problem withField(FieldPath newField) {
        return new Problem(code, severity, newField, args, messageArgs, detail, retry);
    }

    public Problem withArg(String name, String value) {
        return withArg(name, Message.verbatim(value));
    }

    public Problem withArg(String name, Message value) {
        Map<String, String> newArgs = new TreeMap<>(args);
        newArgs.put(name, value.english());
        Map<String, Message> newMessages = new TreeMap<>(messageArgs);
        if (value instanceof Message.Verbatim) {
            newMessages.remove(name);
        } else {
            newMessages.put(name, value);
        }
        return new Problem(code, severity, field, newArgs, newMessages, detail, retry);
    }

    public Problem withDetail(String newDetail) {
        return new Problem(code, severity, field, args, messageArgs, newDetail, retry);
    }

    public Problem withSeverity(Severity newSeverity) {
        return new Problem(code, newSeverity, field, args, messageArgs, detail, retry);
    }

    public Problem withRetry(RetryHint newRetry) {
        return new Problem(code, severity, field, args, messageArgs, detail, newRetry);
    }

    /**
     * Returns a warning instead if the problem is transient. A trial run must not block the user on a failure that a
     * retry may resolve.
     */
    public Problem downgradeIfTransient() {
        return retry == RetryHint.SOON
                ? new Problem(code, Severity.SHOULD_FIX, null, args, messageArgs, detail, retry)
                : this;
    }

    public boolean isBlocking() {
        return severity == Severity.BLOCKING;
    }

    public ProblemException asException() {
        return new ProblemException(this);
    }
}
