package io.moorage.master.storecopy;

import io.moorage.api.store.ObjectStore;
import io.moorage.api.store.ObjectStore.Entry;
import io.moorage.endpoints.storecopy.StoreCopy;
import io.moorage.master.stores.StoreDirectory;
import io.moorage.master.stores.StoreRecord;
import io.moorage.trust.RecoveryKey;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A {@link StoreCopy} as a store that can only be read. Blocks. */
public final class CopiedStore implements ObjectStore {
    private final CopyFormat format;
    private final Map<String, Copied> objects = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    private record Copied(Path file, StoreDirectory.Stored stored) {}

    /** Reads the keys of all objects. */
    public CopiedStore(Path directory, RecoveryKey key) throws IOException {
        format = new CopyFormat(key);
        var label = Files.readAllLines(directory.resolve(StoreCopy.LABEL));
        if (label.isEmpty() || !label.getFirst().equals(StoreCopy.FORMAT)) {
            throw new IOException("The copy in '%s' needs a newer version of Moorage.".formatted(directory));
        }
        int unreadable = 0;
        for (var file : StoreCopy.objects(directory)) {
            try {
                var object = new Copied(file, CopyFormat.parseHeader(segment(file, 0)));
                // An interrupted update leaves two versions.
                objects.merge(
                        object.stored().key(),
                        object,
                        (one, other) ->
                                one.stored().modified().isAfter(other.stored().modified()) ? one : other);
            } catch (IOException damaged) {
                unreadable++;
            }
        }
        if (objects.isEmpty() && unreadable > 0) {
            throw new IOException(
                    "The copy in '%s' belongs to a cluster with another recovery key.".formatted(directory));
        }
        if (unreadable > 0) {
            warnings.add("Damaged objects of the copy were left out: %d.".formatted(unreadable));
        }
        if (label.size() == 1) {
            warnings.add("The copy was never completed, so it may lack the newest snapshots and backups.");
        }
    }

    public static boolean isCopy(Path directory) {
        return Files.isRegularFile(directory.resolve(StoreCopy.LABEL));
    }

    /** Returns the copy of a store in a master's data directory. Without a record, that is the one that was updated last. */
    public static Optional<Path> find(Path data, Optional<StoreRecord> store, RecoveryKey key) throws IOException {
        var parent = data.resolve(StoreCopy.DIRECTORY);
        if (store.isPresent()) {
            return Optional.of(parent.resolve(new CopyFormat(key).storeName(store.get())))
                    .filter(CopiedStore::isCopy);
        }
        try (var copies = Files.list(parent)) {
            return copies.filter(CopiedStore::isCopy)
                    .max(Comparator.comparingLong(
                            copy -> copy.resolve(StoreCopy.LABEL).toFile().lastModified()));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }

    /** Returns all objects, oldest first. */
    public List<StoreDirectory.Stored> all() {
        return objects.values().stream()
                .map(Copied::stored)
                .sorted(Comparator.comparing(StoreDirectory.Stored::modified))
                .toList();
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    @Override
    public String scheme() {
        return "copy";
    }

    @Override
    public void open(String location) {
        throw new IllegalStateException("The store is open.");
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        var object = objects.get(key);
        if (object == null) {
            throw new NoSuchFileException(key);
        }
        var bytes = new ByteArrayOutputStream();
        long end = Math.min(object.stored().size(), offset + length);
        for (long next = offset; next < end; next = offset + bytes.size()) {
            var content = segment(object.file(), 1 + next / CopyFormat.SEGMENT_BYTES);
            int start = (int) (next % CopyFormat.SEGMENT_BYTES);
            bytes.write(content, start, (int) Math.min(content.length - start, end - next));
        }
        return bytes.toByteArray();
    }

    @Override
    public List<Entry> list(String directory) {
        return objects.values().stream()
                .map(object -> new Entry(object.stored().key(), object.stored().size()))
                .filter(entry ->
                        entry.key().startsWith(directory) && entry.key().lastIndexOf('/') == directory.length())
                .toList();
    }

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        throw new IOException("A copy of a store can only be read.");
    }

    @Override
    public void delete(String key) throws IOException {
        throw new IOException("A copy of a store can only be read.");
    }

    /** A truncated file gives fewer bytes, which fail to decrypt. */
    private byte[] segment(Path file, long index) throws IOException {
        byte[] content;
        try (var in = new DataInputStream(Files.newInputStream(file))) {
            for (long skipped = 0; skipped < index; skipped++) {
                in.skipNBytes(in.readInt());
            }
            content = in.readNBytes(Math.clamp(in.readInt(), 0, 2 * CopyFormat.SEGMENT_BYTES));
        } catch (EOFException truncated) {
            content = new byte[0];
        }
        return format.decrypt(String.valueOf(file.getFileName()), index, content);
    }
}
