package io.moorage.agent.daemon.usage;

import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.HeldExecutor;
import io.moorage.agent.engine.HeldTask;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskUsage;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that measures the agent's tasks periodically and reports their usage. */
public final class UsageReporter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UsageReporter.class);
    private static final long PAUSE_MILLIS_MIN = 5_000;
    private static final long PAUSE_MILLIS_MAX = 60_000;
    /** An agent with many tasks pauses longer, so that measuring takes about 2 % of the time. */
    private static final int PAUSE_FACTOR = 50;

    private final Supplier<AgentImage> image;
    private final Supplier<LongFunction<SortedMap<String, Number>>> statistics;
    private final Consumer<ToMaster> master;
    private final UsageMeter meter = new UsageMeter();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("task-usage").unstarted(this::run);

    public UsageReporter(
            Supplier<AgentImage> image,
            Supplier<LongFunction<SortedMap<String, Number>>> statistics,
            Consumer<ToMaster> master) {
        this.image = image;
        this.statistics = statistics;
        this.master = master;
    }

    public void start() {
        thread.start();
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private void run() {
        long last = System.nanoTime();
        try {
            while (true) {
                long spentMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - last);
                Thread.sleep(Math.clamp(spentMillis * PAUSE_FACTOR, PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX));
                long now = System.nanoTime();
                report(Duration.ofNanos(now - last));
                last = now;
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void report(Duration elapsed) {
        try {
            var containers = containers(image.get());
            var usage =
                    containers.isEmpty() ? List.<TaskUsage>of() : meter.measure(containers, statistics.get(), elapsed);
            if (!usage.isEmpty()) {
                master.accept(new ToMaster.UsageReport(elapsed, usage));
            }
        } catch (RuntimeException e) {
            LOG.warn("Cannot measure the usage of tasks.", e);
        }
    }

    private static Map<Long, List<TaskKey>> containers(AgentImage image) {
        var containers = new HashMap<Long, List<TaskKey>>();
        image.heldTasks().filter(HeldTask::live).forEach(task -> {
            var process =
                    task.hosted() ? task.executorKey().flatMap(image::executor).map(HeldExecutor::pid) : task.pid();
            process.filter(pid -> pid != 0)
                    .ifPresent(pid -> containers
                            .computeIfAbsent(pid, absent -> new ArrayList<>())
                            .add(new TaskKey(task.frameworkId(), task.taskId())));
        });
        return containers;
    }
}
