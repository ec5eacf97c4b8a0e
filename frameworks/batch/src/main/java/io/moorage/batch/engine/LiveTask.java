package io.moorage.batch.engine;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.WorkloadIds;
import io.moorage.batch.slot.Slot;
import io.moorage.workload.LaunchedTask;
import io.moorage.workload.mount.VolumeKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One launch of a task, from its accept to its last status. The record is put beside the accept, and again when it has started; the
 * condition is known only in memory, for a reconciliation tells it again.
 *
 * @param ordinal of the task within its job
 * @param launch counts the launches of that task, from 1; part of the id, so no id is used twice
 * @param frameworkId under which it was launched; absent in the records of earlier releases
 * @param location the agent's attributes that constraints compare between tasks
 * @param started whether anybody said that it ran: if nobody did and its agent does not have it, it never reached it
 * @param unreachableSince stored, so that a failover does not restart the wait for the agent
 * @param fallback whether it is revocable despite its evictions, for lack of regular resources; for a slot, whether it is revocable
 * @param slot present in a job with {@code reuse}. The launch then counts the job's slots, and the ordinal is the first of
 *     the slot's queue, or the negated launch if the queue is empty
 */
public record LiveTask(
        TaskId taskId,
        String jobId,
        int ordinal,
        int launch,
        AgentId agentId,
        Optional<FrameworkId> frameworkId,
        Map<String, String> location,
        Instant launchedAt,
        boolean started,
        Condition condition,
        Optional<Instant> unreachableSince,
        boolean fallback,
        Optional<Slot> slot)
        implements LaunchedTask {
    /** How far it has come. */
    public enum Condition {
        STAGING,
        RUNNING,
        UNREACHABLE
    }

    /** @param tag of the job, which differs from that of an earlier job of the same id */
    static TaskId id(String jobId, String tag, int index, int launch) {
        return new TaskId(WorkloadIds.flat(jobId) + "." + tag + "." + index + "." + launch);
    }

    public boolean unreachable() {
        return condition == Condition.UNREACHABLE;
    }

    LiveTask in(Condition changed, Instant now) {
        boolean ran = started || changed == Condition.RUNNING;
        var since = changed == Condition.UNREACHABLE
                ? Optional.of(unreachableSince.orElse(now))
                : Optional.<Instant>empty();
        return new LiveTask(
                taskId,
                jobId,
                ordinal,
                launch,
                agentId,
                frameworkId,
                location,
                launchedAt,
                ran,
                changed,
                since,
                fallback,
                slot);
    }

    public boolean hasIndex() {
        return ordinal >= 0;
    }

    /** Returns this slot at another ordinal. */
    LiveTask at(int next) {
        return new LiveTask(
                taskId,
                jobId,
                next,
                launch,
                agentId,
                frameworkId,
                location,
                launchedAt,
                started,
                condition,
                unreachableSince,
                fallback,
                slot);
    }

    @Override
    public List<VolumeKey> namedVolumes() {
        return VolumeKey.in(location);
    }
}
