package io.moorage.master.stores;

import io.moorage.api.store.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;

/** One of several stores, chosen for each call. */
public record SelectedStore(Supplier<GuardedStore> selected) implements ObjectStore {
    @Override
    public String scheme() {
        return selected.get().scheme();
    }

    @Override
    public void open(String location) {
        throw new IllegalStateException("The store is open.");
    }

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        var store = selected.get();
        store.put(key, content, length);
        if (!store.equals(selected.get())) {
            throw new UnusableStoreException(UnusableStoreException.MOVED);
        }
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        return selected.get().read(key, offset, length);
    }

    @Override
    public List<Entry> list(String directory) throws IOException {
        return selected.get().list(directory);
    }

    @Override
    public void delete(String key) throws IOException {
        selected.get().delete(key);
    }
}
