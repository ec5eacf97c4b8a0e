package io.moorage.cron.engine;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.TaskId;
import io.moorage.cron.model.JobName;
import io.moorage.framework.state.RecordKey;
import io.moorage.framework.state.RecordLoader;
import io.moorage.workload.clock.StoredTime;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.notify.WebhookOutbox;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** Loads the cron framework's state. A record that cannot be read is quarantined. */
public final class StateLoader {
    private StateLoader() {}

    /** Returns the stored times that delays depend on. Slots are not among them; see {@link EarlySlots}. */
    public static List<StoredTime> times(Duration retryAfter) {
        return List.of(
                StateKey.INSTANCE.past("/stagedAt"),
                StateKey.INSTANCE.past("/startedAt"),
                StateKey.INSTANCE.past("/unreachableSince"),
                StateKey.WAVE.past("/decidedAt"),
                new StoredTime(StateKey.RUN.prefix(), "/notBefore", json -> retryAfter),
                new StoredTime(StateKey.WEBHOOK.prefix(), "/notBefore", json -> WebhookOutbox.RETRY_MAX));
    }

    public static void warmUp() {
        StateCodec.warmUp();
    }

    public static CronState load(SortedMap<String, Blob> stored, Instant now) {
        var state = new CronState();
        var entries = new HashMap<JobName, NavigableMap<Long, HistoryEntry>>();
        new RecordLoader(stored, state.quarantine())
                .json(StateKey.HISTORY, (id, json) -> restoreHistory(state, entries, id, json))
                .json(StateKey.INSTANCE, (id, json) -> state.restore(StateCodec.readInstance(new TaskId(id), json)))
                .json(StateKey.JOB, (id, json) -> state.restore(StateCodec.readJob(json), now))
                .json(StateKey.PROGRESS, (id, json) -> state.restore(new JobName(id), StateCodec.readProgress(json)))
                .json(StateKey.RUN, (id, json) -> state.restore(StateCodec.readRun(json)))
                .json(StateKey.WAVE, (id, json) -> state.restore(StateCodec.readWave(json)))
                .json(StateKey.WEBHOOK, (id, json) -> state.outbox().restore(json))
                .skip(RecordKey.ofText(Notifier.KEY_PREFIX))
                .skip(RecordKey.ofText(WorkloadHistory.KEY_PREFIX))
                .quarantineOthers();
        entries.forEach((name, ofJob) -> state.histories().restore(name, History.of(ofJob)));
        state.restored();
        state.findAhead(now);
        return state;
    }

    private static void restoreHistory(
            CronState state, Map<JobName, NavigableMap<Long, HistoryEntry>> entries, String id, ObjectNode json) {
        int colon = id.indexOf(':');
        if (colon < 0) {
            state.histories().restoreWhole(new JobName(id), StateCodec.readWholeHistory(json));
        } else {
            var entry = StateCodec.readEntry(json);
            entries.computeIfAbsent(new JobName(id.substring(0, colon)), absent -> new TreeMap<>())
                    .put(StateCodec.readNumber(json), entry);
        }
    }
}
