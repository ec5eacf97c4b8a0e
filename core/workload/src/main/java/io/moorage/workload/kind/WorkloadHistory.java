package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnParticipant;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The stored versions and action runs of a scheduler's workloads. The current definition stays with its kind: only replaced ones are
 * stored here. {@link KindScheduler} has a history. Any other scheduler passes one to its {@code addParticipant}, and returns it from
 * {@link WorkloadKind#workloadHistory}.
 *
 * @since 0.6
 */
@Experimental
public final class WorkloadHistory implements TurnParticipant {
    /** The start of the keys of all records. */
    public static final String KEY_PREFIX = "moorage.history.";

    public static final int VERSIONS_MAX = 20;
    public static final int RUNS_MAX = 10;

    /** The limit on the earlier definitions of one workload. JSON in JSON takes up to twice as much. */
    public static final int WORKLOAD_BYTES_MAX = 256 * 1024;

    /** The limit on the earlier definitions of all workloads. */
    public static final int BYTES_MAX = 8 * 1024 * 1024;

    private static final int MESSAGE_LENGTH_MAX = 1000;

    private final StateStore store;
    private final StateTable<Log> logs;
    private final StateTable<Runs> runs;
    private final BiPredicate<Turn, String> exists;
    private long bytes;
    private int sweepsDue;
    private String lastSwept = "";

    /** Who made a version and when. The first version of a workload that is older than its history has neither. */
    record Stamp(long number, Optional<Instant> at, Optional<String> author, boolean scaled) {
        static final Stamp UNKNOWN = new Stamp(1, Optional.empty(), Optional.empty(), false);
    }

    /** A replaced definition, as text because its size counts and it is rarely read. */
    record Earlier(Stamp stamp, Role role, String definition) {
        int bytes() {
            return definition.getBytes(StandardCharsets.UTF_8).length;
        }

        ObjectNode json() {
            return (ObjectNode) ((Parsed.Document) JsonText.parse(definition)).node();
        }
    }

    /** A workload's versions, the newest first. */
    record Log(Stamp current, List<Earlier> earlier) {
        static final Log NONE = new Log(Stamp.UNKNOWN, List.of());

        long bytes() {
            return earlier.stream().mapToLong(Earlier::bytes).sum();
        }

        Log withoutOldest() {
            return new Log(current, List.copyOf(earlier.subList(0, earlier.size() - 1)));
        }
    }

    record Run(
            long number,
            String action,
            Role role,
            Optional<String> author,
            Instant startedAt,
            Optional<Instant> finishedAt,
            Action.State state,
            String message) {
        Run with(Action.Result result, Instant now) {
            return new Run(
                    number,
                    action,
                    role,
                    author,
                    startedAt,
                    Optional.of(now).filter(any -> result.state() != Action.State.RUNNING),
                    result.state(),
                    result.message().substring(0, Math.min(result.message().length(), MESSAGE_LENGTH_MAX)));
        }

        boolean running(String name) {
            return state == Action.State.RUNNING && action.equals(name);
        }
    }

    /** A workload's runs, the newest first. */
    record Runs(List<Run> all) {}

    /**
     * Loads the stored records.
     *
     * @param exists returns whether a workload exists. The records of those that ended by themselves are deleted in time.
     */
    public WorkloadHistory(Start start, BiPredicate<Turn, String> exists) {
        this.exists = exists;
        store = new StateStore(start.state().subMap(KEY_PREFIX, KEY_PREFIX + Character.MAX_VALUE));
        logs = store.table(KEY_PREFIX + "versions", Log.class);
        runs = store.table(KEY_PREFIX + "runs", Runs.class);
        bytes = logs.all().values().stream().mapToLong(Log::bytes).sum();
    }

    /** Sets the progress or the result of the running action with this name. Does nothing if there is none. */
    public void report(Turn turn, String id, String action, Action.Result result) {
        runs.get(id)
                .ifPresent(stored -> runs.put(
                        id,
                        new Runs(stored.all().stream()
                                .map(run -> run.running(action) ? run.with(result, turn.now()) : run)
                                .toList())));
    }

    /** Deletes a workload's records. {@link KindRoutes} calls this when it removes or creates a workload. */
    public void forget(String id) {
        bytes -= log(id).bytes();
        logs.remove(id);
        runs.remove(id);
    }

    Log log(String id) {
        return logs.get(id).orElse(Log.NONE);
    }

    List<Run> runs(String id) {
        return runs.get(id).map(Runs::all).orElse(List.of());
    }

    void created(Turn turn, String id) {
        forget(id);
        put(id, new Log(stamp(turn, 1, false), List.of()));
    }

    /** Consecutive changes of scale share a version, so that they do not displace the others. */
    void replaced(Turn turn, String id, Role role, ObjectNode before, boolean scaled) {
        var old = log(id);
        var earlier = new ArrayList<>(old.earlier());
        var replaced = new Earlier(old.current(), role, JsonText.print(before));
        if (!(scaled && old.current().scaled()) && replaced.bytes() <= WORKLOAD_BYTES_MAX) {
            earlier.addFirst(replaced);
        }
        var log = new Log(stamp(turn, old.current().number() + 1, scaled), List.copyOf(earlier));
        while (log.earlier().size() >= VERSIONS_MAX || log.bytes() > WORKLOAD_BYTES_MAX) {
            log = log.withoutOldest();
        }
        put(id, log);
        while (bytes > BYTES_MAX) {
            var largest = logs.all().entrySet().stream()
                    .max(Map.Entry.comparingByValue(Comparator.comparingLong(Log::bytes)))
                    .orElseThrow();
            put(largest.getKey(), largest.getValue().withoutOldest());
        }
    }

    /** Stores a run. An action that is still running is kept beyond the limit, because a client may be following it. */
    void started(String id, Run run) {
        var all = new ArrayList<>(List.of(run));
        runs(id).stream()
                .filter(old -> all.size() < RUNS_MAX || old.state() == Action.State.RUNNING)
                .forEachOrdered(all::add);
        runs.put(id, new Runs(List.copyOf(all)));
        sweepsDue += 2;
    }

    private void put(String id, Log log) {
        long before = log(id).bytes();
        logs.put(id, log);
        bytes += log.bytes() - before;
        sweepsDue += 2;
    }

    private static Stamp stamp(Turn turn, long number, boolean scaled) {
        return new Stamp(number, Optional.of(turn.now()), turn.caller().principal(), scaled);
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
        for (; sweepsDue > 0; sweepsDue--) {
            lastSwept = Stream.of(logs.all(), runs.all())
                    .map(table -> table.tailMap(lastSwept + '\0'))
                    .filter(rest -> !rest.isEmpty())
                    .map(rest -> rest.firstKey())
                    .min(Comparator.naturalOrder())
                    .orElse("");
            if (!lastSwept.isEmpty() && !exists.test(turn, lastSwept)) {
                forget(lastSwept);
            }
        }
        store.flush(turn);
    }
}
