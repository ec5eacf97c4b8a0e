package io.moorage.content.image;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import io.moorage.api.bundle.StoredImage;
import io.moorage.trust.NativeCrypto;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Divides an image into parts, and sends those that a role lacks. Blocks, and ends on an interrupt. */
public final class ImageUpload {
    private static final int PARTS_AT_ONCE = 4;
    private static final int ROUNDS_MAX = 3;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final byte[] GZIP = HexFormat.of().parseHex("1f8b08");
    private static final byte[] ZSTD = HexFormat.of().parseHex("28b52ffd");

    private final ImageSource source;
    private final ImageLayout layout;

    /** Receives the bytes that are uploaded, and those that were missing. It is first called with none uploaded. */
    public interface Progress {
        void report(long bytes, long totalBytes);
    }

    /** Reads and verifies the layers that the cache does not know. */
    public ImageUpload(ImageSource source, LayerCache cache) throws IOException, InterruptedException {
        this(source, cache, StoredImage.BYTES_MAX);
    }

    ImageUpload(ImageSource source, LayerCache cache, long bytesMax) throws IOException, InterruptedException {
        this.source = source;
        var config = source.config();
        var layers = new ArrayList<ImageLayout.Layer>();
        long left = bytesMax;
        for (var diffId : config.diffIds()) {
            var known = cache.layer(diffId);
            var layer = known.isPresent() ? known.get() : split(layers.size(), diffId, left);
            if (known.isEmpty()) {
                cache.add(layer);
            }
            left -= layer.bytes();
            requireRoom(left);
            layers.add(layer);
        }
        cache.trim();
        layout = new ImageLayout(config, layers);
    }

    public ImageLayout layout() {
        return layout;
    }

    public StoredImage upload(Role role, ImageStore store, Progress progress) throws IOException, InterruptedException {
        var manifest = layout.manifest(role);
        for (int round = 0; round < ROUNDS_MAX; round++) {
            var missing = new HashSet<>(store.create(manifest));
            if (missing.isEmpty()) {
                return new StoredImage(manifest.id());
            }
            long total = manifest.parts().stream()
                    .distinct()
                    .filter(part -> missing.contains(part.sha256()))
                    .mapToLong(Part::size)
                    .sum();
            progress.report(0, total);
            try (var sender = new Sender(store, bytes -> progress.report(bytes, total))) {
                send(missing, sender);
            }
        }
        throw new IOException("the cluster's store does not keep the uploaded parts. Ask an operator to check it");
    }

    private void send(Set<String> missing, Sender sender) throws IOException, InterruptedException {
        for (var content : layout.head()) {
            var part = Part.of(content);
            if (missing.remove(part.sha256())) {
                sender.add(part, content);
            }
        }
        for (int index = 0; index < layout.layers().size(); index++) {
            var parts = layout.layers().get(index).parts();
            if (parts.stream().map(Part::sha256).anyMatch(missing::contains)) {
                try (var in = open(index)) {
                    for (var part : parts) {
                        var content = new byte[part.size()];
                        if (in.readNBytes(content, 0, content.length) < content.length) {
                            throw mismatch(index);
                        }
                        if (missing.remove(part.sha256())) {
                            sender.add(part, content); // The master verifies it.
                        }
                    }
                }
            }
        }
        sender.finish();
    }

    private ImageLayout.Layer split(int index, String diffId, long bytesMax) throws IOException, InterruptedException {
        var parts = new ArrayList<Part>();
        var buffer = new byte[BundleManifest.PART_BYTES_MAX];
        try (var in = open(index)) {
            int count = in.readNBytes(buffer, 0, buffer.length);
            var whole = NativeCrypto.sha256(count);
            var one = NativeCrypto.sha256(count);
            for (long left = bytesMax; count > 0; count = in.readNBytes(buffer, 0, buffer.length)) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                left -= count;
                requireRoom(left);
                whole.update(buffer, 0, count);
                one.update(buffer, 0, count);
                parts.add(new Part(HexFormat.of().formatHex(one.digest()), count));
            }
            if (!BundleManifest.idOf(HexFormat.of().formatHex(whole.digest())).equals(diffId)) {
                throw mismatch(index);
            }
        } catch (EOFException | ZipException e) {
            throw new IOException("layer %d of the image is damaged".formatted(index + 1), e);
        }
        return new ImageLayout.Layer(diffId, parts);
    }

    private static void requireRoom(long left) throws IOException {
        if (left < 0) {
            throw new IOException("the image exceeds the limit of %d GiB".formatted(StoredImage.BYTES_MAX >> 30));
        }
    }

    private static IOException mismatch(int index) {
        return new IOException(
                "layer %d of the image does not match the digest in its configuration".formatted(index + 1));
    }

    private InputStream open(int index) throws IOException, InterruptedException {
        var in = new BufferedInputStream(source.openLayer(index));
        try {
            in.mark(ZSTD.length);
            var start = in.readNBytes(ZSTD.length);
            in.reset();
            if (Arrays.equals(start, ZSTD)) {
                throw new IOException(
                        "layer %d is compressed with zstd, which is not supported. Build the image with gzip or without compression"
                                .formatted(index + 1));
            }
            return Arrays.equals(Arrays.copyOf(start, GZIP.length), GZIP) ? new GZIPInputStream(in, BUFFER_BYTES) : in;
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Sends a few parts while the next one is read. */
    private static final class Sender implements AutoCloseable {
        private final ExecutorService threads = Executors.newFixedThreadPool(
                PARTS_AT_ONCE, Thread.ofPlatform().daemon().name("image-upload").factory());
        private final Deque<Future<Integer>> sending = new ArrayDeque<>();
        private final ImageStore store;
        private final LongConsumer progress;
        private long sent;

        Sender(ImageStore store, LongConsumer progress) {
            this.store = store;
            this.progress = progress;
        }

        void add(Part part, byte[] content) throws IOException, InterruptedException {
            if (sending.size() == PARTS_AT_ONCE) {
                awaitOne();
            }
            sending.add(threads.submit(() -> {
                store.put(part, content);
                return part.size();
            }));
        }

        void finish() throws IOException, InterruptedException {
            while (!sending.isEmpty()) {
                awaitOne();
            }
        }

        private void awaitOne() throws IOException, InterruptedException {
            try {
                sent += sending.removeFirst().get();
                progress.accept(sent);
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RuntimeException cause) {
                    throw cause;
                }
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
            }
        }

        @Override
        public void close() {
            threads.shutdownNow();
        }
    }
}
