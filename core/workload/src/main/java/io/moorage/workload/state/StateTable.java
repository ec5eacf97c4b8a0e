package io.moorage.workload.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.Stable;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.RecordMapper;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A durable map of immutable records, sorted by key. Reads come from memory and see all earlier writes. */
@Stable
public final class StateTable<T extends Record> {
    private static final System.Logger LOG = System.getLogger(StateTable.class.getName());
    private static final String FIELDS = "fields";

    private final String prefix;
    private final Class<T> type;
    private final List<Migration> migrations;
    private final RecordMapper mapper;
    private final StateWriter writer;
    private final SortedMap<String, T> rows = new TreeMap<>();
    private final SortedMap<String, String> unreadable = new TreeMap<>();

    StateTable(String prefix, Class<T> type, List<Migration> migrations, RecordMapper mapper, StateWriter writer) {
        this.prefix = prefix;
        this.type = type;
        this.migrations = migrations;
        this.mapper = mapper;
        this.writer = writer;
    }

    void load(Map<String, Blob> stored) {
        new StateReader(migrations.size() + 1, this::skip).readJson(stored, (key, json) -> {
            if (!(json.get(FIELDS) instanceof ObjectNode fields)) {
                throw new IllegalArgumentException("'%s' is missing".formatted(FIELDS));
            }
            migrations
                    .subList(StoredJson.number(json, StateReader.VERSION) - 1, migrations.size())
                    .forEach(migration -> migration.apply(fields));
            rows.put(key.substring(prefix.length()), mapper.read(fields, type));
        });
    }

    private void skip(String key, String error) {
        LOG.log(System.Logger.Level.WARNING, "Skipping unreadable record '%s': %s".formatted(key, error));
        unreadable.put(key.substring(prefix.length()), error);
    }

    public Optional<T> get(String key) {
        return Optional.ofNullable(rows.get(key));
    }

    /** Returns an unmodifiable view of all records. */
    public SortedMap<String, T> all() {
        return Collections.unmodifiableSortedMap(rows);
    }

    /** Returns the error message of each stored record that could not be loaded. */
    public SortedMap<String, String> unreadable() {
        return Collections.unmodifiableSortedMap(unreadable);
    }

    /**
     * Stores a record. Storing an equal one again costs no write.
     *
     * @throws IllegalArgumentException if the key or record is too large; the table is then unchanged
     */
    public void put(String key, T value) {
        if (!value.equals(rows.get(key))) {
            var json = StoredJson.begin(migrations.size() + 1);
            json.set(FIELDS, toJson(value));
            var checked = new SchedulerCall.Put(prefix + key, Blob.utf8(JsonText.print(json)));
            writer.put(checked.key(), checked.value());
            rows.put(key, value);
            unreadable.remove(key);
        }
    }

    /** Returns the fields of a record as they are stored. */
    public JsonNode toJson(T value) {
        return mapper.write(value);
    }

    public void remove(String key) {
        if (rows.remove(key) != null || unreadable.remove(key) != null) {
            writer.delete(prefix + key);
        }
    }
}
