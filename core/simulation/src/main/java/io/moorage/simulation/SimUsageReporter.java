package io.moorage.simulation;

import io.moorage.api.Resources;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskUsage;
import io.moorage.link.ToMaster;
import java.time.Duration;

/** Reports periodically that each task of an agent uses half of its CPUs. */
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
            start();
        });
    }
}
