package io.moorage.master.bundles;

import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.bundle.BundleManifest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stores a bundle while its entries arrive, with one part in memory. A failure of the store is an {@link UncheckedIOException},
 * so that callers can tell it from a failure of their input. Blocks.
 */
final class BundleWriter {
    private final BundleCatalog catalog;
    private final BundleCatalog.Account account;
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

    /** The stored parts by their position in the bundle. */
    private final NavigableMap<Long, BundleManifest.Part> parts = new TreeMap<>();

    private Optional<BundleEntry> last = Optional.empty();
    private long storedBytes;

    BundleWriter(BundleCatalog catalog, BundleCatalog.Account account) {
        this.catalog = catalog;
        this.account = account;
    }

    /** Writes an entry's header, and returns the position of its content, which must follow. */
    long begin(BundleEntry entry) {
        if (last.filter(entry::beginsPartAfter).isPresent()) {
            storePart();
        }
        last = Optional.of(entry);
        write(entry.encode());
        return storedBytes + pending.size();
    }

    void write(byte[] bytes) {
        for (int done = 0; done < bytes.length; ) {
            int count = Math.min(bytes.length - done, BundleManifest.PART_BYTES_MAX - pending.size());
            pending.write(bytes, done, count);
            done += count;
            if (pending.size() == BundleManifest.PART_BYTES_MAX) {
                storePart();
            }
        }
    }

    /** Writes earlier content again. */
    void repeat(long position, long size) {
        if (size > 0 && position + size > storedBytes) {
            storePart();
        }
        for (long done = 0; done < size; ) {
            var part = Objects.requireNonNull(parts.floorEntry(position + done));
            long offset = position + done - part.getKey();
            int count = (int) Math.min(size - done, part.getValue().size() - offset);
            try {
                write(catalog.readPart(account.role(), part.getValue(), offset, count));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            done += count;
        }
    }

    /** Stores the rest, and returns the bundle's ID. */
    String finish() {
        storePart();
        var manifest = new BundleManifest(account.role(), List.copyOf(parts.values()));
        try {
            if (!catalog.create(account, manifest).isEmpty()) {
                throw new IOException("parts of an archive were deleted during its upload");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return manifest.id();
    }

    private void storePart() {
        if (pending.size() == 0) {
            return;
        }
        var content = pending.toByteArray();
        var part = BundleManifest.Part.of(content);
        try {
            catalog.putPart(account, part, new ByteArrayInputStream(content));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        parts.put(storedBytes, part);
        storedBytes += content.length;
        pending.reset();
    }
}
