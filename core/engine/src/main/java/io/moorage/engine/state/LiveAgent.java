package io.moorage.engine.state;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Devices;
import io.moorage.api.ExecutorKey;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskKey;
import io.moorage.link.DiskAccount;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.RunningExecutor;
import io.moorage.link.volume.AgentVolumes;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.pcollections.PMap;

/**
 * An agent that registered with this leader.
 *
 * @param session of the link it registered over; what comes over another is refused
 * @param disconnectedAt when it was last heard of; present while its link is closed: it is not offered then
 * @param agentVersion its own count of changes of its resources; launches name it
 * @param tasks all that run or end there and are not forgotten yet
 * @param endingTasks how many of those are {@link LiveTask#ending}
 * @param used the sum of its tasks that are not terminal
 * @param estimate the latest one that the agent sent to this leader
 * @param disk the latest account; absent until the agent has sent one
 * @param volumes the latest report of its named volumes
 * @param volumeDiskMib the unreserved disk that those take
 */
public record LiveAgent(
        AgentId id,
        int slot,
        AgentInfo info,
        long session,
        Optional<Instant> disconnectedAt,
        long agentVersion,
        PMap<TaskKey, LiveTask> tasks,
        int endingTasks,
        PMap<ExecutorKey, RunningExecutor> executors,
        Resources used,
        ReclaimEstimate estimate,
        Optional<DiskAccount> disk,
        Optional<AgentVolumes> volumes,
        long volumeDiskMib) {
    public boolean connected() {
        return disconnectedAt.isEmpty();
    }

    /**
     * What its tasks leave, with all that is shared; nothing where they hold more than it has, as when it came back smaller.
     */
    public Resources unused() {
        var left = info.resources().beside(used);
        return volumeDiskMib == 0 ? left : left.minusUpTo(Resources.of(0, 0, (double) volumeDiskMib));
    }

    /** Returns the plain amounts that regular tasks requested and are predicted not to use. */
    public Resources reclaimed() {
        return estimate.reclaimed().isEmpty()
                ? Resources.NONE
                : estimate.reclaimedFrom(used.nonRevocable().scalars());
    }

    /**
     * Returns whether the agent's free and reclaimed resources are offered as revocable. An agent that is configured
     * with revocable resources offers only those.
     */
    public boolean lendsIdleResources() {
        return !info.resources().anyRevocable();
    }

    /** Returns the parts of {@link #used}: one for each active task and each executor. */
    public List<ResourceUse> uses() {
        return Stream.concat(
                        tasks.values().stream()
                                .filter(task -> !task.latest().terminal())
                                .map(ResourceUse::of),
                        executors.values().stream().map(ResourceUse::of))
                .toList();
    }

    /** Returns what the tasks and executors leave of the agent's devices. Takes time in proportion to their number. */
    public Devices devices() {
        return devicesWithout(task -> false);
    }

    /** Returns whether an active task is on a particular device, so that the free totals may be spread over several. */
    public boolean hasDeviceTasks() {
        return Devices.anyOn(info)
                && tasks.values().stream()
                        .anyMatch(task -> !task.latest().terminal()
                                && !task.info().devices().isEmpty());
    }

    /** Returns the devices as they will be when the given tasks have terminated. */
    public Devices devicesWithout(Predicate<LiveTask> leaving) {
        if (!Devices.anyOn(info)) {
            return Devices.NONE;
        }
        return Devices.of(
                info,
                Stream.concat(
                                tasks.values().stream()
                                        .filter(task -> !task.latest().terminal() && !leaving.test(task))
                                        .map(task -> Devices.Use.of(task.info())),
                                executors.values().stream()
                                        .map(executor ->
                                                new Devices.Use(executor.info().resources(), Map.of())))
                        .toList());
    }

    /** Returns whether a task, or the executor that runs it, holds a persistent volume. */
    public boolean usesVolume(LiveTask task) {
        return !task.info().resources().persistentVolumes().isEmpty()
                || task.info()
                        .executor()
                        .filter(executor ->
                                !executor.resources().persistentVolumes().isEmpty())
                        .isPresent();
    }

    /** Returns the executors of one framework. */
    public List<RunningExecutor> executorsOf(FrameworkId frameworkId) {
        return executors.isEmpty()
                ? List.of()
                : executors.values().stream()
                        .filter(executor -> executor.frameworkId().equals(frameworkId))
                        .toList();
    }

    static int countEnding(Collection<LiveTask> tasks) {
        return (int) tasks.stream().filter(LiveTask::ending).count();
    }
}
