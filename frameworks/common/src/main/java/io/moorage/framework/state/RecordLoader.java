package io.moorage.framework.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.workload.state.StateReader;
import io.moorage.workload.state.StateReader.RecordReader;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Loads stored records one kind at a time, in the order of their keys. A record whose reader throws is quarantined. */
public final class RecordLoader {
    public static final String UNKNOWN_KEY = "unknown record key";

    private final SortedMap<String, Blob> stored;
    private final StateReader reader;
    private final List<RecordKey<?>> known = new ArrayList<>();

    public RecordLoader(SortedMap<String, Blob> stored, Quarantine quarantine) {
        this.stored = stored;
        reader = quarantine.reader();
    }

    /** Loads JSON records. The reader receives the ID in each key. */
    public RecordLoader json(RecordKey<?> kind, RecordReader<ObjectNode> restore) {
        reader.readJson(kind.select(stored), (key, json) -> restore.read(kind.idIn(key), json));
        return skip(kind);
    }

    /** Loads records without parsing them or checking their version. The reader receives the ID in each key. */
    public RecordLoader bytes(RecordKey<?> kind, RecordReader<Blob> restore) {
        reader.read(kind.select(stored), (key, value) -> restore.read(kind.idIn(key), value));
        return skip(kind);
    }

    /** Declares a kind of record that is loaded elsewhere. */
    public RecordLoader skip(RecordKey<?> kind) {
        known.add(kind);
        return this;
    }

    /** Returns the records of all other kinds. */
    public SortedMap<String, Blob> others() {
        var others = new TreeMap<String, Blob>();
        stored.forEach((key, value) -> {
            if (known.stream().noneMatch(kind -> kind.matches(key))) {
                others.put(key, value);
            }
        });
        return others;
    }

    /** Quarantines the records of all other kinds, unless one has a newer version, which stops the plugin. */
    public void quarantineOthers() {
        reader.readJson(others(), (key, json) -> {
            throw new IllegalArgumentException(UNKNOWN_KEY);
        });
    }
}
