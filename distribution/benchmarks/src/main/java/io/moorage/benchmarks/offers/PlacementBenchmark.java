package io.moorage.benchmarks.offers;

import io.moorage.api.CommandInfo;
import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.Invocation;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One task on each agent a round, chosen by dominant resource fairness: by this engine and by YARN's CapacityScheduler, in turns on the same
 * machine. Here a round is a cycle of offers and an accept of each; there it is a heartbeat of each node. Counted is the CPU of the thread
 * that decides; what a network or a registry would add is left out on both sides.
 */
public final class PlacementBenchmark {
    static final int ROLES = 100;

    /** Tasks that an agent has room for: rounds that are measured and those before. */
    static final int PER_AGENT = 24;

    private static final int WARM_UP = 8;
    private static final Resources TASK = Resources.of(1, 1024, 0);

    private final Invocation invocation;
    private final Report report;
    private final OfferBench bench = new OfferBench();
    private int tasks;

    public record Load(int agents, int frameworks) {}

    public PlacementBenchmark(Invocation invocation, Report report) {
        this.invocation = invocation;
        this.report = report;
    }

    public void measure(Load load) throws IOException, InterruptedException {
        for (int i = 1; i <= load.frameworks(); i++) {
            bench.subscribe(i, new Role("q" + i % ROLES));
        }
        for (int i = 0; i < load.agents(); i++) {
            bench.register(i, Resources.of(PER_AGENT, 1024 * PER_AGENT, 0), false);
        }
        var own = new Figures();
        var peers = new Figures();
        long containers = 0;
        long placed = 0;
        try (var yarn = YarnProcess.start(invocation, load)) {
            for (int round = 0; round < PER_AGENT; round++) {
                int before = tasks;
                long nanos = round();
                var peer = yarn.round();
                if (round >= WARM_UP && tasks > before && peer.containers() > 0) {
                    own.add(nanos / (tasks - before));
                    peers.add(peer.cpuNanos() / peer.containers());
                    placed += tasks - before;
                    containers += peer.containers();
                }
                report.progress("rounds", round + 1, PER_AGENT);
            }
        }
        report.put("workload", "placements");
        report.put("peer", "YARN CapacityScheduler " + YarnProcess.VERSION);
        report.put("agents", load.agents());
        report.put("frameworks", load.frameworks());
        report.put("placed", placed);
        report.put("peerPlaced", containers);
        report.single("cpuMicrosPerTask", "Moorage: CPU per placed task", own.quantile(0.5) * 1000, "us");
        report.single("peerCpuMicrosPerTask", "YARN: CPU per placed task", peers.quantile(0.5) * 1000, "us");
        report.single("ratio", "ratio of YARN to Moorage", peers.quantile(0.5) / own.quantile(0.5), "");
    }

    /** How long it took to offer all agents and to launch one task on each. */
    private long round() {
        var threads = ManagementFactory.getThreadMXBean();
        long from = threads.getCurrentThreadCpuTime();
        bench.cycle();
        long nanos = threads.getCurrentThreadCpuTime() - from;
        var calls = new HashMap<Integer, List<SchedulerCall>>();
        bench.offered()
                .forEach((framework, offers) ->
                        calls.put(framework, offers.stream().map(this::accept).toList()));
        from = threads.getCurrentThreadCpuTime();
        for (Map.Entry<Integer, List<SchedulerCall>> entry : calls.entrySet()) {
            bench.call(entry.getKey(), entry.getValue());
        }
        nanos += threads.getCurrentThreadCpuTime() - from;
        bench.pass(Duration.ofSeconds(1));
        return nanos;
    }

    private SchedulerCall accept(Offer offer) {
        var task = TaskInfo.process(
                new TaskId("t" + tasks++), "task", offer.agentId(), TASK, CommandInfo.shell("run", Map.of()));
        return new SchedulerCall.Accept(
                List.of(offer.id()), List.of(new SchedulerCall.Launch(List.of(task))), Filters.NONE);
    }
}
