package io.moorage.benchmarks.offers;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.offer.Allocators;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/** Measures passes of the planner in which every framework has waiting work, searches for room and finds none. */
final class PlanningBenchmark {
    private static final int WARM_UP = 10;
    private static final int ROUNDS = 20;

    /** Longer than the planner rests between two passes. */
    private static final Duration BETWEEN = Duration.ofSeconds(10);

    private final Report report;
    private final OfferBenchmark.Load load;

    PlanningBenchmark(Report report, OfferBenchmark.Load load) {
        this.report = report;
        this.load = load;
    }

    void measure() {
        report.put("workload", load.workload().name());
        report.put("agents", load.agents());
        report.put("frameworks", load.frameworks());
        var bench =
                new OfferBench(Allocators.bundled(new DrfAllocator()), OfferBench.CONFIG.sharingFairlyAfter(BETWEEN));
        // Only the first half of the frameworks get tasks, so the others are below their fair shares.
        int owners = (load.frameworks() + 1) / 2;
        IntStream.rangeClosed(1, owners).forEach(i -> bench.subscribe(i, role(i)));
        IntStream.rangeClosed(1, load.agents()).forEach(i -> bench.register(i, true));
        IntStream.rangeClosed(owners + 1, load.frameworks()).forEach(i -> bench.subscribe(i, role(i)));
        var since = bench.now();
        IntStream.rangeClosed(1, load.frameworks()).forEach(i -> demand(bench, i, since));
        var passes = new Figures();
        int rounds = load.rounds() > 0 ? load.rounds() : ROUNDS;
        for (int round = -WARM_UP; round < rounds; round++) {
            demand(bench, 1, since);
            long from = System.nanoTime();
            bench.pass(BETWEEN);
            if (round >= 0) {
                passes.add(System.nanoTime() - from);
            }
        }
        report.put("demandsJudged", bench.remedies());
        report.latency("pass_", "planning pass", passes);
    }

    private static Role role(int number) {
        return new Role("role" + number);
    }

    private static void demand(OfferBench bench, int number, Instant since) {
        var demand = Demand.of("work", role(number), Shape.of(Resources.of(12, 1024, 0), 100), since);
        bench.call(number, List.of(new SchedulerCall.ReportDemand(List.of(demand), List.of(), false)));
    }
}
