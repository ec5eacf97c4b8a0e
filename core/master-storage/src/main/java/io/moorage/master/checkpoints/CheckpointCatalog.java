package io.moorage.master.checkpoints;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.Role;
import io.moorage.api.store.ObjectStore;
import io.moorage.master.server.HttpException;
import io.moorage.master.stores.ObjectStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The checkpoints in a store, with the sizes that one leader knows. Thread-safe; blocks. */
final class CheckpointCatalog {
    /** The limit of one upload to S3 is 5 GB. */
    static final long FILE_BYTES_MAX = 4L << 30;

    /** Each file counts as at least this against the quota, which therefore limits the leader's memory too. */
    static final long CHARGED_BYTES_MIN = 256 << 10;

    private static final int MARKER_BYTES_MAX = 4096;

    private final ObjectStore store;
    private final String clusterId;
    private final LongSupplier quotaBytes;
    private final Map<CheckpointDirectory, Content> directories = new ConcurrentHashMap<>();

    /** The bytes that are being uploaded, by tenant. */
    private final Map<String, Long> reserved = new HashMap<>();

    /** The keys that {@link #create} is writing. */
    private final Set<String> creating = ConcurrentHashMap.newKeySet();

    /** The sizes of a directory's files by name, and the cluster that last wrote there. */
    private record Content(String clusterId, Map<String, Long> sizes, Optional<Source> source) {}

    /** Another directory that a directory's tasks may read until this time, or until their first write. */
    record Source(CheckpointDirectory directory, Instant until) {}

    /** Reads the store. */
    CheckpointCatalog(ObjectStore store, String clusterId, LongSupplier quotaBytes) throws IOException {
        this.store = store;
        this.clusterId = clusterId;
        this.quotaBytes = quotaBytes;
        for (var marker : store.list(CheckpointDirectory.MARKERS)) {
            var lines = new String(store.read(marker.key(), 0, MARKER_BYTES_MAX), UTF_8).split("\n", -1);
            var directory = new CheckpointDirectory(new Role(lines[0]), lines[1]);
            var source = lines.length < 6
                    ? Optional.<Source>empty()
                    : Optional.of(
                            new Source(new CheckpointDirectory(new Role(lines[3]), lines[4]), Instant.parse(lines[5])));
            directories.put(directory, new Content(lines[2], new ConcurrentHashMap<>(list(directory)), source));
        }
    }

    /** Returns the sizes by name. It asks the store, which also has the last uploads of a previous leader. */
    Map<String, Long> list(CheckpointDirectory directory) throws IOException {
        int start = directory.key().length() + 1;
        return store.list(directory.key()).stream()
                .collect(Collectors.toMap(entry -> entry.key().substring(start), ObjectStore.Entry::size));
    }

    InputStream read(CheckpointDirectory directory, String file, long offset) throws IOException {
        return new ObjectStream(store, directory.key(file), offset, Long.MAX_VALUE);
    }

    /** Like {@link #write}, but throws an {@link HttpException} if the file exists or is being created. */
    void create(CheckpointDirectory directory, String file, long size, InputStream bytes) throws IOException {
        var key = directory.key(file);
        if (!creating.add(key)) {
            throw new HttpException(409, "Cannot create '%s': another request is writing it.".formatted(file));
        }
        try {
            if (exists(key)) {
                throw new HttpException(409, "Cannot create '%s': it exists.".formatted(file));
            }
            write(directory, file, size, bytes);
        } finally {
            creating.remove(key);
        }
    }

    private boolean exists(String key) throws IOException {
        try {
            store.read(key, 0, 1);
            return true;
        } catch (NoSuchFileException absent) {
            return false;
        }
    }

    /** Throws an {@link HttpException} if the source has no files. */
    void setSource(CheckpointDirectory directory, Source source) throws IOException {
        var from = source.directory();
        if (list(from).isEmpty()) {
            throw new HttpException(
                    404,
                    "The directory '%s' of role '%s' has no files."
                            .formatted(from.id(), from.role().value()));
        }
        reserve(directory, CHARGED_BYTES_MIN);
        try {
            mark(directory, Optional.of(source));
        } finally {
            release(directory, CHARGED_BYTES_MIN);
        }
    }

    Optional<CheckpointDirectory> source(CheckpointDirectory directory, Instant now) {
        return Optional.ofNullable(directories.get(directory))
                .flatMap(Content::source)
                .filter(source -> source.until().isAfter(now))
                .map(Source::directory);
    }

