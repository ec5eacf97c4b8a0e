package io.moorage.master.stores;

import io.moorage.api.store.ObjectStore;
import io.moorage.api.store.ObjectStore.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main store, if it is a directory. It leaves room on the registry's disk, and notes deletions for its copy.
 *
 * @param data the master's data directory
 */
public record LocalStore(ObjectStore plugin, StoreDirectory directory, Path data) implements ObjectStore {
    private static final Logger LOG = LoggerFactory.getLogger(LocalStore.class);
    private static final long RESERVE_BYTES_MAX = 1L << 30;

    @Override
    public String scheme() {
        return plugin.scheme();
    }

    @Override
    public void open(String location) {
        plugin.open(location);
    }

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        var disk = data.toFile();
        if (disk.getUsableSpace() - length < reserve(key, disk.getTotalSpace())
                && Files.exists(directory.root())
                && Files.getFileStore(directory.root()).equals(Files.getFileStore(data))) {
            throw new UnusableStoreException(UnusableStoreException.FULL);
        }
        plugin.put(key, content, length);
    }

    /** Returns the space that an object must leave free. Logs and outputs also leave room for backups. */
    static long reserve(String key, long diskBytes) {
        return Math.min(diskBytes / 20, RESERVE_BYTES_MAX) * (StoreDirectory.isArchived(key) ? 2 : 1);
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        return plugin.read(key, offset, length);
    }

    @Override
    public List<Entry> list(String key) throws IOException {
        return plugin.list(key);
    }

    @Override
    public void delete(String key) throws IOException {
        plugin.delete(key);
        try {
            directory.noteDeletion(key, Instant.now());
        } catch (IOException e) {
            // A full store must be able to delete. Its copy then keeps the object.
            LOG.debug("Cannot note the deletion of '{}': {}", key, e.toString());
        }
    }
}
