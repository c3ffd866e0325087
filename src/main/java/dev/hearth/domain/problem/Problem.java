// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import dev.hearth.domain.message.LocalizableMessage;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An error, warning or notice for the user. Its texts are in the text bundles under {@code problem.<code>.*}:
 * {@code found} (what was observed), {@code required} (what is expected), {@code why} and {@code fix}. The {@code args}
 * fill their named placeholders and never contain secrets.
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
        Map<String, LocalizableMessage> messageArgs,
        String detail,
        RetryHint retry) {

    public Problem {
        args = Collections.unmodifiableMap(new TreeMap<>(args));
        messageArgs = Map.copyOf(messageArgs);
    }

    public static Problem blocking(ProblemCode code) {
        return blocking(code, Map.of());
    }

    public static Problem blocking(ProblemCode code, Map<String, String> args) {
        return new Problem(code, Severity.BLOCKING, null, args, Map.of(), "", RetryHint.AFTER_FIX);
    }

    public static Problem warning(ProblemCode code) {
        return warning(code, Map.of());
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

    /** Adds the value's string form, such as a path, an address or a number, as an untranslated argument. */
    public Problem withArg(String name, Object value) {
        return withArg(name, LocalizableMessage.verbatim(value));
    }

    /** Adds a comma-separated list as an untranslated argument. */
    public Problem withArg(String name, Collection<String> items) {
        return withArg(name, String.join(", ", items));
    }

    public Problem withArg(String name, LocalizableMessage value) {
        Map<String, String> newArgs = new TreeMap<>(args);
        newArgs.put(name, value.english());
        Map<String, LocalizableMessage> newMessages = new TreeMap<>(messageArgs);
        if (value instanceof LocalizableMessage.Verbatim) {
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
     * Returns this problem as a warning if it is transient, and unchanged otherwise. A check made ahead of the real run
     * must not block the user on a failure that a retry may resolve.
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

    public ProblemException asException(@Nullable Throwable cause) {
        return new ProblemException(this, cause);
    }
}
