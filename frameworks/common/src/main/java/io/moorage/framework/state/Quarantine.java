package io.moorage.framework.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.TaskStatus;
import io.moorage.workload.state.StateReader;
import io.moorage.workload.state.StateWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The stored records that cannot be read. They stay stored until they are repaired or their workload is deleted. */
public final class Quarantine {
    private final SortedMap<String, String> errors = new TreeMap<>();
    private final StateWriter writer;
    private final StateReader reader;

    /** Creates an empty quarantine for records of at most the given version. Newer records stop the plugin. */
    public Quarantine(StateWriter writer, int versionMax) {
        this.writer = writer;
        reader = new StateReader(versionMax, this::add);
    }

    /** Returns an unmodifiable view of the error messages by key. */
    public SortedMap<String, String> errors() {
        return Collections.unmodifiableSortedMap(errors);
    }

    public boolean contains(String key) {
        return errors.containsKey(key);
    }

    /** Adds a record, unless it already has an error. */
    public void add(String key, String error) {
        errors.putIfAbsent(key, error);
    }

    /** Decodes a JSON record. If that fails, the record is added and the result is empty. */
    public <T> Optional<T> decode(String key, Blob value, Function<ObjectNode, T> decoder) {
        var found = new ArrayList<T>(1);
        reader.readJson(Map.of(key, value), (same, json) -> found.add(decoder.apply(json)));
        return found.stream().findFirst();
    }

    /** Deletes a stored record, whether it is readable or not. */
    public void delete(String key) {
        errors.remove(key);
        writer.delete(key);
    }

    /** Deletes a stored record if it is unreadable. */
    public void discard(String key) {
        if (contains(key)) {
            delete(key);
        }
    }

    /** Returns whether a task's record is unreadable, and deletes such a record once the task is terminal. */
    public boolean holdsTask(String key, TaskStatus status) {
        boolean unreadable = contains(key);
        if (status.state().terminal()) {
            discard(key);
        }
        return unreadable;
    }

    StateReader reader() {
        return reader;
    }
}
