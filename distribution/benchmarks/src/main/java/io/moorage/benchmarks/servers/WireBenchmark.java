package io.moorage.benchmarks.servers;

import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.cluster.LinkedAgent;
import io.moorage.benchmarks.cluster.WireFramework;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.wire.Encoding;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Trivial tasks that a scheduler launches over Mesos' HTTP API on simulated agents, until each is known to run. */
public final class WireBenchmark {
    private static final int CALLS = 5_000;
    private static final int KILLS = 500;
    /** Rounds that are not counted: code that runs in them is not compiled yet. */
    private static final int WARM_UP = 2;
    /** An agent has this many times what its share of the tasks takes. */
    private static final double SPARE = 1.5;

    private static final LinkedAgent.Watcher UNTIL_TOLD = new LinkedAgent.Watcher() {
        @Override
        public void launched(TaskId taskId, Instant at) {}

        @Override
        public void over(TaskId taskId) {}

        @Override
        public boolean goOn() {
            return true;
        }
    };

    private final BenchMaster master;
    private final Report report;

    public WireBenchmark(BenchMaster master, Report report) {
        this.master = master;
        this.report = report;
    }

    public void measure(int tasks, int rounds, int agents) throws IOException, InterruptedException {
        double share = SPARE * tasks / agents;
        var resources = Resources.of(share * WireFramework.CPUS, share * WireFramework.MEM_MIB, 1);
        var client = master.endpoint().newClient();
        try {
            var simulated = IntStream.range(0, agents)
                    .mapToObj(i ->
                            LinkedAgent.connect(client, master.endpoint(), "simulated-" + i, resources, UNTIL_TOLD))
                    .toList();
            var loads = List.of(new Load(Encoding.PROTOBUF, simulated), new Load(Encoding.JSON, simulated));
            for (int round = 0; round < WARM_UP + rounds; round++) {
                for (var load : loads) {
                    load.live(tasks, round >= WARM_UP);
                }
                report.progress("rounds", round + 1, WARM_UP + rounds);
            }
            for (var load : loads) {
                load.report(tasks);
            }
        } finally {
            client.shutdownNow(); // and with it the agents
        }
    }

    /** Frameworks of one encoding. Those of the two take turns, so that neither finds its code compiled by the other. */
    private final class Load {
        private final Encoding encoding;
        private final String name;
        private final List<LinkedAgent> agents;
        private final Figures launches = new Figures();
        private final Figures kills = new Figures();
        private final Figures ends = new Figures();
        private double launchCpuSeconds;
        private double endCpuSeconds;

        Load(Encoding encoding, List<LinkedAgent> agents) {
            this.encoding = encoding;
            this.agents = agents;
            name = encoding.name().toLowerCase(Locale.ROOT);
        }

        void live(int tasks, boolean counts) throws IOException, InterruptedException {
            try (var framework = new WireFramework(master.endpoint(), encoding)) {
                double cpuBefore = master.figures().cpuSeconds();
                long from = System.nanoTime();
                framework.launch(tasks);
                long running = System.nanoTime();
                double cpuRunning = master.figures().cpuSeconds();
                framework.killOneByOne(kills(tasks));
                long killed = System.nanoTime();
                double cpuKilled = master.figures().cpuSeconds();
                agents.forEach(agent -> agent.endTasks(framework.id()));
                framework.awaitEnds();
                if (counts) {
                    launches.add(running - from);
                    kills.add(killed - running);
                    ends.add(System.nanoTime() - killed);
                    launchCpuSeconds += cpuRunning - cpuBefore;
                    endCpuSeconds += master.figures().cpuSeconds() - cpuKilled;
                }
            }
        }

        void report(int tasks) throws IOException, InterruptedException {
            report("Tasks", "tasks reported running", "per launch", launches, launchCpuSeconds, tasks);
            report("Ends", "tasks reported terminal", "per termination", ends, endCpuSeconds, tasks - kills(tasks));
            rate("Kills", "sequential kills", kills(tasks) / (kills.quantile(0.5) / 1e3));
            try (var framework = new WireFramework(master.endpoint(), encoding)) {
                framework.callOneByOne(CALLS);
                long from = System.nanoTime();
                framework.callOneByOne(CALLS);
                rate("Calls", "sequential calls on one connection", CALLS / ((System.nanoTime() - from) / 1e9));
            }
        }

        private static int kills(int tasks) {
            return Math.min(KILLS, tasks / 2);
        }

        private void report(String key, String what, String one, Figures times, double cpuSeconds, int tasks) {
            rate(key, what, tasks / (times.quantile(0.5) / 1e3));
            report.single(
                    name + key + "CpuMicros",
                    "master CPU " + one + ", " + name,
                    1e6 * cpuSeconds / times.count() / tasks,
                    "µs");
        }

        private void rate(String key, String what, double perSecond) {
            report.single(name + key + "PerSecond", what + ", " + name, perSecond, "1/s");
        }
    }
}
