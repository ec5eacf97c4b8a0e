package io.moorage.cli.workdir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.testing.Await;
import io.moorage.trust.NativeCrypto;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@link Segment} and {@link DigestCache} limit what is read and sent again. */
class BundlePartsTest {
    @TempDir
    private Path home;

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldChangeFewSegmentsWhenOneFileGrowsOrGoes(long seed) {
        var random = new Random(seed);
        var entries = IntStream.range(0, 3_000)
                .mapToObj(number -> entry("src/" + number, random.nextInt(number % 500 == 0 ? 9_000_000 : 60_000)))
                .collect(Collectors.toCollection(ArrayList::new));
        var before = Segment.split(List.copyOf(entries));
        assertThat(before).hasSizeBetween(40, 200).flatMap(Segment::entries).isEqualTo(entries);

        int changed = random.nextInt(entries.size());
        entries.set(changed, entry(entries.get(changed).header().path(), 2_000_000));
        assertThat(Segment.split(entries))
                .filteredOn(segment -> !before.contains(segment))
                .hasSizeBetween(1, 3);

        entries.remove(changed);
        assertThat(Segment.split(entries))
                .filteredOn(segment -> !before.contains(segment))
                .hasSizeLessThan(2);
    }

    @Test
    void shouldSplitALargeFileAtTheLimitOfAPart() throws IOException {
        Files.write(root.resolve("large"), new byte[BundleManifest.PART_BYTES_MAX]);

        assertThat(parts(segment(Instant.MAX)))
                .map(BundleManifest.Part::size)
                .containsExactly(BundleManifest.PART_BYTES_MAX, 16);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldReadAnyRangeOfASegment(long seed) throws IOException {
        var random = new Random(seed);
        Files.createDirectory(root.resolve("directory"));
        Files.createSymbolicLink(root.resolve("link"), Path.of("file0"));
        for (int i = 0; i < 5; i++) {
            Files.writeString(root.resolve("file" + i), "content".repeat(random.nextInt(4)));
        }
        var segment = segment(Instant.MAX);
        var whole = segment.open(0).readAllBytes();
        assertThat(whole).hasSize((int) segment.bytes()).containsSequence("file0".getBytes(StandardCharsets.UTF_8));

        for (int from = 0; from < whole.length; from++) {
            int to = random.nextInt(from, whole.length + 1);
            assertThat(new SegmentStream(segment.entries(), from, to - from))
                    .hasBinaryContent(Arrays.copyOfRange(whole, from, to));
        }
        Files.writeString(root.resolve("file1"), "longer", StandardOpenOption.APPEND);
        assertThatThrownBy(() -> parts(segment)).hasMessageContaining("changed while it was being read");
    }

    @Test
    void shouldNoticeAnEditThatKeepsTheSizeAndTheModificationTime() throws IOException {
        var file = Files.writeString(root.resolve("a"), "one");
        var modified = Files.getLastModifiedTime(file);
        var created = Files.getAttribute(file, "unix:ctime");
        var before = parts(segment(Instant.MAX));

        Await.until("the file system's clock advances", () -> {
            Files.setLastModifiedTime(Files.writeString(file, "two"), modified);
            return !Files.getAttribute(file, "unix:ctime").equals(created);
        });

        assertThat(parts(segment(Instant.MAX))).isNotEqualTo(before);
    }

    @Test
    void shouldReadAFileAgainOnlyIfItWasTooNewOrTheCacheIsDamaged() throws IOException {
        var file = Files.writeString(root.resolve("a"), "one");
        var fresh = segment(Files.getLastModifiedTime(file).toInstant());
        var settled = segment(Instant.MAX);
        var parts = parts(settled);

        Files.delete(file);

        assertThat(parts(settled)).isEqualTo(parts);
        assertThatThrownBy(() -> parts(fresh)).isInstanceOf(NoSuchFileException.class);
        try (var caches = Files.list(home.resolve("workdirs"))) {
            Files.writeString(
                    caches.findFirst().orElseThrow(), settled.version().orElseThrow() + " 12");
        }
        assertThatThrownBy(() -> parts(settled)).isInstanceOf(NoSuchFileException.class);
    }

    /** A process loads the library only once, so this needs a new one. */
    @Test
    @Tag("system")
    void shouldLoadNativeCryptographyFromTheHomeIfTheTemporaryDirectoryIsUnusable() throws Exception {
        var large = Files.write(root.resolve("large"), new byte[(int) NativeCrypto.WORTHWHILE_BYTES]);
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.io.tmpdir=" + large,
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        Hashing.class.getName(),
                        home.toString(),
                        root.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("Conscrypt in " + home);
    }

    /** Hashes a directory, and prints the provider and where it was unpacked. */
    static final class Hashing {
        private Hashing() {}

        public static void main(String[] args) throws IOException {
            var root = Path.of(args[1]);
            var segment = new Segment(DirectoryScan.of(root, List.of(), Map.of(), Instant.MAX, warning -> {}));
            new DigestCache(Path.of(args[0]), root).partsOf(segment, bytes -> {});
            System.out.println(NativeCrypto.sha256(0).getProvider().getName() + " in "
                    + System.getProperty("org.conscrypt.native.workdir"));
        }
    }

    private LocalEntry entry(String path, int size) {
        return new LocalEntry(new BundleEntry(BundleEntry.Type.FILE, path, size), root, "", Optional.empty());
    }

    private Segment segment(Instant now) throws IOException {
        return new Segment(DirectoryScan.of(root, List.of(), Map.of(), now, warning -> {}));
    }

    private List<BundleManifest.Part> parts(Segment segment) throws IOException {
        var cache = new DigestCache(home, root);
        var parts = cache.partsOf(segment, bytes -> {});
        cache.save();
        return parts;
    }
}
