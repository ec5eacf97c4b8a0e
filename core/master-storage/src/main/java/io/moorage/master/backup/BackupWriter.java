package io.moorage.master.backup;

import io.moorage.api.ClusterId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Uploads the files of one backup in chunks, except those that its series already has. Not thread-safe; blocks. */
final class BackupWriter {
    private final BackupRepository repository;
    private final BackupName name;
    private final Map<String, Long> stored;
    private final Map<String, Long> verified;
    private final Map<String, BackupIndex.Entry> previous = new HashMap<>();
    private final List<BackupIndex.Entry> entries = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> bundles = new ArrayList<>();
    private final List<String> unshared = new ArrayList<>();
    private final String scope = UUID.randomUUID().toString();

    /**
     * Writes nothing yet.
     *
     * @param stored the sizes of the chunks in the store
     * @param verified the sizes of the chunks that were found intact, to which this writer adds
     */
    BackupWriter(
            BackupRepository repository,
            BackupName name,
            Map<String, Long> stored,
            Map<String, Long> verified,
            List<BackupIndex.Entry> previous) {
        this.repository = repository;
        this.name = name;
        this.stored = new HashMap<>(stored);
        this.verified = verified;
        previous.forEach(entry -> this.previous.put(entry.path(), entry));
    }

    void add(String path, byte[] content) throws IOException {
        add(path, new ByteArrayInputStream(content));
    }

    void add(String path, InputStream content) throws IOException {
        boolean shared = !BackupIndex.isEssential(path);
        var chunks = new ArrayList<String>();
        long bytes = 0;
        for (var chunk = content.readNBytes(BackupRepository.CHUNK_BYTES);
                chunk.length > 0;
                chunk = content.readNBytes(BackupRepository.CHUNK_BYTES)) {
            var id = repository.chunkId(shared ? "" : scope, chunk);
            if (!shared) {
                unshared.add(id);
            }
            if (!isIntact(id)) {
                long size = repository.write(repository.chunkKey(name.series(), id), chunk);
                stored.put(id, size);
                verified.put(id, size);
            }
            chunks.add(id);
            bytes += chunk.length;
        }
        entries.add(new BackupIndex.Entry(path, bytes, chunks));
    }

    /** Takes a file that never changes from the previous backup. Returns false if that has no intact copy. */
    boolean reuse(String path) throws IOException {
        var entry = previous.get(path);
        if (entry == null) {
            return false;
        }
        for (var id : entry.chunks()) {
            if (!isIntact(id)) {
                return false;
            }
        }
        entries.add(entry);
        return true;
    }

    void needBundles(List<String> manifestKeys) {
        bundles.addAll(manifestKeys);
    }

    void warn(String message) {
        warnings.add(message);
    }

    BackupIndex index(BackupConfig config, ClusterId cluster, long commit, Instant takenAt) {
        long bytes = entries.stream().mapToLong(BackupIndex.Entry::bytes).sum();
        return new BackupIndex(
                new BackupIndex.Summary(cluster, commit, takenAt, bytes, bundles),
                config.location(),
                config.flags(),
                entries,
                warnings);
    }

    /** Deletes what no later attempt could use, so that failures do not fill the store. */
    void abandon(Exception cause) {
        try {
            repository.store().delete(repository.indexKey(name));
            for (var id : unshared) {
                verified.remove(id);
                repository.store().delete(repository.chunkKey(name.series(), id));
            }
        } catch (IOException e) {
            cause.addSuppressed(e); // The next good backup deletes them.
        }
    }

    private boolean isIntact(String id) throws IOException {
        var size = stored.get(id);
        if (size == null) {
            return false;
        }
        if (!size.equals(verified.get(id))) {
            try {
                repository.read(repository.chunkKey(name.series(), id));
            } catch (DamagedBackupException e) {
                return false; // Writing it again also repairs the earlier backups.
            }
            verified.put(id, size);
        }
        return true;
    }
}
