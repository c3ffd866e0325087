// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.port.PlanFileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that docs/plan-file.md matches the code. */
class PlanFileDocumentationIT {
    private static final Path DOCUMENT = Path.of("docs/plan-file.md");

    static List<Arguments> sections() {
        return List.of(
                Arguments.of("At the top", PlanFileKeys.ROOT),
                Arguments.of("network", PlanFileKeys.NETWORK),
                Arguments.of("ssh", PlanFileKeys.SSH),
                Arguments.of("nodes", PlanFileKeys.NODE),
                Arguments.of("certificates", PlanFileKeys.CERTIFICATES),
                Arguments.of("certificates.route53", PlanFileKeys.ROUTE53),
                Arguments.of("certificates.rfc2136", PlanFileKeys.RFC2136),
                Arguments.of("git", PlanFileKeys.GIT),
                Arguments.of("recovery", PlanFileKeys.RECOVERY),
                Arguments.of("services", PlanFileKeys.SERVICE),
                Arguments.of("argo-cd", PlanFileKeys.ARGO_CD),
                Arguments.of("advanced", PlanFileKeys.ADVANCED));
    }

    @ParameterizedTest
    @MethodSource("sections")
    void documentsExactlyTheSupportedKeys(String heading, List<String> keys) throws Exception {
        String document = Files.readString(DOCUMENT);
        String section = document.substring(document.indexOf("\n## " + heading + "\n") + 1)
                .split("\n## ", -1)[0];
        assertEquals(
                keys,
                Pattern.compile("^\\| `([^`]+)` \\| \\S", Pattern.MULTILINE)
                        .matcher(section)
                        .results()
                        .map(row -> row.group(1))
                        .toList());
    }

    @Test
    void exampleParsesWithoutProblems(@TempDir Path folder) throws Exception {
        MatchResult example = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(DOCUMENT))
                .results()
                .findFirst()
                .orElseThrow();
        PlanFileStore.ReadResult result =
                new YamlPlanFiles().read(Files.writeString(folder.resolve("plan.yaml"), example.group(1)));
        assertEquals(List.of(), result.problems());
        assertFalse(result.draft().nodes().isEmpty());
    }
}
