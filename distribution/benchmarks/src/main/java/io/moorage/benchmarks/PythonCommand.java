package io.moorage.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.benchmarks.cluster.Jobs;
import io.moorage.benchmarks.cluster.StoreCluster;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.MasterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code moor bench python}. Jobs with and without an environment alternate on one agent, and all run {@code true}. */
@Command(
        name = "python",
        description = "Measure what a cached Python environment adds to the launch of a task. Needs python3.")
final class PythonCommand extends BenchCommand.WithData {
    private static final String JOBS = "/moorage/v1/batch";
    private static final int WARM_UP_ROUNDS = 20;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);
    private static final Duration REGISTRATION_POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration JOB_MAX = Duration.ofMinutes(1);

    @Option(names = "--rounds", paramLabel = "N", description = "jobs of each kind (default: 100)")
    private int rounds = 100;

    @Override
    void measure(Report report) throws Exception {
        if (rounds < 1 || rounds > 10_000) {
            throw invalid("Specify 1 to 10,000 rounds.");
        }
        try (var cluster = new StoreCluster(data, invocation())) {
            cluster.start(tls(report), 1024);
            var python = install(cluster);
            var plain = new Figures();
            var cached = new Figures();
            for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
                long without = run(cluster.master(), "plain" + round, Optional.empty());
                long with = run(cluster.master(), "cached" + round, Optional.of(python));
                if (round >= 0) {
                    plain.add(without);
                    cached.add(with);
                    report.progress("rounds", round + 1, rounds);
                }
            }
            report.latency("plain", "job without an environment", plain);
            report.latency("cached", "job with a cached environment", cached);
            report.single("addedMillis", "difference of medians", cached.quantile(0.5) - plain.quantile(0.5), "ms");
        }
    }

    /** A launch reads none of the packages, so the requirements are empty and need no index. */
    private static JsonNode install(StoreCluster cluster) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (cluster.master().get("/master/slaves").json().path("slaves").size() < StoreCluster.AGENTS.size()) {
            if (System.nanoTime() - start > JOB_MAX.toNanos()) {
                throw new IOException("The agents did not register. Use --data DIR to keep the logs.");
            }
            Thread.sleep(REGISTRATION_POLL_INTERVAL);
        }
        var file = Files.createFile(cluster.folder().resolve("requirements.txt"));
        var agent = "hostname:IS:" + StoreCluster.AGENTS.getFirst();
        cluster.moor("batch", "run", "--id=first", "--cpus=0.1", "--constraint=" + agent, "--python=" + file, "true");
        return cluster.master().get(JOBS + "/first").json().at("/definition/python");
    }

    /** Returns the nanoseconds from the submission until the job has succeeded. */
    private static long run(MasterClient master, String id, Optional<JsonNode> python)
            throws IOException, InterruptedException {
        var job = Jobs.of(id, "true");
        job.putArray("constraints").addArray().add("hostname").add("IS").add(StoreCluster.AGENTS.getFirst());
        python.ifPresent(field -> job.set("python", field));
        long start = System.nanoTime();
        master.put(Jobs.SUBMIT, job).orFail("Cannot submit job '%s'.".formatted(id), "Check the master's log.");
        while (!master.get(JOBS + "/" + id + "/status")
                .json()
                .at("/job/state")
                .asText()
                .equals("succeeded")) {
            if (System.nanoTime() - start > JOB_MAX.toNanos()) {
                throw new IOException("Job '%s' did not succeed. Use --data DIR to keep the logs.".formatted(id));
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return System.nanoTime() - start;
    }
}
