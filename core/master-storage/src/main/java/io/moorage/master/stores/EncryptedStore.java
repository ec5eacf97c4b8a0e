package io.moorage.master.stores;

import io.moorage.api.store.ObjectKeys;
import io.moorage.api.store.ObjectStore;
import io.moorage.trust.Keyring;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A store that encrypts its objects with an {@link ObjectCipher}. Thread-safe; blocks.
 *
 * <p>An object is stored as {@code NAME.KEY_ID.enc}, so a listing tells its format, key and size without a read. An object without that
 * suffix is unencrypted. An object with an unknown key belongs to another cluster, and is neither listed nor deleted.
 */
public final class EncryptedStore implements ObjectStore {
    private static final Pattern ENCRYPTED = Pattern.compile("(.+)\\.[0-9a-f]{8}\\.enc");
    private static final int SEGMENTS_MAX = Integer.MAX_VALUE / ObjectCipher.SEGMENT_BYTES;

    private static final Duration DELETE_WAIT = Duration.ofSeconds(1);

    private final ObjectStore raw;
    private final Keyring keys;
    private final BooleanSupplier encrypts;
    private final KeyWait keyWait;
    private final KeyLocks writes = new KeyLocks();

    /** A conversion deletes under the write lock, so a read or listing finds an object in one form or the other. */
    private final ReentrantReadWriteLock lookups = new ReentrantReadWriteLock();

    /** Returns once this master has the keys of all objects, or throws. */
    public interface KeyWait {
        void await() throws IOException;
    }

    /** One way in which an object can be stored. */
    private record Form(String key, Optional<ObjectCipher> cipher) {}

    /** @param encrypts whether new objects are encrypted, which they are unless a master could not read them */
    public EncryptedStore(ObjectStore raw, Keyring keys, BooleanSupplier encrypts, KeyWait keyWait) {
        this.raw = raw;
        this.keys = keys;
        this.encrypts = encrypts;
        this.keyWait = keyWait;
    }

    /** Creates a store that has all its keys, and encrypts. */
    public EncryptedStore(ObjectStore raw, Keyring keys) {
        this(raw, keys, () -> true, () -> {});
    }

    /** Returns the store that has the objects as they are stored. */
    public static ObjectStore below(ObjectStore store) {
        return store instanceof EncryptedStore encrypted ? encrypted.raw : store;
    }

    /** Returns whether a key in the store {@link #below} is that of an encrypted object. */
    public static boolean isEncrypted(String storedKey) {
        return ENCRYPTED.matcher(storedKey).matches();
    }

    @Override
    public String scheme() {
        return raw.scheme();
    }

