package io.moorage.content.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import io.moorage.api.bundle.StoredImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageUploadTest {
    private static final Role SHOP = new Role("shop");
    private static final byte[] BASE = bytes(1, BundleManifest.PART_BYTES_MAX + 512);
    private static final byte[] TOP = bytes(2, 1024);

    private final Map<String, byte[]> parts = new ConcurrentHashMap<>();
    private final List<Part> sent = new CopyOnWriteArrayList<>();
    private final List<BundleManifest> manifests = new ArrayList<>();
    private int exports;

    @TempDir
    Path directory;

    private final ImageStore store = new ImageStore() {
        @Override
        public List<String> create(BundleManifest manifest) {
            manifests.add(manifest);
            return manifest.parts().stream()
                    .map(Part::sha256)
                    .filter(digest -> !parts.containsKey(digest))
                    .toList();
        }

        @Override
        public void put(Part part, byte[] content) {
            assertThat(Part.of(content)).isEqualTo(part);
            parts.put(part.sha256(), content);
            sent.add(part);
        }
    };

    @Test
    void shouldStoreTheSameImageFromBothLayoutsOfDockerSaveWithARepeatedLayer() throws Exception {
        var config = config(BASE, TOP, TOP);
        var classic = archive(Map.of(
                "manifest.json",
                manifest("c.json", "a/layer.tar", "b/layer.tar", "c/layer.tar"),
                "c.json",
                config,
                "a/layer.tar",
                BASE,
                "b/layer.tar",
                TOP,
                "c/layer.tar -> ../b/layer.tar",
                new byte[0]));
        // Some versions write an OCI manifest without layers, so only manifest.json counts.
        var oci = archive(Map.of(
                "manifest.json",
                manifest("blobs/sha256/c", "blobs/sha256/a", "blobs/sha256/b", "blobs/sha256/b"),
                "index.json",
                utf8("{}"),
                "blobs/sha256/c",
                config,
                "./blobs/sha256/a",
                gzip(BASE),
                "blobs/sha256/b",
                TOP));

        var first = upload("classic", classic, cache("one"));

        assertThat(upload("oci", oci, cache("two"))).isEqualTo(first);
        assertThat(sent).doesNotHaveDuplicates();
        var layout = ImageLayout.read(manifests.getLast(), part -> parts.get(part.sha256()));
        assertThat(layout.config().bytes()).isEqualTo(config);
        assertThat(layout.layers().stream().map(this::content)).containsExactly(BASE, TOP, TOP);
    }

    @Test
    void shouldReadAndSendOnlyWhatChanged() throws Exception {
        upload("first", saved(config(BASE, TOP), BASE, TOP), cache("one"));
        sent.clear();
        var changed = bytes(3, 512);
        var withoutBase = archive(
                Map.of("manifest.json", manifest("c", "absent", "top"), "c", config(BASE, changed), "top", changed));

        var second = upload("second", withoutBase, cache("one"));

        assertThat(sent).containsExactlyInAnyOrder(Part.of(config(BASE, changed)), Part.of(changed));
        assertThat(upload("second", withoutBase, cache("one"))).isEqualTo(second);
        assertThat(exports).isEqualTo(2);
    }

    @Test
    void shouldSendKnownLayersAgainIfTheStoreHasLostThemAndIgnoreADamagedCache() throws Exception {
        var archive = saved(config(TOP), TOP);
        var image = upload("id", archive, cache("one"));
        parts.clear();
        assertThat(upload("id", archive, cache("one"))).isEqualTo(image);
        assertThat(parts.values()).contains(TOP);

        try (var files = Files.list(directory.resolve("one"))) {
            for (var file : files.toList()) {
                Files.writeString(file, "x", StandardOpenOption.APPEND);
            }
        }

        assertThat(upload("id", archive, cache("one"))).isEqualTo(image);
        assertThat(directory.resolve("one")).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    void shouldNameTheFaultOfADamagedArchive() throws Exception {
        var config = config(TOP);
        assertRejected(saved(config, bytes(9, 1024)), "layer 1 of the image does not match");
        assertRejected(saved(config, Arrays.copyOf(gzip(TOP), 100)), "layer 1 of the image is damaged");
        assertRejected(saved(config, HexFormat.of().parseHex("28b52ffd00")), "zstd");
        assertRejected(saved(config), "does not list all layers");
        assertRejected(saved(utf8("{"), TOP), "not valid JSON");
        assertRejected(saved(config()), "has 0 layers");
        assertRejected(
                saved(config(
                        Collections.nCopies(ImageConfig.LAYERS_MAX + 1, TOP).toArray(byte[][]::new))),
                "has 257 layers");
        assertRejected(saved(new byte[BundleManifest.PART_BYTES_MAX + 1]), "exceeds 4 MiB");
        assertRejected(archive(Map.of("manifest.json", manifest("c", "gone"), "c", config)), "lacks 'gone'");
        assertRejected(archive(Map.of("manifest.json", manifest("c", ""), "c", config)), "lacks ''");
        assertRejected(
                archive(Map.of("manifest.json", manifest("c", "l"), "c", config, "l -> l", new byte[0])), "lacks 'l'");
        assertRejected(archive(Map.of("manifest.json", utf8("[{}, {}]"))), "exactly one image");
        assertRejected(Arrays.copyOf(saved(config, BASE), 10_000), "damaged");
        assertThat(parts).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"rootfs\": {},", "\"RootFS\": {},", "\"rootf\\u017f\": {},"})
    void shouldRejectAConfigurationFromWhichDockerCouldReadOtherLayers(String field) {
        var text = new String(config(TOP), StandardCharsets.UTF_8);

        assertThatThrownBy(() -> new ImageConfig(utf8("{" + field + text.substring(1))))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> new ImageConfig(utf8(text.replace("\"diff_ids\"", "\"Diff_IDs\": [], \"diff_ids\""))))
                .isInstanceOf(IOException.class);
    }

    @Test
    void shouldLimitWhatACompressedLayerExpandsTo() throws Exception {
        var zeros = new byte[1 << 20];
        try (var image = new SavedImage(
                Files.write(directory.resolve("image.tar"), saved(config(zeros, zeros), gzip(zeros), gzip(zeros))))) {
            assertThatThrownBy(() -> new ImageUpload(image, cache("one"), 1000))
                    .hasMessageContaining("exceeds the limit");
            assertThatThrownBy(() -> new ImageUpload(image, cache("one"), zeros.length + 1L))
                    .hasMessageContaining("exceeds the limit");
        }
    }

    @Test
    void shouldLimitTheCache() throws Exception {
        var cache = cache("one");
        for (int i = 0; i <= LayerCache.FILES_MAX; i++) {
            cache.addConfig("id" + i, TOP);
        }
        var inUse = cache.createTemporaryFile();
        var abandoned = Files.setLastModifiedTime(cache.createTemporaryFile(), FileTime.fromMillis(0));

        cache.trim();

        assertThat(inUse).exists();
        assertThat(abandoned).doesNotExist();
        assertThat(cache.directory().toFile().list()).hasSizeLessThanOrEqualTo(LayerCache.FILES_MAX + 1);
    }

    @ParameterizedTest
    @CsvSource({
        "linux, amd64, x86_64, true",
        "linux, 386, amd64, true",
        "linux, arm64, aarch64, true",
        "linux, arm64, x86_64, false",
        "linux, amd64, aarch64, false",
        "windows, amd64, x86_64, false",
        "linux, arm, armv7l, true"
    })
    void shouldKnowOnWhichHostsAnImageRuns(String os, String architecture, String host, boolean runs) throws Exception {
        var text = new String(config(TOP), StandardCharsets.UTF_8)
                .replace("linux", os)
                .replace("amd64", architecture);

        assertThat(new ImageConfig(utf8(text)).runsOn(host)).isEqualTo(runs);
    }

    /** Whatever bytes are changed, the result is an error message or an image whose layers match its configuration. */
    @Test
    void shouldNeverStoreALayerUnderAnotherDigest() throws Exception {
        var other = bytes(4, 512);
        var valid = saved(config(TOP, other), gzip(TOP), other);
        int stored = 0;
        for (int seed = 0; seed < 60; seed++) {
            var random = new Random(seed);
            var archive = valid.clone();
            archive[random.nextInt(archive.length)] ^= (byte) (1 + random.nextInt(255));
            try {
                upload("id", archive, cache("seed" + seed));
            } catch (IOException e) {
                assertThat(e.getMessage()).as("seed %d", seed).isNotBlank();
                continue;
            }
            stored++;
            for (var layer : ImageLayout.read(manifests.getLast(), part -> parts.get(part.sha256()))
                    .layers()) {
                assertThat(idOf(content(layer))).as("seed %d", seed).isEqualTo(layer.diffId());
            }
        }
        assertThat(stored).isBetween(1, 59);
    }

    @Test
    void shouldRejectABundleThatIsNoImageOrLacksParts() throws Exception {
        upload("id", saved(config(TOP), TOP), cache("one"));
        var all = manifests.getLast().parts();

        assertThatThrownBy(() ->
                        ImageLayout.read(new BundleManifest(SHOP, all.subList(1, 4)), part -> parts.get(part.sha256())))
                .hasMessageContaining("not an image");
        assertThatThrownBy(() ->
                        ImageLayout.read(new BundleManifest(SHOP, all.subList(0, 3)), part -> parts.get(part.sha256())))
                .hasMessageContaining("do not match the layers");
    }

    private void assertRejected(byte[] archive, String message) {
        assertThatThrownBy(() -> upload(idOf(archive), archive, cache("rejected")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message);
    }

    private StoredImage upload(String id, byte[] archive, LayerCache cache) throws IOException, InterruptedException {
        try (var image = new EngineImage(id, cache, file -> {
            exports++;
            Files.write(file, archive);
        })) {
            return new ImageUpload(image, cache).upload(SHOP, store, (bytes, total) -> {});
        }
    }

    private LayerCache cache(String name) {
        return new LayerCache(directory.resolve(name));
    }

    private byte[] content(ImageLayout.Layer layer) {
        var content = new ByteArrayOutputStream();
        layer.parts().forEach(part -> content.writeBytes(parts.get(part.sha256())));
        return content.toByteArray();
    }

    private static byte[] saved(byte[] config, byte[]... layers) throws IOException {
        var names =
                IntStream.range(0, layers.length).mapToObj(Integer::toString).toArray(String[]::new);
        var files = new HashMap<>(Map.of("config", config, "manifest.json", manifest("config", names)));
        IntStream.range(0, layers.length).forEach(i -> files.put(names[i], layers[i]));
        return archive(files);
    }

    private static byte[] archive(Map<String, byte[]> files) throws IOException {
        var content = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(content)) {
            for (var file : new TreeMap<>(files).entrySet()) {
                var names = file.getKey().split(" -> ", 2);
                var entry = new TarArchiveEntry(
                        names[0], names.length == 1 ? TarConstants.LF_NORMAL : TarConstants.LF_SYMLINK);
                entry.setLinkName(names.length == 1 ? "" : names[1]);
                entry.setSize(file.getValue().length);
                entry.setModTime(0);
                tar.putArchiveEntry(entry);
                tar.write(file.getValue());
                tar.closeArchiveEntry();
            }
        }
        return content.toByteArray();
    }

    private static byte[] manifest(String config, String... layers) {
        return utf8("[{\"Config\": \"%s\", \"RepoTags\": [\"app:1\"], \"Layers\": %s}]"
                .formatted(config, list(Stream.of(layers))));
    }

    private static byte[] config(byte[]... layers) {
        return utf8("{\"os\": \"linux\", \"architecture\": \"amd64\", \"rootfs\": {\"diff_ids\": %s}}"
                .formatted(list(Stream.of(layers).map(ImageUploadTest::idOf))));
    }

    private static List<String> list(Stream<String> texts) {
        return texts.map(text -> '"' + text + '"').toList();
    }

    private static String idOf(byte[] content) {
        return BundleManifest.idOf(BundleManifest.digest(content));
    }

    private static byte[] gzip(byte[] content) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    private static byte[] bytes(int seed, int size) {
        var content = new byte[size];
        new Random(seed).nextBytes(content);
        return content;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
