package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.endtoend.CronChecker.Job;
import io.moorage.endtoend.CronChecker.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Submits the jobs and creates the partitions of {@link CronFaultsTest}. */
final class CronFaultDriver {
    private static final long HEAD_START = 10_000;
    private static final long PARTITION_MILLIS = 25_000;
    private static final int JOBS_PER_PHASE = 6;

    /** The master that is cut off. The agent always reaches the majority, or no scheduler could pass. */
    private enum Partition {
        LEADER,
        STANDBY,
        LEADER_FROM_STANDBYS
    }

    private final Random random = new Random(1);
    private final List<Job> jobs = new ArrayList<>();
    private final Path runLog;
    private final FaultNetwork network;
    private final FaultClient client;

    private CronFaultDriver(Path home, String namespacePrefix) throws Exception {
        runLog = Files.createFile(home.resolve("runs"));
        network = new FaultNetwork(namespacePrefix);
        var cluster = new FaultCluster(home, network);
        client = cluster.start();
        // A launch that is lost with its leader must be retried within epsilon, which is below the default delay.
        cluster.awaitMoor("plugin restart cron --set failure_retry=0");
        FaultCluster.await(
                "the agent registers",
                () -> client.get(0, "/moorage/v1/state")
                        .filter(state -> !state.path("agents").isEmpty())
                        .isPresent());
    }

    /** Takes a directory, the prefix of the namespaces, and the partitions in order. */
    public static void main(String[] arguments) throws Exception {
        DriverProcess.cleanUpOnExit();
        new CronFaultDriver(Path.of(arguments[0]), arguments[1])
                .run(Stream.of(arguments).skip(2).map(Partition::valueOf).toList());
        System.exit(0);
    }

    private void run(List<Partition> partitions) throws Exception {
        for (var partition : partitions) {
            submitJobs(FaultNetwork.MASTERS);
            // The partition begins as a slot becomes due.
            awaitTime(jobs.getLast().start());
            long start = System.currentTimeMillis();
            var majority = FaultNetwork.others(cutOff(partition));
            submitJobs(List.of(client.leader(majority)));
            awaitTime(start + PARTITION_MILLIS);
            network.heal();
            FaultCluster.await(
                    "every master lists every acknowledged job",
                    () -> FaultNetwork.MASTERS.stream()
                            .allMatch(master -> client.get(master, "/scheduler/jobs")
                                    .filter(listed -> listed.size() == jobs.size())
                                    .isPresent()));
        }
        long healed = System.currentTimeMillis();
        awaitTime(healed
                + CronChecker.TOLERANCE
                + jobs.stream()
                        .mapToLong(job -> job.epsilon() + job.duration())
                        .max()
                        .orElseThrow());
        check();
    }

    private int cutOff(Partition partition) throws Exception {
        int leader = client.leader(FaultNetwork.MASTERS);
        var standbys = FaultNetwork.others(leader);
        System.out.printf("%d %s while master %d leads%n", System.currentTimeMillis(), partition, leader);
        int master = partition == Partition.STANDBY ? standbys.getFirst() : leader;
        if (partition == Partition.LEADER_FROM_STANDBYS) {
            network.drop(List.of(leader), standbys);
            network.drop(standbys, List.of(leader));
        } else {
            network.isolate(master);
        }
        return master;
    }

    /** Draws jobs from Jepsen's distributions, in which the windows of one job never overlap. */
    private void submitJobs(List<Integer> masters) {
        for (int i = 0; i < JOBS_PER_PHASE; i++) {
            long duration = 1000L * random.nextInt(10);
            long epsilon = 1000L * (10 + random.nextInt(20));
            long interval = duration + epsilon + CronChecker.TOLERANCE + 1000L * (1 + random.nextInt(30));
            var job = new Job(
                    "job" + jobs.size(),
                    System.currentTimeMillis() + HEAD_START,
                    1 + random.nextInt(99),
                    interval,
                    epsilon,
                    duration);
            client.create(masters.get(i % masters.size()), "/scheduler/iso8601", definition(job));
            jobs.add(job);
        }
    }

    private JsonNode definition(Job job) {
        return Json.object()
                .put("name", job.name())
                .put(
                        "schedule",
                        "R%d/%s/%s"
                                .formatted(
                                        job.count(),
                                        Instant.ofEpochMilli(job.start()),
                                        Duration.ofMillis(job.interval())))
                .put("epsilon", Duration.ofMillis(job.epsilon()).toString())
                .put("cpus", 0.1)
                .put("mem", 32)
                .put("disk", 1)
                .put(
                        "command",
                        "exec >>'%s'; run=\"$CHRONOS_JOB_NAME $CHRONOS_JOB_RUN_TIME $(date +%%s%%3N)\"; echo $run; sleep %d; echo $run end"
                                .formatted(runLog, job.duration() / 1000));
    }

    private void check() throws IOException {
        long readAt = System.currentTimeMillis();
        var lines = Files.readAllLines(runLog);
        var runs = new ArrayList<Run>();
        for (var line : lines) {
            var words = line.split(" ", -1);
            if (words.length == 3) {
                runs.add(new Run(
                        words[0], Long.parseLong(words[1]), Long.parseLong(words[2]), lines.contains(line + " end")));
            }
        }
        System.out.printf(
                "%d jobs, %d targets, %d runs, at most %d ms late%n",
                jobs.size(),
                jobs.stream().flatMapToLong(job -> job.targets(readAt)).count(),
                runs.size(),
                runs.stream().mapToLong(run -> run.start() - run.slot()).max().orElse(0));
        assertThat(violations(runs, readAt)).isEmpty();
        assertThat(violations(runs.subList(1, runs.size()), readAt))
                .as("violations of the same history without its first run")
                .hasSize(1);
    }

    private List<String> violations(List<Run> runs, long readAt) {
        return jobs.stream()
                .flatMap(job -> CronChecker.check(job, runs, readAt).stream())
                .toList();
    }

    private static void awaitTime(long millis) {
        FaultCluster.await("the schedule advances", () -> System.currentTimeMillis() >= millis);
    }
}
