// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.run.StepStatus;
import dev.hearth.text.EvidenceText;
import dev.hearth.text.StepText;
import dev.hearth.text.Texts;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** What people read of a plan: titles and whys; where there is no text, the plan's own words. */
public final class PlanWords {
    private final Texts texts;
    /** Text key of what a step is that nothing was heard of. */
    private final String waiting;

    /** For runs, in which such a step waits. */
    public PlanWords(Texts texts) {
        this(texts, "status.waiting");
    }

    private PlanWords(Texts texts, String waiting) {
        this.texts = texts;
        this.waiting = waiting;
    }

    /** For looks, in which nothing waits: such a step was not looked at. */
    public static PlanWords forLooks(Texts texts) {
        return new PlanWords(texts, "status.unseen");
    }

    public Texts texts() {
        return texts;
    }

    public String component(String component) {
        return orElse("component." + component, component);
    }

    /** A part of a component is called by what it does where a text says that; a further one has a number else. */
    public String group(Group group) {
        String title = component(group.component());
        String part = "part." + group.begins();
        return texts.has(part)
                ? texts.get(part)
                : group.part() == 1
                        ? title
                        : texts.get("graph.part", Map.of("title", title, "part", Integer.toString(group.part())));
    }

    /** With its lane, for where no picture shows it. */
    public String groupInLane(Group group) {
        return texts.get("graph.group", Map.of("title", group(group), "lane", lane(group.lane())));
    }

    public String lane(String lane) {
        return lane.equals(GraphModel.CLUSTER) ? texts.get("graph.lane.cluster") : lane;
    }

    public String step(StepInfo info) {
        return new StepText(texts).step(info.id().value());
    }

    /** As {@link #step} with the node that it works on. */
    public String stepInLane(StepInfo info) {
        String node = info.node();
        return node == null ? step(info) : texts.get("graph.group", Map.of("title", step(info), "lane", node));
    }

    /** @param why an edge's, with or without the {@code edge.} of its text key */
    public String why(String why) {
        return new StepText(texts).why(why);
    }

    public String status(StepStatus status) {
        return texts.get(
                status == StepStatus.WAITING
                        ? waiting
                        : "status." + status.name().toLowerCase(Locale.ROOT));
    }

    /** The same for where there is little room. */
    public String brief(StepStatus status) {
        return status == StepStatus.SATISFIED ? texts.get("graph.satisfied") : status(status);
    }

    /** Shorter still, for the box itself: how many are ready is said while that changes. */
    String brief(GroupState state) {
        String status = brief(state.status());
        boolean counts = state.total() > 1 && state.status().running();
        return counts
                ? texts.get(
                        "graph.state.brief",
                        Map.of(
                                "status",
                                status,
                                "ready",
                                Integer.toString(state.ready()),
                                "total",
                                Integer.toString(state.total())))
                : status;
    }

    /** All that a box with so many steps may have to say. */
    List<String> states(int steps) {
        return Stream.concat(
                        Stream.of(held()),
                        Arrays.stream(StepStatus.values()).map(status -> brief(new GroupState(status, steps, steps))))
                .toList();
    }

    public String state(GroupState state) {
        String status = brief(state.status());
        return state.total() == 1
                ? status
                : texts.get(
                        "graph.state",
                        Map.of(
                                "status",
                                status,
                                "ready",
                                Integer.toString(state.ready()),
                                "total",
                                Integer.toString(state.total())));
    }

    /** @param cause title of the problem that seems to hinder a wait */
    public String hindered(String cause) {
        return texts.get("status.hindered", Map.of("cause", cause));
    }

    /** As {@link #hindered}, where there is room for a word alone. */
    public String held() {
        return texts.get("status.held");
    }

    /** @param evidence or a reason, as a step says it */
    public String said(String evidence) {
        return EvidenceText.of(evidence, texts);
    }

    public String change(Change change) {
        String verb = texts.get("verb." + change.verb().name().toLowerCase(Locale.ROOT));
        return texts.get("graph.change", Map.of("verb", verb, "subject", said(change.subject())));
    }

    /** As a stopwatch shows it: {@code 1:05}, or {@code 1:02:03} from an hour on. */
    public static String watch(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        return seconds < 3600
                ? "%d:%02d".formatted(seconds / 60, seconds % 60)
                : "%d:%02d:%02d".formatted(seconds / 3600, seconds / 60 % 60, seconds % 60);
    }

    private String orElse(String key, String words) {
        return texts.has(key) ? texts.get(key) : words;
    }
}
