package io.moorage.master.snapshots;

import io.moorage.api.store.ObjectStore;
import io.moorage.master.stores.ObjectStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The objects of one restic repository, with their sizes as last listed or written. Thread-safe; blocks. */
final class RepositoryObjects {
    static final String CONFIG = "config";
    static final String KEYS = "keys/";
    static final String SNAPSHOTS = "snapshots/";
    static final String DATA = "data/";
    static final String DAMAGED = "damaged/";

    /** An object refers only to those in later directories, so listings in this order fit together during a backup. */
    private static final List<String> DIRECTORIES = List.of(SNAPSHOTS, "index/", DATA, DAMAGED, "", KEYS);

    /** Each object counts as at least this against the quota, which therefore limits the leader's memory too. */
    private static final long OBJECT_BYTES_MIN = 64 << 10;

    private static final int COMPARED_BYTES = 64 << 10;

    private final ObjectStore store;
    private final String prefix;
    private final Map<String, Long> sizes = new ConcurrentHashMap<>();
    private volatile boolean loaded;

    RepositoryObjects(ObjectStore store, String volumeId) {
        this.store = store;
        prefix = "volumes/" + volumeId + "/";
    }

    /** Lists a directory, whose name ends with a slash, in the store. Returns the sizes by path. */
    synchronized Map<String, Long> list(String directory) throws IOException {
        var found = store.list((prefix + directory).replaceFirst("/$", "")).stream()
                .collect(Collectors.toMap(entry -> entry.key().substring(prefix.length()), ObjectStore.Entry::size));
        sizes.keySet()
                .removeIf(
                        path -> path.substring(0, path.indexOf('/') + 1).equals(directory) && !found.containsKey(path));
        sizes.putAll(found);
        return found;
    }

    Map<String, Long> listAll() throws IOException {
        var all = new LinkedHashMap<String, Long>();
        for (var directory : DIRECTORIES) {
            all.putAll(list(directory));
        }
        loaded = true;
        return all;
    }

    /** Like {@link #listAll}, but uses the store only the first time. */
    Map<String, Long> known() throws IOException {
        return loaded ? Collections.unmodifiableMap(sizes) : listAll();
    }

    Set<String> snapshotIds() throws IOException {
        return known().keySet().stream()
                .filter(path -> path.startsWith(SNAPSHOTS))
                .map(path -> path.substring(SNAPSHOTS.length()))
                .collect(Collectors.toSet());
    }

    long chargedBytes() throws IOException {
        return known().values().stream()
                .mapToLong(size -> Math.max(size, OBJECT_BYTES_MIN))
                .sum();
    }

    /** Checks the store itself, which has the objects of a previous leader's last uploads too. */
    boolean exists(String path) throws IOException {
        try {
            store.read(prefix + path, 0, 1);
            return true;
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    /** Returns whether an existing object has this content, and then counts it. */
    boolean confirm(String path, InputStream content, long length) throws IOException {
        var stored = read(path, 0, Long.MAX_VALUE);
        for (var next = content.readNBytes(COMPARED_BYTES);
                next.length > 0;
                next = content.readNBytes(COMPARED_BYTES)) {
            if (!Arrays.equals(next, stored.readNBytes(next.length))) {
                return false;
            }
        }
        if (stored.read() >= 0) {
            return false;
        }
        synchronized (this) {
            sizes.put(path, length);
        }
        return true;
    }

    InputStream read(String path, long offset, long length) throws IOException {
        return new ObjectStream(store, prefix + path, offset, length);
    }

    void put(String path, InputStream content, long length) throws IOException {
        store.put(prefix + path, content, length);
        synchronized (this) {
            sizes.put(path, length);
        }
    }

    void delete(String path) throws IOException {
        store.delete(prefix + path);
        synchronized (this) {
            sizes.remove(path);
        }
    }

    /** Takes an object out of the repository, but keeps its bytes. */
    void setAside(String path) throws IOException {
        var size = known().get(path);
        if (size != null) {
            put(DAMAGED + path.replace('/', '-'), read(path, 0, size), size);
            delete(path);
        }
    }
}
