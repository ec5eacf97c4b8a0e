package io.moorage.flink.recovery;

import io.moorage.flink.client.Lease;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;
import org.apache.flink.runtime.persistence.IntegerResourceVersion;
import org.apache.flink.runtime.persistence.StateHandleStore;
import org.apache.flink.runtime.state.RetrievableStateHandle;
import org.apache.flink.runtime.state.RetrievableStreamStateHandle;
import org.apache.flink.util.InstantiationUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps each object in a file, and its path in a record. Only the leader can change a record, so no further locks are needed.
 *
 * @param lease waits for the election
 * @param prefix the start of the records' keys
 * @param further returns records to store in the same write as an object
 */
record RecordHandleStore<T extends Serializable>(
        Supplier<Lease> lease, String prefix, Path directory, Function<T, Map<String, String>> further)
        implements StateHandleStore<T, IntegerResourceVersion> {
    private static final Logger LOG = LoggerFactory.getLogger(RecordHandleStore.class);

    @Override
    public RetrievableStateHandle<T> addAndLock(String name, T state) throws IOException, AlreadyExistException {
        if (exists(name).isExisting()) {
            throw new AlreadyExistException("The record '%s%s' exists.".formatted(prefix, name));
        }
        return store(name, state);
    }

    @Override
    public void replace(String name, IntegerResourceVersion version, T state) throws IOException, NotExistException {
        var old = getAndLock(name);
        store(name, state);
        discard(old);
    }

    private RetrievableStateHandle<T> store(String name, T state) throws IOException {
        var records = new HashMap<>(further.apply(state));
        var path = new Path(directory, UUID.randomUUID().toString());
        try {
            try (var out = path.getFileSystem().create(path, FileSystem.WriteMode.OVERWRITE)) {
                InstantiationUtil.serializeObject(out, state);
                out.sync();
            }
            records.put(prefix + name, path.toString());
            lease.get().write(records, List.of());
        } catch (IOException e) {
            discard(handle(path.toString()));
            throw e;
        }
        return handle(path.toString());
    }

    private RetrievableStateHandle<T> handle(String path) {
        return new RetrievableStreamStateHandle<>(new Path(path), 0);
    }

    private void discard(RetrievableStateHandle<T> handle) {
        try {
            handle.discardState();
        } catch (Exception e) {
            LOG.warn("Cannot delete an unused file in '{}'.", directory, e);
        }
    }

    @Override
    public IntegerResourceVersion exists(String name) {
        return lease.get().get(prefix + name).isPresent()
                ? IntegerResourceVersion.valueOf(0)
                : IntegerResourceVersion.notExisting();
    }

    @Override
    public RetrievableStateHandle<T> getAndLock(String name) throws NotExistException {
        return handle(lease.get()
                .get(prefix + name)
                .orElseThrow(() -> new NotExistException("The record '%s%s' does not exist.".formatted(prefix, name))));
    }

    @Override
    public List<Tuple2<RetrievableStateHandle<T>, String>> getAllAndLock() throws NotExistException {
        var all = new ArrayList<Tuple2<RetrievableStateHandle<T>, String>>();
        for (var name : getAllHandles()) {
            all.add(Tuple2.of(getAndLock(name), name));
        }
        return all;
    }

    @Override
    public Collection<String> getAllHandles() {
        return lease.get().keys(prefix).stream()
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    @Override
    public boolean releaseAndTryRemove(String name) throws IOException {
        var path = lease.get().get(prefix + name);
        if (path.isPresent()) {
            lease.get().write(Map.of(), List.of(prefix + name));
            discard(handle(path.get()));
        }
        return true;
    }

    @Override
    public void clearEntries() throws IOException {
        for (var name : getAllHandles()) {
            releaseAndTryRemove(name);
        }
    }

    @Override
    public void release(String name) {}

    @Override
    public void releaseAll() {}

    @Override
    public String toString() {
        return "the masters' records " + prefix;
    }
}
