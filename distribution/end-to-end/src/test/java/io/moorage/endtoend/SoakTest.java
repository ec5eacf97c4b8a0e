package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs a {@link MultiHostCluster} under churn, with a random fault every minute. The README lists the options. */
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("full")
@Tag("soak")
class SoakTest {
    private static final Duration ROUND = Duration.ofMinutes(1);

    private final long seed = Long.getLong("moorage.soak.seed", new Random().nextLong());
    private final Random random = new Random(seed);
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(8);
    private final List<Future<?>> churn = new ArrayList<>();
    private MultiHostCluster cluster;
    private ClusterApi api;
    private List<SoakActivity> activities;

    @AfterEach
    void stop() throws Exception {
        threads.shutdownNow();
        cluster.stop();
    }

    @Test
    void shouldLoseNothingRepeatNothingAndKeepWorking(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        System.out.printf("Seed %d; a failure keeps the logs and data in %s%n", seed, directory);
        cluster = new MultiHostCluster(directory);
        cluster.start();
        api = new ClusterApi(cluster);
        activities = List.of(
                new SoakServices(api),
                new SoakTraffic(cluster.team()),
                new SoakNames(api, new RunLog(directory.resolve("name-requests")), cluster.agents()),
                new SoakWrites(api),
                new SoakCron(api, new RunLog(directory.resolve("cron-runs"))),
                new SoakBatch(api, new RunLog(directory.resolve("batch-runs"))),
                new SoakVolume(api, new RunLog(directory.resolve("volume-writes"))));
        for (var activity : activities) {
            activity.start();
            long pace = activity.pace().toMillis();
            churn.add(threads.scheduleWithFixedDelay(activity::step, pace, pace, TimeUnit.MILLISECONDS));
        }

        for (var fault : faults(Integer.getInteger("moorage.soak.minutes", 20))) {
            runRound(fault);
        }
        verify(SoakFault.Damage.NONE);

        activities.forEach(activity -> System.out.println("Checked " + activity.summary()));
    }

    /** Draws without replacement, so that every fault occurs before any occurs twice. */
    private List<SoakFault> faults(int count) {
        var only = System.getProperty("moorage.soak.only");
        var deck = new ArrayList<>(
                only == null
                        ? List.of(SoakFault.values())
                        : Stream.of(only.split(",", -1)).map(SoakFault::valueOf).toList());
        var faults = new ArrayList<SoakFault>();
        while (faults.size() < count) {
            Collections.shuffle(deck, random);
            faults.addAll(deck);
        }
        return faults.subList(0, count);
    }

    private void runRound(SoakFault fault) throws Exception {
        long start = System.nanoTime();
        long term = awaitWholeCluster();
        System.out.printf("%s %s in term %d%n", Instant.now(), fault, term);

        var damage = fault.inject(cluster, api.leader(), random);

        long laterTerm = awaitWholeCluster();
        verify(damage);
        if (!fault.affectsLeader()) {
            assertThat(laterTerm).as("the term after " + fault).isEqualTo(term);
        }
        // Nothing needs this time to pass; it only spaces the faults.
        Thread.sleep(Math.max(0, ROUND.minusNanos(System.nanoTime() - start).toMillis()));
    }

    /** Waits until every master is ready and every agent is connected, and returns the Raft term. */
    private long awaitWholeCluster() {
        FaultCluster.await(
                "every master is ready",
                () -> cluster.masters().stream()
                        .allMatch(master ->
                                api.send(master, "GET", "/moorage/v1/ready", "").ok()));
        api.await(
                "/moorage/v1/state",
                "every agent is connected",
                state -> state.path("agents")
                                .valueStream()
                                .filter(agent -> agent.path("connected").asBoolean())
                                .count()
                        == cluster.agents().size());
        var term = api.read("/moorage/v1/masters").path("term").asLong();
        assertThat(term).isPositive();
        return term;
    }

    private void verify(SoakFault.Damage damage) throws Exception {
        for (var activity : activities) {
            for (var steps : churn) {
                if (steps.isDone()) {
                    // Throws the failure that ended them.
                    steps.get();
                }
            }
            activity.verify(damage);
        }
        cluster.assertCleanLogs();
    }
}
