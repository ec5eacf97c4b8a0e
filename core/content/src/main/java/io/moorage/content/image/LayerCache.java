package io.moorage.content.image;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A directory with the parts of verified layers and the configurations of exported images, so that an unchanged layer is not read
 * again. Each file starts with a checksum of its name and content, and one that is damaged or cannot be written only costs time.
 * Threads and processes may share it.
 */
public record LayerCache(Path directory) {
    static final int FILES_MAX = 2_000;

    private static final String TEMPORARY = ".tmp";
    private static final Duration TEMPORARY_KEPT = Duration.ofHours(6);
    private static final int CHECKSUM_BYTES = 64;

    Optional<ImageLayout.Layer> layer(String diffId) {
        return read("layer " + diffId)
                .map(content -> new ImageLayout.Layer(
                        diffId,
                        new String(content, StandardCharsets.UTF_8)
                                .lines()
                                .map(line -> line.split(" ", 2))
                                .map(words -> new Part(words[0], Integer.parseInt(words[1])))
                                .toList()));
    }

    void add(ImageLayout.Layer layer) {
        write("layer " + layer.diffId(), layer.encodeParts().getBytes(StandardCharsets.UTF_8));
    }

    Optional<byte[]> config(String engineId) {
        return read("config " + engineId);
    }

    void addConfig(String engineId, byte[] config) {
        write("config " + engineId, config);
    }

    /** Returns a new file for the caller to delete. One that a killed process has left is deleted after some hours. */
    Path createTemporaryFile() throws IOException {
        Files.createDirectories(directory);
        trim();
        return Files.createTempFile(directory, "image", TEMPORARY);
    }

    private Optional<byte[]> read(String key) {
        try {
            var stored = Files.readAllBytes(file(key));
            var content = Arrays.copyOfRange(stored, Math.min(CHECKSUM_BYTES, stored.length), stored.length);
            Files.setLastModifiedTime(file(key), FileTime.from(Instant.now()));
            return Arrays.equals(checksum(key, content), Arrays.copyOf(stored, CHECKSUM_BYTES))
                    ? Optional.of(content)
                    : Optional.empty();
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    private void write(String key, byte[] content) {
        try {
            Files.createDirectories(directory);
            try (var out = Files.newOutputStream(file(key))) {
                out.write(checksum(key, content));
                out.write(content);
            }
        } catch (IOException e) {
            System.getLogger(LayerCache.class.getName())
                    .log(System.Logger.Level.DEBUG, "Cannot write to the cache of layers.", e);
        }
    }

    /** Deletes abandoned archives, and the least recently used files beyond the limit. */
    void trim() {
        var files = Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0]);
        var abandoned = Instant.now().minus(TEMPORARY_KEPT).toEpochMilli();
        var newestFirst = Stream.of(files)
                .map(file -> Map.entry(file, file.lastModified()))
                .sorted(Map.Entry.<File, Long>comparingByValue().reversed())
                .toList();
        for (int i = 0; i < newestFirst.size(); i++) {
            var file = newestFirst.get(i);
            if (file.getKey().getName().endsWith(TEMPORARY) ? file.getValue() < abandoned : i >= FILES_MAX) {
                var unused = file.getKey().delete();
            }
        }
    }

    private Path file(String key) {
        return directory.resolve(BundleManifest.digest(("1 " + key).getBytes(StandardCharsets.UTF_8)));
    }

    private static byte[] checksum(String key, byte[] content) {
        return BundleManifest.digest((key + BundleManifest.digest(content)).getBytes(StandardCharsets.UTF_8))
                .getBytes(StandardCharsets.UTF_8);
    }
}
