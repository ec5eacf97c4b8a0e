package io.moorage.master.measurements;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskUsage;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** The latest measured usage of each task. It bypasses the main loop and is not replicated. Thread-safe. */
public final class UsageTable {
    private static final Duration GRACE = Duration.ofSeconds(20);
    private static final Duration INTERVAL_MAX = Duration.ofMinutes(2);

    private final Map<TaskKey, Sample> samples = new ConcurrentHashMap<>();
    private final InstantSource clock;
    private volatile BiConsumer<AgentId, ToMaster.UsageReport> observer = (agent, report) -> {};

    /** A measurement, which covers the interval that ends at the given time. */
    public record Sample(TaskUsage usage, Instant at, Duration interval) {
        private boolean fresh(Instant now) {
            return Duration.between(at, now).abs().compareTo(lifetime(interval)) < 0;
        }
    }

    public UsageTable(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns how long a measurement stays valid. */
    public static Duration lifetime(Duration interval) {
        return GRACE.plus(interval.compareTo(INTERVAL_MAX) < 0 ? interval : INTERVAL_MAX);
    }

    /** Sets the one observer of reports, which must not block. */
    public void observe(BiConsumer<AgentId, ToMaster.UsageReport> reports) {
        observer = reports;
    }

    /** Records a report and passes it to the observer. */
    public void received(LiveAgent agent, ToMaster.UsageReport report) {
        record(agent.tasks().keySet(), report);
        observer.accept(agent.id(), report);
    }

    /** Records an agent's report, ignoring tasks that are not on that agent. */
    public void record(Set<TaskKey> tasksOfAgent, ToMaster.UsageReport report) {
        if (!report.interval().isPositive()) {
            return;
        }
        var now = clock.instant();
        for (var usage : report.tasks()) {
            if (tasksOfAgent.contains(usage.task())) {
                samples.put(usage.task(), new Sample(usage, now, report.interval()));
            }
        }
    }

    /** Returns the task's measurement, unless the next one is overdue. */
    public Optional<Sample> find(TaskKey task) {
        return Optional.ofNullable(samples.get(task)).filter(sample -> sample.fresh(clock.instant()));
    }

    /** Frees outdated measurements. Call it periodically. */
    public void expire() {
        var now = clock.instant();
        samples.values().removeIf(sample -> !sample.fresh(now));
    }
}
