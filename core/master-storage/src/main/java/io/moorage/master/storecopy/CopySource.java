package io.moorage.master.storecopy;

import io.moorage.endpoints.storecopy.StoreCopy;
import io.moorage.master.stores.StoreDirectory;
import io.moorage.master.stores.StoreRecord;
import io.moorage.master.stores.UnusableStoreException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Lists and encrypts a store's directory for a {@link StoreCopy}. Thread-safe; blocks. */
final class CopySource {
    /** The times of files can lag behind the clock. */
    static final Duration SETTLED_AFTER = Duration.ofSeconds(1);

    private final CopyFormat format;
    private final InstantSource clock;
    private volatile Map<String, StoreDirectory.Stored> listed = Map.of();

    CopySource(CopyFormat format, InstantSource clock) {
        this.format = format;
        this.clock = clock;
    }

    /**
     * Lists the objects, oldest first. It leaves out those that were written during the walk, so that none refers to one that the
     * walk has missed.
     */
    byte[] list(StoreRecord store, Path root) throws IOException {
        var start = clock.instant().minus(SETTLED_AFTER);
        var directory = new StoreDirectory(root);
        var deleted = directory.deletedBefore(start);
        var all = directory.list();
        var end = clock.instant().plus(SETTLED_AFTER);
        if (!store.isIn(root)) {
            throw new UnusableStoreException("The masters' store is missing.");
        }
        var text = new StringBuilder(StoreCopy.FORMAT + " " + format.storeName(store) + "\n");
        var byName = new HashMap<String, StoreDirectory.Stored>();
        for (var object : all) {
            deleted.remove(object.key());
            if (object.modified().isBefore(start) || object.modified().isAfter(end)) {
                var name = format.name(object);
                byName.put(name, object);
                text.append("+ " + name + " " + CopyFormat.segments(object) + "\n");
            }
        }
        deleted.forEach(key -> text.append("- " + format.keyName(key) + "\n"));
        listed = byName;
        return text.append(StoreCopy.END).toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns nothing if the object was deleted or replaced. */
    Optional<byte[]> segment(StoreRecord store, Path root, String name, long index) throws IOException {
        if (listed.isEmpty()) {
            list(store, root); // This master has restarted during an update.
        }
        var object = listed.get(name);
        if (object == null || index < 0 || index >= CopyFormat.segments(object)) {
            return Optional.empty();
        }
        if (index == 0) {
            return Optional.of(format.encrypt(name, 0, CopyFormat.header(object).getBytes(StandardCharsets.UTF_8)));
        }
        var file = root.resolve(object.key());
        try (var channel = Files.newByteChannel(file, LinkOption.NOFOLLOW_LINKS)) {
            var content = Channels.newInputStream(channel.position((index - 1) * CopyFormat.SEGMENT_BYTES))
                    .readNBytes(CopyFormat.SEGMENT_BYTES);
            return channel.size() == object.size()
                            && Files.getLastModifiedTime(file).toInstant().equals(object.modified())
                    ? Optional.of(format.encrypt(name, index, content))
                    : Optional.empty();
        } catch (NoSuchFileException deleted) {
            return Optional.empty();
        }
    }
}
