package io.moorage.cli.workdir;

import io.moorage.api.bundle.BundleManifest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * Consecutive entries that begin a new part. Boundaries depend only on the entry beside them, so a changed file leaves the
 * parts of all other segments as they are.
 */
record Segment(List<LocalEntry> entries) {
    private static final int BYTES_TYPICAL = 1 << 20;

    /** Receives the parts of a segment. */
    interface PartConsumer {
        void accept(byte[] content) throws IOException;
    }

    /** A large file is a segment of its own. A small one ends a segment with a probability that grows with its size. */
    static List<Segment> split(List<LocalEntry> entries) {
        var segments = new ArrayList<Segment>();
        int start = 0;
        for (int next = 1; next <= entries.size(); next++) {
            if (next == entries.size() || entries.get(next).bytes() >= BYTES_TYPICAL || isLast(entries.get(next - 1))) {
                segments.add(new Segment(entries.subList(start, next)));
                start = next;
            }
        }
        return segments;
    }

    private static boolean isLast(LocalEntry entry) {
        var checksum = new CRC32();
        checksum.update(entry.header().path().getBytes(StandardCharsets.UTF_8));
        return checksum.getValue() % BYTES_TYPICAL < entry.bytes();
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

    /** Reads the files, and passes on one part at a time. */
    void read(PartConsumer parts) throws IOException {
        var pending = new ByteArrayOutputStream();
        var out = new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int done = 0; done < length; ) {
                    if (pending.size() == BundleManifest.PART_BYTES_MAX) {
                        parts.accept(pending.toByteArray());
                        pending.reset();
                    }
                    int count = Math.min(length - done, BundleManifest.PART_BYTES_MAX - pending.size());
                    pending.write(bytes, offset + done, count);
                    done += count;
                }
            }
        };
        for (var entry : entries) {
            entry.writeTo(out);
        }
        parts.accept(pending.toByteArray());
    }
}
