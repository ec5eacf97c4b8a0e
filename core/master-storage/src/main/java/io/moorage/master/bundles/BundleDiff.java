package io.moorage.master.bundles;

import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import io.moorage.api.store.ObjectStore;
import io.moorage.master.server.HttpException;
import io.moorage.protocol.api.BundleApi.BundleChanges;
import io.moorage.protocol.api.BundleApi.ChangedFile;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Finds the files in which two bundles differ. It reads only the runs of parts that they do not share. */
record BundleDiff(ObjectStore store) {
    static final int LISTED_MAX = 1_000;
    static final int COMPARED_MAX = 20_000;

    private static final int BLOCK_BYTES = 1 << 20;

    BundleChanges between(BundleManifest from, BundleManifest to) throws IOException {
        var before = files(from, to);
        var after = files(to, from);
        var paths = new TreeSet<>(before.keySet());
        paths.addAll(after.keySet());
        paths.removeIf(path -> Objects.equals(before.get(path), after.get(path)));
        var listed = paths.stream()
                .limit(LISTED_MAX)
                .map(path -> new ChangedFile(
                        path, !before.containsKey(path) ? "added" : after.containsKey(path) ? "changed" : "removed"))
                .toList();
        return new BundleChanges(listed, paths.size());
    }

    /** Returns a digest of type and content by path. */
    private Map<String, String> files(BundleManifest bundle, BundleManifest other) throws IOException {
        var own = runs(bundle);
        own.removeAll(runs(other));
        var files = new HashMap<String, String>();
        for (var run : own) {
            try (var in = new DataInputStream(new Content(BundleKeys.of(bundle.role()), run))) {
                for (var entry = BundleEntry.read(in); entry.isPresent(); entry = BundleEntry.read(in)) {
                    if (entry.get().type() != BundleEntry.Type.DIRECTORY) {
                        files.put(entry.get().path(), digest(entry.get(), in));
                    }
                    if (files.size() > COMPARED_MAX) {
                        throw new HttpException(409, "Too many files to compare (limit %d).".formatted(COMPARED_MAX));
                    }
                }
            } catch (EOFException | IllegalArgumentException e) {
                throw new HttpException(
                        409, "Cannot compare bundle '%s': a part ends inside an entry.".formatted(bundle.id()));
            }
        }
        return files;
    }

    /** Moorage's clients end a part inside an entry only if the part is full, so each run holds whole entries. */
    private static Set<List<Part>> runs(BundleManifest bundle) {
        var runs = new LinkedHashSet<List<Part>>();
        var parts = bundle.parts();
        int start = 0;
        for (int next = 1; next <= parts.size(); next++) {
            if (next == parts.size() || parts.get(next - 1).size() < BundleManifest.PART_BYTES_MAX) {
                runs.add(parts.subList(start, next));
                start = next;
            }
        }
        return runs;
    }

    private static String digest(BundleEntry entry, DataInputStream in) throws IOException {
        var blocks = new ArrayList<>(List.of(entry.type().name()));
        for (long left = entry.size(); left > 0; left -= BLOCK_BYTES) {
            var block = new byte[(int) Math.min(left, BLOCK_BYTES)];
            in.readFully(block);
            blocks.add(BundleManifest.digest(block));
        }
        return String.join(" ", blocks);
    }

    /** The bytes of consecutive parts, of which one is in memory at a time. */
    private final class Content extends InputStream {
        private final BundleKeys keys;
        private final List<Part> parts;
        private byte[] current = new byte[0];
        private int position;
        private int next;

        Content(BundleKeys keys, List<Part> parts) {
            this.keys = keys;
            this.parts = parts;
        }

        @Override
        public int read() throws IOException {
            return fill() ? Byte.toUnsignedInt(current[position++]) : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length == 0 || !fill()) {
                return length == 0 ? 0 : -1;
            }
            int count = Math.min(length, current.length - position);
            System.arraycopy(current, position, target, offset, count);
            position += count;
            return count;
        }

        private boolean fill() throws IOException {
            while (position == current.length && next < parts.size()) {
                var part = parts.get(next++);
                current = store.read(keys.part(part.sha256()), 0, part.size());
                position = 0;
            }
            return position < current.length;
        }
    }
}
