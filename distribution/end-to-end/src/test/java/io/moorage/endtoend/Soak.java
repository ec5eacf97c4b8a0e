package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs a {@link SoakCluster} under churn, with a random fault every minute. */
final class Soak {
    private static final Duration ROUND = Duration.ofMinutes(1);
    private static final Duration SAMPLES_APART_MIN = Duration.ofSeconds(6);
    private static final int SAMPLES = 36;
    /** Before this age of the cluster, histories are still filling, so only fast growth is a leak. */
    private static final Duration WARM_UP = Duration.ofMinutes(20);

    private static final int EARLY_TOLERANCE_FACTOR = 5;

    private final Random random;
    private final Path directory;
    private final SoakCluster cluster;
    /** Steps and checks may block, so each activity needs two threads. */
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(64);

    private final List<Future<?>> churn = new ArrayList<>();
    private final Set<SoakFault> injected = EnumSet.noneOf(SoakFault.class);
    private final Instant created = Instant.now();
    private List<SoakActivity> activities = List.of();

    Soak(Path directory) throws IOException, InterruptedException {
        long seed = Long.getLong("moorage.soak.seed", new Random().nextLong());
        System.out.printf("Seed %d; a failure keeps the logs and data in %s%n", seed, directory);
        random = new Random(seed);
        this.directory = directory;
        cluster = new SoakCluster(directory);
    }

    SoakCluster cluster() {
        return cluster;
    }

    void start() throws IOException {
        activities = cluster.start();
        for (var activity : activities) {
            activity.start();
        }
        activities.forEach(activity -> repeat(activity::step, activity.pace()));
    }

    private void repeat(Runnable step, Duration pace) {
        churn.add(threads.scheduleWithFixedDelay(step, pace.toMillis(), pace.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** Injects faults into any process. */
    void injectFaults(List<SoakFault> faults, Duration length) throws Exception {
        var end = Instant.now().plus(length);
        var deck = new ArrayDeque<SoakFault>();
        while (Instant.now().isBefore(end)) {
            runRound(draw(deck, faults), random.nextInt(2), random.nextInt(2));
        }
    }

    /**
     * Injects faults into the standby and the agent that are not {@linkplain SoakCluster#watched watched}, and returns the
     * measures of the watched processes that keep growing.
     */
    List<String> findGrowth(List<SoakFault> faults, Duration length) throws Exception {
        var end = Instant.now().plus(length);
        int factor = Instant.now().isBefore(created.plus(WARM_UP)) ? EARLY_TOLERANCE_FACTOR : 1;
        var levels =
                new SoakLevels(cluster.watched(), cluster.hosts().operator(), directory.resolve("histograms"), factor);
        repeat(levels::sample, Collections.max(List.of(length.dividedBy(SAMPLES), SAMPLES_APART_MIN)));
        var deck = new ArrayDeque<SoakFault>();
        try {
            while (Instant.now().isBefore(end) || !levels.hasEnoughSamples()) {
                runRound(draw(deck, faults), 1, 1);
            }
        } catch (Exception | AssertionError e) {
            if (levels.hasEnoughSamples()) {
                levels.report();
            }
            throw e;
        }
        return levels.report();
    }

    /** Draws without replacement, so that every fault occurs before any occurs twice. */
    private SoakFault draw(Deque<SoakFault> deck, List<SoakFault> faults) {
        if (deck.isEmpty()) {
            var shuffled = new ArrayList<>(faults);
            Collections.shuffle(shuffled, random);
            deck.addAll(shuffled);
        }
        return deck.remove();
    }

    private void runRound(SoakFault fault, int standby, int agent) throws Exception {
        long start = System.nanoTime();
        long term = cluster.awaitWhole();
        System.out.printf("%s %s in term %d%n", Instant.now(), fault, term);

        injected.add(fault);
        var leader = cluster.api().leader();
        var damage = fault.inject(
                cluster.hosts(),
                leader,
                cluster.standbys(leader).get(standby),
                cluster.hosts().agents().get(agent));

        long laterTerm = cluster.awaitWhole();
        verify(damage);
        if (!fault.affectsLeader()) {
            assertThat(laterTerm).as("the term after " + fault).isEqualTo(term);
        }
        // Nothing needs this time to pass; it only spaces the faults.
        Thread.sleep(Math.max(0, ROUND.minusNanos(System.nanoTime() - start).toMillis()));
    }

    /** Checks every activity's promises and the logs. The checks mostly wait for progress, so they run at the same time. */
    void verify(SoakFault.Damage damage) throws Exception {
        // The first activity waits for healthy services. After that, the damage excuses nothing.
        verifyTogether(List.of(activities.getFirst()), damage);
        verifyTogether(activities.subList(1, activities.size() - 1), damage);
        // The last one checks the alerts that the others may have caused.
        verifyTogether(List.of(activities.getLast()), damage);
        cluster.assertCleanLogs();
    }

    void verifyAtEnd() throws Exception {
        verify(SoakFault.Damage.NONE);
        activities.forEach(activity -> activity.verifyAtEnd(injected));
        rethrowFailedStep();
        cluster.assertCleanLogs();
    }

    private void verifyTogether(List<SoakActivity> group, SoakFault.Damage damage) throws Exception {
        long start = System.nanoTime();
        var unchecked = new HashSet<>(group);
        var checks = new ExecutorCompletionService<SoakActivity>(threads);
        for (var activity : unchecked) {
            checks.submit(() -> {
                activity.verify(damage);
                return activity;
            });
        }
        while (!unchecked.isEmpty()) {
            var check = checks.poll(1, TimeUnit.SECONDS);
            rethrowFailedStep();
            if (check != null) {
                unchecked.remove(check.get());
                if (unchecked.isEmpty()) {
                    System.out.printf(
                            "  %s took %d s%n",
                            check.get().getClass().getSimpleName(),
                            Duration.ofNanos(System.nanoTime() - start).toSeconds());
                }
            }
        }
    }

    private void rethrowFailedStep() throws ExecutionException, InterruptedException {
        for (var steps : churn) {
            if (steps.isDone()) {
                steps.get();
            }
        }
    }

    /** Prints how much was checked, and stops everything. */
    void stop() throws IOException, InterruptedException {
        threads.shutdownNow();
        try {
            activities.forEach(activity -> System.out.println("Checked " + activity.summary()));
        } finally {
            cluster.stop();
        }
    }
}
