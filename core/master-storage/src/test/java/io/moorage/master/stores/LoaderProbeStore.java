package io.moorage.master.stores;

import io.moorage.api.store.ObjectStore;
import java.io.InputStream;
import java.util.List;

/** A store whose calls fail unless the thread has the plugin's class loader. Its only object is named after its location. */
public final class LoaderProbeStore implements ObjectStore {
    private String location = "";

    @Override
    public String scheme() {
        return checked("file");
    }

    @Override
    public void open(String given) {
        if (!given.startsWith("/")) {
            throw new IllegalArgumentException("The path is relative.");
        }
        location = checked(given);
    }

    @Override
    public void put(String key, InputStream content, long length) {
        location = checked(key);
    }

    @Override
    public byte[] read(String key, long offset, int length) {
        return checked(new byte[length]);
    }

    @Override
    public List<Entry> list(String directory) {
        return checked(List.of(new Entry(location, 0)));
    }

    @Override
    public void delete(String key) {
        location = checked("");
    }

    private <T> T checked(T value) {
        if (!Thread.currentThread().getContextClassLoader().equals(getClass().getClassLoader())) {
            throw new IllegalStateException("The thread has the host's class loader.");
        }
        return value;
    }
}
