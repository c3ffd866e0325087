// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.component.ComponentHealth;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.i18n.HealthText;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Formats the health of the components for {@code hearth status}. */
final class ComponentHealthReport {
    /** Faults that running the plan again fixes or explains. */
    private static final Set<ProblemCode> REPAIRABLE = Set.of(
            ProblemCode.WORKLOAD_MISSING,
            ProblemCode.METALLB_NOT_CONFIGURED,
            ProblemCode.VIP_UNREACHABLE,
            ProblemCode.WILDCARD_NOT_READY,
            ProblemCode.WILDCARD_RENEWAL_OVERDUE,
            ProblemCode.K3S_CERTIFICATES_EXPIRING);

    /** Variants of those faults that a repair does not fix. */
    private static final Set<String> MANUAL_VARIANTS = Set.of("packaged", "adopted");

    private final List<ComponentHealth> components;
    private final Texts texts;

    ComponentHealthReport(ClusterHealth health, Texts texts) {
        this.components = health.components();
        this.texts = texts;
    }

    /** Returns one line per component, then each problem and warning with its fix, then what was not checked. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (ComponentHealth component : components) {
            lines.add((pad(component, this::name)
                            + pad(component, each -> HealthText.state(each.state(), texts))
                            + pad(component, each -> each.version().isEmpty() ? "-" : each.version())
                            + texts.get(component.keyFigure()))
                    .stripTrailing());
        }
        for (ComponentHealth component : components) {
            component.problems().forEach(problem -> lines.addAll(describe("health.cause", component, problem)));
        }
        for (ComponentHealth component : components) {
            component.warnings().forEach(warning -> lines.addAll(describe("health.warning", component, warning)));
        }
        List<String> notChecked = components.stream()
                .flatMap(component -> component.notChecked().stream()
                        .map(check -> texts.get(
                                "health.not-checked", Map.of("component", name(component), "check", texts.get(check)))))
                .toList();
        if (!notChecked.isEmpty()) {
            lines.add("");
            lines.addAll(notChecked);
        }
        return lines;
    }

    private List<String> describe(String headingKey, ComponentHealth component, Problem problem) {
        ProblemText text = ProblemText.of(problem, texts);
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add(texts.get(headingKey, Map.of("component", name(component), "cause", text.title())));
        lines.add("    " + texts.get("cli.found") + " " + text.found());
        text.detail().lines().forEach(line -> lines.add("      " + line));
        lines.add("    " + texts.get("cli.fix") + " " + text.fix());
        return lines;
    }

    /** Returns the command to run next, or empty if no component has a fault. */
    Optional<String> nextCommand(Path plan) {
        return components.stream()
                .filter(component -> component.state().isFaulty())
                .findFirst()
                .map(component -> component.problems().getFirst())
                .map(problem -> texts.get(
                        isRepairable(problem) ? "cli.status.next.repair" : "cli.status.next.check",
                        Map.of("file", plan.toString())));
    }

    private static boolean isRepairable(Problem problem) {
        return REPAIRABLE.contains(problem.code())
                && !MANUAL_VARIANTS.contains(problem.args().getOrDefault("code", ""));
    }

    private String name(ComponentHealth component) {
        return texts.get(component.id().nameKey());
    }

    private String pad(ComponentHealth component, Function<ComponentHealth, String> column) {
        int width =
                components.stream().map(column).mapToInt(String::length).max().orElse(0);
        String cell = column.apply(component);
        return cell + " ".repeat(width - cell.length() + 2);
    }
}
