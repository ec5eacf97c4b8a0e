package io.moorage.cli.workdir;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.trust.NativeCrypto;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Consecutive entries that begin a new part. Boundaries depend only on the entry beside them, so a changed file leaves the
 * parts of all other segments as they are.
 */
record Segment(List<LocalEntry> entries) {
    private static final int BUFFER_BYTES = 64 << 10;

    static List<Segment> split(List<LocalEntry> entries) {
        var segments = new ArrayList<Segment>();
        int start = 0;
        for (int next = 1; next <= entries.size(); next++) {
            if (next == entries.size()
                    || entries.get(next)
                            .header()
                            .beginsPartAfter(entries.get(next - 1).header())) {
                segments.add(new Segment(entries.subList(start, next)));
                start = next;
            }
        }
        return segments;
    }

    /** Returns a digest that changes with the content, without reading any; empty if a file is too new for that. */
    Optional<String> version() {
        var text = new StringBuilder();
        for (var entry : entries) {
            if (entry.version().isEmpty()) {
                return Optional.empty();
            }
            var header = entry.header();
            text.append(header.type())
                    .append(header.path())
                    .append('\0')
                    .append(header.size())
                    .append(' ');
            text.append(entry.version().get()).append('\0');
        }
        return Optional.of(BundleManifest.digest(text.toString().getBytes(StandardCharsets.UTF_8)));
    }

    long bytes() {
        return entries.stream().mapToLong(LocalEntry::bytes).sum();
    }

    /** Returns the content of the part with this index. */
    InputStream open(int part) {
        long offset = (long) part * BundleManifest.PART_BYTES_MAX;
        return new SegmentStream(entries, offset, Math.min(BundleManifest.PART_BYTES_MAX, bytes() - offset));
    }

    /** Reads the files and returns the parts, which it hashes in parallel. */
    List<BundleManifest.Part> hash(LongConsumer progress) throws IOException {
        try {
            return IntStream.range(0, (int) Math.ceilDiv(bytes(), BundleManifest.PART_BYTES_MAX))
                    .parallel()
                    .mapToObj(part -> hash(part, progress))
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private BundleManifest.Part hash(int part, LongConsumer progress) {
        var digest = NativeCrypto.sha256(bytes());
        var buffer = new byte[BUFFER_BYTES];
        int size = 0;
        try (var in = open(part)) {
            for (int count; (count = in.readNBytes(buffer, 0, buffer.length)) > 0; size += count) {
                digest.update(buffer, 0, count);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        progress.accept(size);
        return new BundleManifest.Part(HexFormat.of().formatHex(digest.digest()), size);
    }
}
