package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnParticipant;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.HistoryRecords.Earlier;
import io.moorage.workload.kind.HistoryRecords.Log;
import io.moorage.workload.kind.HistoryRecords.Run;
import io.moorage.workload.kind.HistoryRecords.Stamp;
import io.moorage.workload.state.StateReader;
import io.moorage.workload.state.StateWriter;
import io.moorage.workload.state.StoredJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * The stored versions and action runs of a scheduler's workloads. The current definition stays with its kind: only replaced ones are
 * stored here. {@link KindScheduler} has a history. Any other scheduler passes one to its {@code addParticipant}, and returns it from
 * {@link WorkloadKind#workloadHistory}. The records stay encoded, and share their bytes with the master.
 *
 * @since 0.6
 */
@Experimental
public final class WorkloadHistory implements TurnParticipant {
    /** The start of the keys of all records. */
    public static final String KEY_PREFIX = "moorage.history:";

    public static final int VERSIONS_MAX = 20;
    public static final int RUNS_MAX = 10;

    /** The limit on the versions of one workload. */
    public static final int WORKLOAD_BYTES_MAX = 256 * 1024;

    /** The limit on the versions of all workloads that have more than one. */
    public static final int BYTES_MAX = 8 * 1024 * 1024;

    private static final System.Logger LOG = System.getLogger(WorkloadHistory.class.getName());
    private static final int VERSION = 1;
    private static final String VERSIONS = KEY_PREFIX + "versions:";
    private static final String RUNS = KEY_PREFIX + "runs:";

    private final NavigableMap<String, Blob> records;
    private final StateWriter writer = new StateWriter();
    private final BiPredicate<Turn, String> exists;
    private final Set<String> withEarlier = new HashSet<>();
    private final Set<String> doubtful = new TreeSet<>();
    private long bytes;
    private int sweepsDue;
    private String lastSwept = "";

    /**
     * Loads the stored records.
     *
     * @param exists returns whether a workload exists. The records of those that ended by themselves are deleted in time.
     */
    public WorkloadHistory(Start start, BiPredicate<Turn, String> exists) {
        this.exists = exists;
        records = new TreeMap<>(start.state().subMap(KEY_PREFIX, KEY_PREFIX + Character.MAX_VALUE));
        records.forEach(this::count);
    }

    /** Sets the progress or the result of the running action with this name. Does nothing if there is none. */
    public void report(Turn turn, String id, String action, Action.Result result) {
        var before = runs(id);
        var after = before.stream()
                .map(run -> run.running() && run.action().equals(action) ? run.with(result, turn.now()) : run)
                .toList();
        if (!after.equals(before)) {
            putRuns(id, after);
        }
    }

    /** Deletes some earlier versions, of the workloads that have the most, because the state is nearly full. */
    public void trim() {
        shrinkTo(bytes - WORKLOAD_BYTES_MAX);
    }

    /** Has a workload's records deleted at the end of the turn, unless it exists then. */
    public void mayHaveEnded(String id) {
        doubtful.add(id);
    }

    void forget(String id) {
        remove(VERSIONS + id);
        remove(RUNS + id);
    }

    Log log(String id) {
        return read(VERSIONS + id, Log::read);
    }

    List<Run> runs(String id) {
        return read(
                RUNS + id,
                json -> json.path("runs").valueStream().map(Run::read).toList());
    }

    void created(Turn turn, String id) {
        forget(id);
        put(VERSIONS + id, encode(stamp(turn, 1, false).toJson()));
    }

    /** Consecutive changes of scale share a version, so that they do not displace the others. */
    void replaced(Turn turn, String id, Role role, ObjectNode before, boolean scaled) {
        var old = log(id);
        var earlier = new ArrayList<>(old.earlier());
        var replaced = new Earlier(old.current(), role, JsonText.print(before));
        if (!(scaled && old.current().scaled()) && encode(replaced.toJson()).length() < WORKLOAD_BYTES_MAX) {
            earlier.addFirst(replaced);
        }
        var log = new Log(stamp(turn, old.current().number() + 1, scaled), earlier);
        while (log.earlier().size() >= VERSIONS_MAX || encode(log.toJson()).length() > WORKLOAD_BYTES_MAX) {
            log = log.withoutOldest();
        }
        put(VERSIONS + id, encode(log.toJson()));
        shrinkTo(BYTES_MAX);
    }

    /** Stores a run. An action that is still running is kept beyond the limit, because a client may be following it. */
    void started(String id, Run run) {
        var all = new ArrayList<>(List.of(run));
        for (var old : runs(id)) {
            if (all.size() < RUNS_MAX || old.running()) {
                all.add(old);
            }
        }
        putRuns(id, all);
    }

    private void shrinkTo(long limit) {
        while (bytes > limit && !withEarlier.isEmpty()) {
            var key = Collections.max(
                    withEarlier, Comparator.comparingInt(this::length).thenComparing(Comparator.naturalOrder()));
            var log = read(key, Log::read);
            put(key, encode((log.earlier().isEmpty() ? log : log.withoutOldest()).toJson()));
        }
    }

    private int length(String key) {
        return Objects.requireNonNull(records.get(key)).length();
    }

    private static Stamp stamp(Turn turn, long number, boolean scaled) {
        return new Stamp(number, Optional.of(turn.now()), turn.caller().principal(), scaled);
    }

    /** A missing or unreadable record reads as an empty one. */
    private <T> T read(String key, Function<JsonNode, T> decode) {
        var found = new ArrayList<T>(1);
        Optional.ofNullable(records.get(key))
                .ifPresent(value -> new StateReader(
                                VERSION,
                                (same, error) -> LOG.log(
                                        System.Logger.Level.WARNING, "Skipping stored record ''{0}'': {1}", key, error))
                        .readJson(Map.of(key, value), (same, json) -> found.add(decode.apply(json))));
        return found.isEmpty() ? decode.apply(JsonText.object()) : found.getFirst();
    }

    private static Blob encode(ObjectNode fields) {
        return Blob.utf8(JsonText.print(StoredJson.begin(VERSION).setAll(fields)));
    }

    private void putRuns(String id, List<Run> all) {
        var json = JsonText.object();
        all.forEach(run -> json.withArrayProperty("runs").add(run.toJson()));
        put(RUNS + id, encode(json));
    }

    private void put(String key, Blob value) {
        remove(key);
        records.put(key, value);
        count(key, value);
        writer.put(key, value);
        sweepsDue += 2;
    }

    private void count(String key, Blob value) {
        if (key.startsWith(VERSIONS) && value.toUtf8().contains("\"earlier\":[")) {
            withEarlier.add(key);
            bytes += value.length();
        }
    }

    private void remove(String key) {
        var old = records.remove(key);
        if (old != null) {
            bytes -= withEarlier.remove(key) ? old.length() : 0;
            writer.delete(key);
        }
    }

    @Override
    public boolean take(Turn turn, SchedulerEvent event) {
        return false;
    }

    @Override
    public boolean take(Turn turn, IoEvent event) {
        return false;
    }

    /** Each write checks two records, so that those of ended workloads cannot accumulate. */
    @Override
    public void settle(Turn turn) {
        for (var id : doubtful) {
            if (!exists.test(turn, id)) {
                forget(id);
            }
        }
        doubtful.clear();
        for (; sweepsDue > 0 && !records.isEmpty(); sweepsDue--) {
            lastSwept = Objects.requireNonNullElse(records.higherKey(lastSwept), records.firstKey());
            if (!exists.test(turn, lastSwept.substring(lastSwept.indexOf(':', KEY_PREFIX.length()) + 1))) {
                remove(lastSwept);
            }
        }
        writer.flush(turn);
    }
}
