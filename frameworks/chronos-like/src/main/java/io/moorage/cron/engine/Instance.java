package io.moorage.cron.engine;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.moorage.api.AgentId;
import io.moorage.api.TaskId;
import io.moorage.cron.model.BatchWork;
import io.moorage.workload.LaunchedTask;
import io.moorage.workload.mount.VolumeKey;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * One launch of a run, from its acceptance to its last status. The record is put beside the Accept.
 *
 * @param location the agent's attributes that constraints compare between tasks
 * @param stopping why we want it gone; absent if we do not, never undone
 * @param elements the number of processed elements that the task has reported
 * @param revocable whether the task holds revocable resources
 */
public record Instance(
        TaskId taskId,
        @JsonUnwrapped Run run,
        AgentId agentId,
        String host,
        Map<String, String> location,
        Instant stagedAt,
        Optional<Instant> startedAt,
        Optional<Instant> unreachableSince,
        Optional<Stop> stopping,
        long elements,
        boolean revocable)
        implements LaunchedTask {

    /** The agent of a run that is a batch job. Its host is that job's ID, and it has started once that job exists. */
    static final AgentId BATCH = new AgentId("batch");

    /** Why a task is ended before its own end. */
    public enum Stop {
        KILLED,
        TIMED_OUT,
        STAGED_TOO_LONG,
        REPLACED;

        /** Returns whether the whole run is unwanted, not just this attempt. */
        boolean cancelsRun() {
            return this == KILLED || this == REPLACED;
        }
    }

    static Instance inBatch(Run run, Instant now) {
        var checksum = new CRC32();
        checksum.update(run.id().getBytes(StandardCharsets.UTF_8));
        var id = BatchWork.id(run.job(), HexFormat.of().toHexDigits((int) checksum.getValue()));
        return new Instance(
                run.taskId(),
                run,
                BATCH,
                id,
                Map.of(),
                now,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                false);
    }

    /** Returns the ID of the batch job, or empty for a task of this framework. */
    public Optional<String> batchJob() {
        return Optional.of(host).filter(any -> agentId.equals(BATCH));
    }

    public boolean running() {
        return startedAt.isPresent();
    }

    Instance startedAt(Instant at) {
        return with(Optional.of(startedAt.orElse(at)), Optional.empty(), stopping);
    }

    Instance reachable() {
        return with(startedAt, Optional.empty(), stopping);
    }

    Instance unreachableSince(Instant at) {
        return with(startedAt, Optional.of(unreachableSince.orElse(at)), stopping);
    }

    Instance stopping(Stop why) {
        var kept = stopping.filter(old -> old == Stop.TIMED_OUT || old.cancelsRun());
        return with(startedAt, unreachableSince, Optional.of(kept.orElse(why)));
    }

    Instance plusElements(long more) {
        return new Instance(
                taskId,
                run,
                agentId,
                host,
                location,
                stagedAt,
                startedAt,
                unreachableSince,
                stopping,
                elements + more,
                revocable);
    }

    private Instance with(Optional<Instant> started, Optional<Instant> unreachable, Optional<Stop> stop) {
        return new Instance(
                taskId, run, agentId, host, location, stagedAt, started, unreachable, stop, elements, revocable);
    }

    @Override
    public List<VolumeKey> namedVolumes() {
        return VolumeKey.in(location);
    }
}