    /** Stores a file within the quota, or nothing of it. */
    void write(CheckpointDirectory directory, String file, long size, InputStream bytes) throws IOException {
        var key = directory.key(file);
        if (size > FILE_BYTES_MAX) {
            throw new HttpException(
                    413,
                    "A file of a checkpoint can have at most 4 GiB. Raise the job's parallelism, or keep its checkpoints elsewhere.");
        }
        long charged = Math.max(size, CHARGED_BYTES_MIN);
        reserve(directory, charged);
        try {
            var content = adopt(directory);
            store.put(key, bytes, size);
            content.sizes().put(file, size);
        } finally {
            release(directory, charged);
        }
    }

    private synchronized void reserve(CheckpointDirectory directory, long bytes) {
        var tenant = directory.tenant();
        long used = directories.entrySet().stream()
                .filter(entry -> entry.getKey().tenant().equals(tenant))
                .mapToLong(entry -> CHARGED_BYTES_MIN + charged(entry.getValue()))
                .sum();
        if (used + reserved.getOrDefault(tenant, 0L) + bytes > quotaBytes.getAsLong()) {
            throw new HttpException(
                    413,
                    "The checkpoints of role '%s' have reached their quota of %d MiB. Delete unused engines with 'moor rm --purge' and backups with 'moor store delete', or ask an operator to raise the setting 'checkpoint-quota'."
                            .formatted(tenant, quotaBytes.getAsLong() >> 20));
        }
        reserved.merge(tenant, bytes, Long::sum);
    }

    private synchronized void release(CheckpointDirectory directory, long bytes) {
        reserved.computeIfPresent(directory.tenant(), (tenant, sum) -> sum == bytes ? null : sum - bytes);
    }

    private static long charged(Content content) {
        return content.sizes().values().stream()
                .mapToLong(size -> Math.max(size, CHARGED_BYTES_MIN))
                .sum();
    }

    /** Records that this cluster uses a directory, which may be new or come from before a restore. */
    private Content adopt(CheckpointDirectory directory) throws IOException {
        var known = directories.get(directory);
        return known != null
                        && known.clusterId().equals(clusterId)
                        && known.source().isEmpty()
                ? known
                : mark(directory, Optional.empty());
    }

    private Content mark(CheckpointDirectory directory, Optional<Source> source) throws IOException {
        var sourceLines = source.map(from -> "\n%s\n%s\n%s"
                        .formatted(
                                from.directory().role().value(),
                                from.directory().id(),
                                from.until()))
                .orElse("");
        var marker =
                (String.join("\n", directory.role().value(), directory.id(), clusterId) + sourceLines).getBytes(UTF_8);
        store.put(directory.markerKey(), new ByteArrayInputStream(marker), marker.length);
        return directories.merge(
                directory,
                new Content(clusterId, new ConcurrentHashMap<>(), source),
                (old, added) -> new Content(clusterId, old.sizes(), source));
    }

    void delete(CheckpointDirectory directory, String file) throws IOException {
        store.delete(directory.key(file));
        Optional.ofNullable(directories.get(directory))
                .ifPresent(content -> content.sizes().remove(file));
    }

    /** Deletes this cluster's directories of engines that are not in use. Those of another cluster may be needed for its restore. */
    void sweep(Predicate<String> inUse) throws IOException {
        for (var entry : Map.copyOf(directories).entrySet()) {
            var directory = entry.getKey();
            if (!directory.isNamed() && entry.getValue().clusterId().equals(clusterId) && !inUse.test(directory.id())) {
                deleteAll(directory);
            }
        }
    }

    void deleteAll(CheckpointDirectory directory) throws IOException {
        for (var file : list(directory).keySet()) {
            delete(directory, file);
        }
        store.delete(directory.markerKey());
        directories.remove(directory);
    }

    /** Returns the stored bytes of each directory. */
    Map<CheckpointDirectory, Long> sizes() {
        var sizes = new HashMap<CheckpointDirectory, Long>();
        directories.forEach((directory, content) -> sizes.put(
                directory,
                content.sizes().values().stream().mapToLong(Long::longValue).sum()));
        return sizes;
    }

    /** Returns the stored bytes by role. */
    Map<Role, Long> usage() {
        var usage = new HashMap<Role, Long>();
        sizes().forEach((directory, bytes) -> usage.merge(directory.role(), bytes, Long::sum));
        return usage;
    }
}