    @Override
    public void open(String location) {
        throw new IllegalStateException("The store is open.");
    }

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        keyWait.await();
        writes.share(key);
        try {
            write(key, content, length);
        } finally {
            writes.release(key);
        }
    }

    /**
     * Encrypts the unencrypted objects of a directory. Each is deleted only after its encrypted form is stored, and readers prefer
     * that, so it can be interrupted and repeated.
     *
     * @param mayWrite whether this master still leads
     * @return false if an object is left for a later call
     */
    public boolean convert(String directory, BooleanSupplier mayWrite) throws IOException, InterruptedException {
        keyWait.await();
        boolean complete = true;
        for (var entry : raw.list(directory)) {
            if (isEncrypted(entry.key())) {
                continue;
            }
            if (mayWrite.getAsBoolean() && encrypts.getAsBoolean() && writes.tryExclusive(entry.key())) {
                try {
                    complete &= convertObject(entry, mayWrite);
                } finally {
                    writes.release(entry.key());
                }
            } else {
                complete = false;
            }
        }
        return complete;
    }

    private boolean convertObject(Entry plain, BooleanSupplier mayWrite) throws IOException, InterruptedException {
        var key = plain.key();
        Form first = null;
        for (var form : forms(key)) {
            if (first == null && exists(form)) {
                first = form;
            }
        }
        if (first == null) {
            return true;
        }
        if (first.cipher().isEmpty()) {
            var target = encrypted(key, keys.currentId());
            // While this master encrypts, an unencrypted object can disappear, but not change.
            long length = plain.size();
            raw.put(
                    target.key(),
                    target.cipher().orElseThrow().encrypt(new ObjectStream(raw, key, 0, length), length),
                    ObjectCipher.storedSize(length));
        }
        if (!mayWrite.getAsBoolean() || !lookups.writeLock().tryLock(DELETE_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
            return false;
        }
        try {
            raw.delete(key);
        } finally {
            lookups.writeLock().unlock();
        }
        return true;
    }

    private void write(String key, InputStream content, long length) throws IOException {
        var target = encrypts.getAsBoolean() ? encrypted(key, keys.currentId()) : new Form(key, Optional.empty());
        if (!ObjectKeys.isValid(target.key()) || isEncrypted(key)) {
            throw new IllegalArgumentException(
                    "Cannot store '%s': a name has at most 200 characters, and must not end like '.0123abcd.enc'. Rename it."
                            .formatted(key));
        }
        if (target.cipher().isEmpty()) {
            raw.put(key, content, length);
        } else {
            var encrypted = target.cipher().get().encrypt(content, length);
            // The store repeats a failed call only if it can read the content again.
            raw.put(
                    target.key(),
                    content.markSupported() ? new BufferedInputStream(encrypted) : encrypted,
                    ObjectCipher.storedSize(length));
        }
        for (var other : forms(key)) {
            if (!other.equals(target) && exists(other)) {
                raw.delete(other.key());
            }
        }
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        keyWait.await();
        lookups.readLock().lock();
        try {
            return readAnyForm(key, offset, length);
        } finally {
            lookups.readLock().unlock();
        }
    }

    private byte[] readAnyForm(String key, long offset, int length) throws IOException {
        long first = offset / ObjectCipher.CONTENT_BYTES;
        int skipped = (int) (offset % ObjectCipher.CONTENT_BYTES);
        long segments = Math.ceilDiv(skipped + (long) length, ObjectCipher.CONTENT_BYTES);
        int wanted = Math.clamp(segments, 1, SEGMENTS_MAX) * ObjectCipher.SEGMENT_BYTES;
        for (var form : forms(key)) {
            byte[] stored;
            try {
                if (form.cipher().isEmpty()) {
                    return raw.read(key, offset, length);
                }
                stored = raw.read(form.key(), first * ObjectCipher.SEGMENT_BYTES, wanted);
            } catch (NoSuchFileException inAnotherForm) {
                continue;
            }
            var cipher = form.cipher().get();
            if (stored.length < wanted && !ObjectCipher.isWhole(stored.length > 0 ? stored.length : size(form))) {
                throw cipher.damaged();
            }
            var content = cipher.decrypt(stored, first);
            if (skipped == 0 && content.length <= length) {
                return content;
            }
            return Arrays.copyOfRange(content, Math.min(skipped, content.length), (int)
                    Math.min(skipped + (long) length, content.length));
        }
        throw new NoSuchFileException(key);
    }

    @Override
    public List<Entry> list(String directory) throws IOException {
        keyWait.await();
        var sizes = new HashMap<String, Long>();
        lookups.readLock().lock();
        try {
            raw.list(directory).forEach(entry -> sizes.put(entry.key(), entry.size()));
        } finally {
            lookups.readLock().unlock();
        }
        var entries = new ArrayList<Entry>();
        sizes.keySet().stream()
                .map(stored -> ENCRYPTED.matcher(stored).replaceFirst("$1"))
                .distinct()
                .forEach(key -> forms(key).stream()
                        .filter(form -> sizes.containsKey(form.key()))
                        .findFirst()
                        .ifPresent(form -> {
                            long size = sizes.getOrDefault(form.key(), 0L);
                            entries.add(
                                    new Entry(key, form.cipher().isEmpty() ? size : ObjectCipher.contentSize(size)));
                        }));
        return entries;
    }

    /** The form that readers prefer goes last, so that a failure does not bring an older content back. */
    @Override
    public void delete(String key) throws IOException {
        keyWait.await();
        writes.share(key);
        try {
            for (var form : forms(key).reversed()) {
                raw.delete(form.key());
            }
        } finally {
            writes.release(key);
        }
    }

    /** Returns the forms in the order in which readers prefer them. */
    private List<Form> forms(String key) {
        return Stream.concat(
                        Stream.concat(
                                        Stream.of(keys.currentId()),
                                        keys.ids().stream().sorted())
                                .distinct()
                                .map(id -> encrypted(key, id))
                                .filter(form -> ObjectKeys.isValid(form.key())),
                        Stream.of(new Form(key, Optional.empty())).filter(form -> !isEncrypted(key)))
                .toList();
    }

    private Form encrypted(String key, String keyId) {
        int start = keyId.indexOf('-') + 1;
        return new Form(
                key + "." + keyId.substring(start, start + 8) + ".enc",
                Optional.of(new ObjectCipher(keys, keyId, key)));
    }

    private boolean exists(Form form) throws IOException {
        try {
            raw.read(form.key(), 0, 1);
            return true;
        } catch (NoSuchFileException absent) {
            return false;
        }
    }

    private long size(Form form) throws IOException {
        return raw.list(form.key().substring(0, form.key().lastIndexOf('/'))).stream()
                .filter(entry -> entry.key().equals(form.key()))
                .mapToLong(Entry::size)
                .sum();
    }
}
