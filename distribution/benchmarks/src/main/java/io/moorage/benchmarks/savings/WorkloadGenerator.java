package io.moorage.benchmarks.savings;

import io.moorage.replay.trace.Workload;
import io.moorage.replay.trace.Workload.BatchTask;
import io.moorage.replay.trace.Workload.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Random;
import java.util.stream.Stream;

/** A seeded workload: services with a common daily cycle and their own bursts, and batch tasks that arrive in groups. */
public final class WorkloadGenerator {
    private static final int STEPS_PER_DAY = 288;
    private static final int GROUP_MAX = 10;
    private static final double TASK_SECONDS_MEDIAN = 1200;
    private static final double TASK_SECONDS_MAX = 43_200;

    private final Random random;
    private final Duration span;

    public WorkloadGenerator(long seed, Duration span) {
        random = new Random(seed);
        this.span = span;
    }

    public Workload generate(int serviceCount, int taskCount) {
        var services = Stream.generate(this::service).limit(serviceCount).toList();
        var tasks = new ArrayList<BatchTask>();
        while (tasks.size() < taskCount) {
            double submit = random.nextLong(span.toSeconds());
            int cpus = 2 << random.nextInt(4);
            for (int left = 1 + random.nextInt(GROUP_MAX); left > 0 && tasks.size() < taskCount; left--) {
                double seconds =
                        Math.min(TASK_SECONDS_MAX, TASK_SECONDS_MEDIAN * Math.exp(1.5 * random.nextGaussian()));
                tasks.add(new BatchTask(submit, Math.ceil(seconds), cpus, cpus * random.nextDouble(0.5, 1)));
            }
        }
        return new Workload(services, tasks);
    }

    private Service service() {
        int cpus = 1 << random.nextInt(5);
        double mean = random.nextDouble(0.05, 0.4);
        double phase = random.nextGaussian() * 0.5;
        var used = new ArrayList<Double>();
        boolean bursting = false;
        for (int step = 0; step <= span.dividedBy(Workload.STEP); step++) {
            bursting = random.nextDouble() < (bursting ? 0.7 : 0.005);
            double daily = 1 + 0.5 * Math.sin(phase + 2 * Math.PI * step / STEPS_PER_DAY);
            used.add(cpus * (bursting ? 1 : mean * daily * random.nextDouble(0.8, 1.2)));
        }
        return new Service(cpus, cpus * 1024.0 * (1 + random.nextInt(3)), used);
    }
}
