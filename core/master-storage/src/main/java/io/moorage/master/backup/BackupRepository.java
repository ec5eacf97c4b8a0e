package io.moorage.master.backup;

import io.moorage.api.store.ObjectStore;
import io.moorage.codec.CodecException;
import io.moorage.codec.Sha256;
import io.moorage.trust.RecoveryKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The backups of one recovery key in a store. Its public methods only read. All methods block.
 *
 * <pre>
 *   backups/KEY_ID/NAME           a {@link BackupIndex}
 *   backups/KEY_ID/SERIES/CHUNK   a part of a file, which the backups of a series can share
 * </pre>
 */
public record BackupRepository(ObjectStore store, RecoveryKey key) {
    static final int CHUNK_BYTES = 1 << 20;

    /** An index of this size lists more than 200 GB. */
    private static final int OBJECT_BYTES_MAX = 32 << 20;

    private static final int CHUNK_ID_BYTES = 20;
    private static final Pattern CHUNK_ID = Pattern.compile("[0-9a-f]{%d}".formatted(2 * CHUNK_ID_BYTES));

    public String directory() {
        return "backups/" + key.id();
    }

    /** Returns the backups, newest first. */
    public List<BackupName> names() throws IOException {
        return store.list(directory()).stream()
                .flatMap(object -> BackupName.parse(lastName(object)).stream())
                .sorted(Comparator.comparingLong(BackupName::number)
                        .thenComparing(BackupName::text)
                        .reversed())
                .toList();
    }

    public BackupIndex index(BackupName name) throws IOException {
        try {
            return BackupIndex.CODEC.decode(read(indexKey(name)));
        } catch (CodecException e) {
            throw new DamagedBackupException(indexKey(name), "needs a newer version of Moorage", e);
        }
    }

    /** Decrypts a file. Only authenticated bytes reach the stream. */
    public void copy(BackupName name, BackupIndex.Entry entry, OutputStream out) throws IOException {
        for (var chunk : entry.chunks()) {
            out.write(read(chunkKey(name.series(), chunk)));
        }
    }

    String indexKey(BackupName name) {
        return directory() + "/" + name.text();
    }

    String chunkKey(BackupName.Series series, String id) {
        return directory() + "/" + series.text() + "/" + id;
    }

    /** Equal content in one scope has one ID, which reveals nothing without the key. */
    String chunkId(String scope, byte[] content) {
        return HexFormat.of()
                .formatHex(key.derive("chunk " + scope, Sha256.newDigest().digest(content)), 0, CHUNK_ID_BYTES);
    }

    /** Returns the stored sizes of the chunks by their IDs. */
    Map<String, Long> chunks(BackupName.Series series) throws IOException {
        return store.list(directory() + "/" + series.text()).stream()
                .filter(object -> CHUNK_ID.matcher(lastName(object)).matches())
                .collect(Collectors.toMap(BackupRepository::lastName, ObjectStore.Entry::size));
    }

    /** Stores an object, reads it back, and returns its stored size. */
    long write(String name, byte[] content) throws IOException {
        var object = new BackupCipher(key).encrypt(name, content);
        if (object.length > OBJECT_BYTES_MAX) {
            throw new IOException("The backup has too many files (the limit of its index is %d MiB)."
                    .formatted(OBJECT_BYTES_MAX >> 20));
        }
        store.put(name, new ByteArrayInputStream(object), object.length);
        if (!Arrays.equals(object, store.read(name, 0, object.length + 1))) {
            throw new DamagedBackupException(name, "differs from what was just written", null);
        }
        return object.length;
    }

    byte[] read(String name) throws IOException {
        try {
            return new BackupCipher(key).decrypt(name, store.read(name, 0, OBJECT_BYTES_MAX));
        } catch (NoSuchFileException e) {
            throw new DamagedBackupException(name, "is missing", e);
        }
    }

    private static String lastName(ObjectStore.Entry object) {
        return object.key().substring(object.key().lastIndexOf('/') + 1);
    }
}
