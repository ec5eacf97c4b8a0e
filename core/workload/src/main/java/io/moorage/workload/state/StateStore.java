package io.moorage.workload.state;

import io.moorage.api.Blob;
import io.moorage.api.Stable;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.Turn;
import io.moorage.workload.json.RecordMapper;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A scheduler's durable state, as tables of Java records. Keys outside its tables are left alone. */
@Stable
public final class StateStore {
    private final SortedMap<String, Blob> unopened;
    private final Set<String> names = new HashSet<>();
    private final StateWriter writer = new StateWriter();
    private final RecordMapper mapper = new RecordMapper();

    /** Opens the state in {@link Start#state}. */
    public StateStore(Map<String, Blob> stored) {
        unopened = new TreeMap<>(stored);
    }

    /**
     * Loads the table whose keys start with {@code name/}. Components may be primitives, strings, enums, IDs, instants,
     * durations, JSON trees, records, and lists, sets, string-keyed maps and optionals of these.
     *
     * @param migrations the steps from version 1 to 2, from 2 to 3 and so on; only ever append to them
     * @throws IllegalStateException if a record was written by a plugin with more migrations
     */
    public <T extends Record> StateTable<T> table(String name, Class<T> type, Migration... migrations) {
        if (!name.matches("[\\w.-]+") || !names.add(name)) {
            throw new IllegalArgumentException(
                    "Cannot open table '%s': use each name once, with only letters, digits, '_', '.' and '-'."
                            .formatted(name));
        }
        var table = new StateTable<>(name + "/", type, List.of(migrations), mapper, writer);
        var rows = unopened.subMap(name + "/", name + (char) ('/' + 1));
        table.load(rows);
        rows.clear();
        return table;
    }

    /** Adds all changes to the turn's batch, where they commit together with its launches. Call it last in each turn. */
    public void flush(Turn turn) {
        writer.flush(turn);
    }
}
