package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.StoredImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the directory that Buildah leaves in a sandbox, whose task can have written anything there. */
class ImagePublisherTest {
    private static final Role SHOP = new Role("shop");
    private static final byte[] LAYER = "a layer".getBytes(StandardCharsets.UTF_8);
    private static final byte[] CONFIG = FakeImageStore.config("amd64", List.of(LAYER));

    @TempDir
    Path directory;

    private FakeImageStore store;
    private Path image;
    private Path layer;

    @BeforeEach
    void writeImage() throws IOException {
        store = new FakeImageStore(directory.resolve("cache"));
        image = Files.createDirectories(directory.resolve("sandbox/out/image"));
        layer = Files.write(image.resolve(BundleManifest.digest(LAYER)), LAYER);
        Files.write(image.resolve(BundleManifest.digest(CONFIG)), CONFIG);
        writeManifest(BundleManifest.digest(LAYER));
    }

    @Test
    void shouldStoreTheImageAndThenNeedNoFileOfAKnownLayer() throws Exception {
        var stored = publish(SHOP, "out/image");
        Files.delete(layer);

        assertThat(publish(SHOP, "out/image")).isEqualTo(stored);
        var layout = store.fetcher.imageDownloads().find(SHOP, stored).layout();
        assertThat(store.fetcher.imageDownloads().open(SHOP, layout.layers().getFirst()))
                .hasBinaryContent(LAYER);
    }

    @Test
    void shouldNotGiveAKnownLayerToARoleThatOnlyNamesIt() throws Exception {
        publish(SHOP, "out/image");
        Files.writeString(layer, "a guess");

        assertThatThrownBy(() -> publish(new Role("blue"), "out/image")).hasMessageContaining("does not match");
    }

    @Test
    void shouldFollowNoLinkAndNotWaitOnAFifo() throws Exception {
        var outside = Files.move(layer, directory.resolve("outside"));
        Files.createSymbolicLink(layer, outside);
        assertThatThrownBy(() -> publish(SHOP, "out/image")).hasMessageContaining("not a regular file");

        Files.delete(layer);
        assertThat(new ProcessBuilder("mkfifo", layer.toString()).start().waitFor())
                .isZero();
        assertThatThrownBy(() -> publish(SHOP, "out/image")).hasMessageContaining("not a regular file");

        Files.createSymbolicLink(directory.resolve("sandbox/link"), image);
        assertThatThrownBy(() -> publish(SHOP, "link")).hasMessageContaining("symbolic links are not followed");
        assertThatThrownBy(() -> publish(SHOP, "../sandbox/out/image")).hasMessageContaining("not inside");
        assertThatThrownBy(() -> publish(SHOP, "none")).hasMessageContaining("does not exist");

        writeManifest("../../../outside");
        assertThatThrownBy(() -> publish(SHOP, "out/image")).hasMessageContaining("lacks a SHA-256");
    }

    private void writeManifest(String layerDigest) throws IOException {
        Files.writeString(
                image.resolve("manifest.json"),
                "{\"config\": {\"digest\": \"sha256:%s\"}, \"layers\": [{\"digest\": \"sha256:%s\"}]}"
                        .formatted(BundleManifest.digest(CONFIG), layerDigest));
    }

    private StoredImage publish(Role role, String path) throws IOException, InterruptedException {
        return store.fetcher.images().publishDirectory(role, directory.resolve("sandbox"), path, line -> {});
    }
}
