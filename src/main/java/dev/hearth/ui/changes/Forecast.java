// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.engine.plan.Past;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.port.Supplies;
import dev.hearth.text.BudgetText;
import dev.hearth.ui.Workbench.Prepared;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * How long a run will take, as a range: what was measured narrows it, what was not is given room.
 *
 * @param all from beginning to end
 * @param outside how much of that waits for whoever signs the certificate, and for DNS
 * @param steps that have something to do
 * @param known how many of these were done before
 * @param runs in how many earlier runs
 */
public record Forecast(Span all, Span outside, int steps, int known, int runs) {
    /** Bytes a second of a slow and of a quick line at home: 10 and 200 Mbit/s. */
    static final long SLOW = 1_250_000;

    static final long QUICK = 25_000_000;

    /** How often a step asks something of a machine and waits for it: to look, to act, and to look again. */
    private static final int ANSWERS = 10;

    /**
     * In tenths of what is usual: three servers in the lab took 5 and certificates 14, and a slow card takes longer
     * than the lab.
     */
    private static final int QUICKLY = 5;

    private static final int SLOWLY = 18;
    private static final Set<String> OUTSIDE = Set.of(BudgetText.STEP, BudgetText.TRIAL, BudgetText.REHEARSAL);

    /** @param most not less than the least */
    public record Span(Duration least, Duration most) {
        static final Span NOTHING = new Span(Duration.ZERO, Duration.ZERO);

        /** In tenths. */
        private static Span around(Duration time, int least, int most) {
            return new Span(
                    time.multipliedBy(least).dividedBy(10),
                    time.multipliedBy(most).dividedBy(10));
        }

        private Span upTo(Duration more) {
            return new Span(least, most.plus(more));
        }

        private Span later(Duration more) {
            return new Span(least.plus(more), most.plus(more));
        }
    }

    /** @param supplies empty while they are not known */
    public static Forecast of(Prepared prepared, Dry dry, Optional<Supplies> supplies) {
        Plan plan = prepared.plan();
        int[] steps = IntStream.range(0, plan.size())
                .filter(step -> !dry.right().containsKey(plan.info(step).id()))
                .toArray();
        Span[] spans = new Span[plan.size()];
        Span[] home = new Span[plan.size()];
        boolean asks = prepared.spec().platform() != null
                && prepared.spec().platform().certificates() instanceof CertificateSource.Acme;
        Arrays.fill(spans, Span.NOTHING);
        Arrays.fill(home, Span.NOTHING);
        for (int step : steps) {
            spans[step] = span(plan.info(step), plan.past(step), supplies);
            home[step] = asks && OUTSIDE.contains(plan.info(step).id().value()) ? Span.NOTHING : spans[step];
        }
        Span all = longest(plan, spans);
        Span alone = longest(plan, home);
        Span outside = new Span(all.least().minus(alone.least()), all.most().minus(alone.most()));
        int known = (int)
                IntStream.of(steps).filter(step -> plan.past(step).isPresent()).count();
        int runs = IntStream.of(steps)
                .mapToObj(plan::past)
                .flatMap(Optional::stream)
                .mapToInt(Past::runs)
                .max()
                .orElse(0);
        // Earlier runs have pulled their images, and took the longer for it.
        Span pulled = steps.length > 0 && runs == 0
                ? supplies.map(Forecast::pulls).map(all::upTo).orElse(all)
                : all;
        return new Forecast(pulled, outside, steps.length, known, runs);
    }

    private static Span longest(Plan plan, Span[] spans) {
        Function<Function<Span, Duration>, Duration> way = end -> plan.longest(step -> end.apply(spans[step]));
        return new Span(way.apply(Span::least), way.apply(Span::most));
    }

    private static Span span(StepInfo info, Optional<Past> past, Optional<Supplies> supplies) {
        boolean downloads = info.node() == null && info.component().equals("downloads");
        Optional<Supplies> told = supplies.filter(known -> downloads && known.measured() && known.bytes() > 0);
        Optional<Span> measured =
                told.flatMap(known -> known.speed().map(speed -> Span.around(seconds(known.bytes(), speed), 8, 15)));
        return measured.or(() -> past.map(took -> new Span(took.least(), took.most())))
                .or(() -> told.map(known -> new Span(seconds(known.bytes(), QUICK), seconds(known.bytes(), SLOW))))
                .orElseGet(() -> Span.around(info.usually(), QUICKLY, SLOWLY)
                        .later(supplies.flatMap(Supplies::answer)
                                .map(answer -> answer.multipliedBy(ANSWERS))
                                .orElse(Duration.ZERO)));
    }

    /** How long the nodes' images take at most: steps are reckoned as on lines that are quick enough for them. */
    private static Duration pulls(Supplies supplies) {
        return seconds(supplies.pulled(), supplies.speed().orElse(SLOW));
    }

    /** All files come over the one line. */
    private static Duration seconds(long bytes, long speed) {
        return Duration.ofMillis(1000 * bytes / speed);
    }
}
