// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An error, warning or notice for the user. Its texts (found, required, why, fix) are in the text bundles under
 * {@code problem.<code>.*}, and {@code args} fill their named placeholders. Arguments never contain secrets.
 *
 * @param field the input field that it refers to, or null
 * @param args placeholder values by name ({@code {found}}, {@code {required}}, {@code {node}} and so on)
 * @param detail the redacted raw message, such as an exception message or a log line; may be empty
 */
public record Problem(
        ProblemCode code,
        Severity severity,
        @Nullable FieldPath field,
        Map<String, String> args,
        String detail,
        RetryHint retry) {

    public Problem {
        args = java.util.Collections.unmodifiableMap(new TreeMap<>(args));
    }

    public static Problem blocking(ProblemCode code, Map<String, String> args) {
        return new Problem(code, Severity.BLOCKING, null, args, "", RetryHint.AFTER_FIX);
    }

    public static Problem warning(ProblemCode code, Map<String, String> args) {
        return new Problem(code, Severity.SHOULD_FIX, null, args, "", RetryHint.AFTER_FIX);
    }

    public static Problem info(ProblemCode code, Map<String, String> args) {
        return new Problem(code, Severity.INFO, null, args, "", RetryHint.AFTER_FIX);
    }

    public Problem withField(FieldPath newField) {
        return new Problem(code, severity, newField, args, detail, retry);
    }

    public Problem withArg(String name, String value) {
        Map<String, String> newArgs = new TreeMap<>(args);
        newArgs.put(name, value);
        return new Problem(code, severity, field, newArgs, detail, retry);
    }

    public Problem withDetail(String newDetail) {
        return new Problem(code, severity, field, args, newDetail, retry);
    }

    public Problem withRetry(RetryHint newRetry) {
        return new Problem(code, severity, field, args, detail, newRetry);
    }

    /**
     * Returns a warning instead if the problem is transient. A trial run must not block the user on a failure that a
     * retry may resolve.
     */
    public Problem downgradeIfTransient() {
        return retry == RetryHint.SOON ? new Problem(code, Severity.SHOULD_FIX, null, args, detail, retry) : this;
    }

    public boolean isBlocking() {
        return severity == Severity.BLOCKING;
    }

    public ProblemException asException() {
        return new ProblemException(this);
    }
}
