package io.moorage.simulation;

import io.moorage.agent.engine.JournalRecord;
import io.moorage.api.containerizer.ContainerConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/**
 * No task outlives the time that it may run for: counted from when its agent first wrote down that it runs, however often that agent died
 * since.
 */
final class CompletionInvariant {
    /** For signals, and for an agent that has only just come back. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final SimWorld world;
    private final SimAgent agent;
    private final Set<ContainerConfig> begun = new HashSet<>();

    CompletionInvariant(SimWorld world, SimAgent agent) {
        this.world = world;
        this.agent = agent;
    }

    void journalled(JournalRecord record) {
        if (record instanceof JournalRecord.TimeRanOut) {
            world.reach("task ran out of time");
        }
        if (record instanceof JournalRecord.ContainerStarted started) {
            agent.host().running().stream()
                    .filter(config -> config.frameworkId().equals(started.frameworkId())
                            && config.task().taskId().equals(started.taskId()))
                    .filter(begun::add)
                    .forEach(config -> config.task()
                            .maxCompletionTime()
                            .map(world.now()::plus)
                            .ifPresent(end -> lookAt(config, end)));
        }
    }

    private void lookAt(ContainerConfig config, Instant end) {
        var due = agent.upSince().filter(since -> since.isAfter(end)).orElse(end);
        world.at(due.plus(PATIENCE), () -> {
            if (!agent.host().running().contains(config)) {
                return;
            }
            boolean hadTime = agent.upSince()
                    .filter(since -> !since.plus(PATIENCE).isAfter(world.now()))
                    .isPresent();
            if (hadTime) {
                throw world.broken("Task '%s' is still running after its deadline %s."
                        .formatted(config.task().taskId().value(), end));
            }
            world.after(PATIENCE, () -> lookAt(config, end));
        });
    }
}
