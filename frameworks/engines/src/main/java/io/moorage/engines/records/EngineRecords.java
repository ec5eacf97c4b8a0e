package io.moorage.engines.records;

import io.moorage.api.WorkloadIds;
import io.moorage.workload.Entropy;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The durable records of engines. Each component has its own, and only the holder of its lease changes them. */
public final class EngineRecords {
    public static final int RECORDS_MAX = 2_000;
    public static final int CHARS_MAX = 256 * 1024;

    private final StateTable<Owner> owners;
    private final StateTable<Directory> directories;
    private final StateTable<Text> records;
    private final Leases leases;

    /**
     * What an engine has besides its records.
     *
     * @param directory the ID of its directory of checkpoints in the cluster's store
     * @param submissions how often its definition has been stored
     */
    public record Owner(String directory, long submissions) {}

    /** The master keeps a directory while it has such an entry. */
    record Directory(String engine) {}

    record Text(String value) {}

    public EngineRecords(StateStore store) {
        owners = store.table("owner", Owner.class);
        directories = store.table("checkpoints", Directory.class);
        records = store.table("record", Text.class);
        leases = new Leases(store);
    }

    public Leases leases() {
        return leases;
    }

    public Optional<Owner> owner(String engine) {
        return owners.get(engine);
    }

    /** Counts a submission. The first one gives the engine a directory that no earlier engine of its name has used. */
    public void submitted(String engine, Entropy entropy) {
        var before = owner(engine).orElseGet(() -> new Owner(entropy.uuid().replace("-", ""), 0));
        owners.put(engine, new Owner(before.directory(), before.submissions() + 1));
        directories.put(before.directory(), new Directory(engine));
    }

    /** Returns whether an engine has records, from which it can resume. */
    public boolean exist(String engine) {
        return !below(WorkloadIds.flat(engine) + "/").isEmpty();
    }

    /** Returns the size of all of an engine's records. */
    public long chars(String engine) {
        return below(WorkloadIds.flat(engine) + "/").entrySet().stream()
                .mapToLong(entry ->
                        entry.getKey().length() + entry.getValue().value().length())
                .sum();
    }

    public Optional<String> get(String engine, String component, String key) {
        return records.get(WorkloadIds.flat(engine) + "/" + component + "/" + key)
                .map(Text::value);
    }

    /** Returns a modifiable copy of a component's records. */
    public Map<String, String> of(String engine, String component) {
        var prefix = WorkloadIds.flat(engine) + "/" + component + "/";
        var found = new TreeMap<String, String>();
        below(prefix).forEach((key, text) -> found.put(key.substring(prefix.length()), text.value()));
        return found;
    }

    /** Applies all changes, or returns false and applies none if they would exceed the limits. */
    public boolean change(String engine, String component, Map<String, String> put, List<String> remove) {
        var after = of(engine, component);
        remove.forEach(after::remove);
        after.putAll(put);
        long chars = after.entrySet().stream()
                .mapToLong(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
        if (after.size() > RECORDS_MAX || chars > CHARS_MAX) {
            return false;
        }
        var prefix = WorkloadIds.flat(engine) + "/" + component + "/";
        remove.forEach(key -> records.remove(prefix + key));
        put.forEach((key, value) -> records.put(prefix + key, new Text(value)));
        return true;
    }

    /** Deletes all that an engine has. The master then deletes its checkpoints. */
    public void delete(String engine) {
        List.copyOf(below(WorkloadIds.flat(engine) + "/").keySet()).forEach(records::remove);
        leases.delete(engine);
        owner(engine).ifPresent(owner -> directories.remove(owner.directory()));
        owners.remove(engine);
    }

    private Map<String, Text> below(String prefix) {
        return records.all().subMap(prefix, prefix + Character.MAX_VALUE);
    }
}
