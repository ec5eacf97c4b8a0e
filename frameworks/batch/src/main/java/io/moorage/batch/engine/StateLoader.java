package io.moorage.batch.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.TaskId;
import io.moorage.framework.state.RecordKey;
import io.moorage.framework.state.RecordLoader;
import io.moorage.workload.clock.StoredTime;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.state.StateReader;
import java.util.List;
import java.util.SortedMap;

/**
 * Loads the batch framework's state. If one record of a job cannot be read, all of its records are quarantined, because
 * it is unknown which of its tasks have run.
 */
public final class StateLoader {
    /** The stored times that delays depend on. */
    public static final List<StoredTime> TIMES = List.of(
            StateKey.COURSE.past("/startedAt"),
            StateKey.COURSE.past("/endedAt"),
            StateKey.JOB.past("/createdAt"),
            StateKey.TASK.past("/launchedAt"),
            StateKey.TASK.past("/unreachableSince"));

    private StateLoader() {}

    public static BatchState load(SortedMap<String, Blob> stored) {
        var state = new BatchState(stored);
        var quarantine = state.quarantine();
        new RecordLoader(stored, quarantine)
                .json(StateKey.JOB, (id, json) -> state.restore(StateCodec.readJob(json)))
                .json(StateKey.COURSE, (id, json) -> StateCodec.readCourse(json, jobOf(state, StateKey.COURSE.of(id))))
                .bytes(StateKey.CHUNK, (id, value) -> restoreChunk(state, StateKey.CHUNK.of(id), value))
                .json(StateKey.TASK, (id, json) -> restoreTask(state, new TaskId(id), json))
                .json(StateKey.STORED, state.stored()::restore)
                .skip(RecordKey.ofText(Notifier.KEY_PREFIX))
                .skip(RecordKey.ofText(WorkloadHistory.KEY_PREFIX))
                .skip(RecordKey.ofText(JobPorts.KEY_PREFIX))
                .others()
                .forEach((key, value) -> quarantine.add(key, RecordLoader.UNKNOWN_KEY));
        for (var id : state.setAsideJobs()) {
            stored.keySet().stream()
                    .filter(key -> StateKey.jobOf(key).equals(id))
                    .forEach(key -> quarantine.add(key, "another record of the same job is unreadable"));
            state.forget(id);
        }
        state.restored();
        return state;
    }

    private static void restoreChunk(BatchState state, String key, Blob value) {
        int version = value.length() == 0 ? 0 : value.toBytes()[0];
        StateReader.refuseNewer(key, version, OutcomeChunk.VERSION);
        int number = Integer.parseInt(key.substring(key.indexOf('/') + 1));
        jobOf(state, key).restore(number, OutcomeChunk.decode(value));
    }

    private static void restoreTask(BatchState state, TaskId id, JsonNode json) {
        var key = StateKey.TASK.of(id);
        var task = StateCodec.readTask(StateKey.jobOf(key), id, json);
        if (!id.equals(jobOf(state, key).taskId(task.ordinal(), task.launch()))) {
            throw new IllegalArgumentException("the record does not match its key");
        }
        state.restore(task);
    }

    private static Job jobOf(BatchState state, String key) {
        var id = StateKey.jobOf(key);
        return state.job(id)
                .orElseThrow(() -> new IllegalArgumentException("job '%s' is missing or unreadable".formatted(id)));
    }
}
