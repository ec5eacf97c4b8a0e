package io.moorage.simulation;

import io.moorage.api.Resources;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskUsage;
import io.moorage.link.DiskAccount;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reports periodically that each task of an agent uses half of its CPUs, and one byte of its disk. */
record SimUsageReporter(SimWorld world, SimAgent agent) {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** As in production, the reports bypass the agent's engine and journal, and so overtake its other messages. */
    void start() {
        world.after(INTERVAL, () -> {
            var tasks = agent.runningTasks().stream()
                    .map(config -> new TaskUsage(
                            new TaskKey(config.frameworkId(), config.task().taskId()),
                            config.task().resources().units(Resources.CPUS) / 2,
                            1 << 20))
                    .toList();
            if (!tasks.isEmpty()) {
                agent.sendDirectly(new ToMaster.UsageReport(INTERVAL, tasks));
            }
            agent.sendDirectly(new ToMaster.DiskReport(new DiskAccount(
                    true,
                    Optional.empty(),
                    List.of(),
                    new TreeMap<>(Map.of("logs", (long) tasks.size())),
                    List.of(),
                    List.of())));
            start();
        });
    }
}
