package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.containerizer.ContainerConfig;
import java.time.Instant;
import java.util.Optional;

/**
 * A container with a process: that of a command task, a member of a task group or a custom executor.
 *
 * @param resources for a custom executor, its own plus those of its tasks
 * @param revocable whether it can be evicted. As in Mesos, one revocable resource makes the whole container or group so
 * @param pid of its first process; 0 while it is starting or if its runtime does not report one
 * @param since when it started; empty while it is starting
 * @param killDeadline the time of SIGKILL; present once it is being killed or evicted
 */
public record HeldContainer(
        ContainerConfig config,
        Resources resources,
        boolean revocable,
        long pid,
        Optional<Instant> since,
        Optional<Instant> killDeadline) {

    static HeldContainer of(AgentImage image, HeldTask task) {
        var info = task.task().orElseThrow();
        boolean revocable = info.resources().anyRevocable()
                || info.executor().filter(one -> one.resources().anyRevocable()).isPresent()
                || task.group().stream()
                        .flatMap(id -> image.task(task.frameworkId(), id).flatMap(HeldTask::task).stream())
                        .anyMatch(member -> member.resources().anyRevocable());
        return new HeldContainer(
                task.container().orElseThrow(),
                info.resources(),
                revocable,
                task.pid().orElse(0L),
                task.since(),
                task.killDeadline());
    }

    static HeldContainer of(HeldExecutor executor) {
        // Earlier releases did not record when an executor started.
        var since = executor.since().or(() -> Optional.of(Instant.EPOCH).filter(unknown -> executor.subscribed()));
        return new HeldContainer(
                executor.container(),
                executor.used(),
                executor.revocable(),
                executor.pid(),
                since,
                executor.killDeadline());
    }

    public ContainerId id() {
        return config.containerId();
    }
}
