package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.content.image.ImageLayout;
import io.moorage.trust.NativeCrypto;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;

/**
 * The tar archive for {@code docker load}, which is written as the engine reads it. It has no tags.
 *
 * <p>The engine does not read a layer that it already has, so a configuration could name another role's layers beside any bytes.
 * This class therefore verifies each layer, and the engine gets {@code manifest.json}, without which it loads nothing, only afterwards.
 */
final class LoadArchive extends InputStream {
    private static final int BLOCK_BYTES = TarConstants.DEFAULT_RCDSIZE;
    private static final String CONFIG = "config.json";

    /** Runs once all layers are verified. */
    interface Verified {
        void run() throws IOException;
    }

    private interface Piece {
        InputStream open() throws IOException;
    }

    private final Deque<Piece> pieces = new ArrayDeque<>();
    private final AtomicLong sentBytes = new AtomicLong();
    private long totalBytes;
    private InputStream current = InputStream.nullInputStream();
    private volatile Optional<IOException> failure = Optional.empty();

    /** Leaves out the {@code skipped} lowest layers, which the engine must have. */
    LoadArchive(ImageLayout image, int skipped, Function<ImageLayout.Layer, InputStream> layers, Verified verified) {
        var manifest = JsonNodeFactory.instance.arrayNode();
        var names = manifest.addObject().put("Config", CONFIG).putArray("Layers");
        var added = new HashSet<String>();
        for (var layer : image.layers()) {
            int number = names.size() + 1;
            var name = layer.fingerprint() + ".tar";
            names.add(name);
            if (number > skipped && added.add(name)) {
                add(name, layer.bytes(), () -> new VerifiedLayer(layers.apply(layer), layer, number));
            }
        }
        pieces.add(() -> {
            verified.run();
            return InputStream.nullInputStream();
        });
        add(CONFIG, image.config().bytes());
        add("manifest.json", manifest.toString().getBytes(StandardCharsets.UTF_8));
        pieces.add(() -> new ByteArrayInputStream(new byte[2 * BLOCK_BYTES]));
    }

    private void add(String name, byte[] content) {
        add(name, content.length, () -> new ByteArrayInputStream(content));
    }

    private void add(String name, long bytes, Piece content) {
        totalBytes += bytes;
        pieces.add(() -> new ByteArrayInputStream(header(name, bytes)));
        pieces.add(content);
        pieces.add(() -> new ByteArrayInputStream(new byte[Math.floorMod(-bytes, BLOCK_BYTES)]));
    }

    /** The binary form of a size has room for a layer of more than 8 GiB. */
    static byte[] header(String name, long bytes) throws IOException {
        var entry = new TarArchiveEntry(name);
        entry.setSize(bytes);
        var header = new byte[BLOCK_BYTES];
        entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding(StandardCharsets.UTF_8), true);
        return header;
    }

    /** May be called from any thread. */
    long sentBytes() {
        return sentBytes.get();
    }

    long totalBytes() {
        return totalBytes;
    }

    /** Returns why the archive is incomplete, if that is not the engine's fault. */
    Optional<IOException> failure() {
        return failure;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (failure.isPresent()) {
            throw failure.get();
        }
        try {
            int count;
            while ((count = current.read(target, offset, length)) < 0 && !pieces.isEmpty()) {
                current.close();
                current = pieces.removeFirst().open();
            }
            sentBytes.addAndGet(Math.max(count, 0));
            return count;
        } catch (IOException e) {
            failure = Optional.of(e);
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        current.close();
    }

    /** Fails at its end, also if it is empty, unless its digest is the layer's ID. */
    private static final class VerifiedLayer extends DigestInputStream {
        private final String diffId;
        private final int number;

        VerifiedLayer(InputStream content, ImageLayout.Layer layer, int number) {
            super(content, NativeCrypto.sha256(layer.bytes()));
            diffId = layer.diffId();
            this.number = number;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = super.read(target, offset, length);
            if (count < 0 && !diffId.equals(BundleManifest.idOf(HexFormat.of().formatHex(digest.digest())))) {
                throw new IOException(
                        "layer %d does not match the digest in the image's configuration. Build or upload the image again"
                                .formatted(number));
            }
            return count;
        }
    }
}
