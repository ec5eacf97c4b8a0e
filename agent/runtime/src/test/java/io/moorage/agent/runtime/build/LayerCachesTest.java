package io.moorage.agent.runtime.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("root")
class LayerCachesTest {
    private static final int RED = 1_900_000_000;
    private static final int BLUE = RED + LayerCaches.SLOTS;
    private static final ContainerId ONE = new ContainerId("one");
    private static final ContainerId TWO = new ContainerId("two");

    @TempDir
    private Path root;

    @Test
    void shouldKeepSeparateIdsForEachUserAcrossRestarts() throws IOException {
        var red = new LayerCaches(root).acquire(ONE, RED);
        var restarted = new LayerCaches(root);

        var blue = restarted.acquire(TWO, BLUE);

        assertThat(Math.abs(blue.firstId() - red.firstId())).isGreaterThanOrEqualTo(LayerCaches.IDS);
        assertThat(restarted.acquire(ONE, RED)).isEqualTo(red);
    }

    @Test
    void shouldCountAllCachesAndRemoveOnlyIdleOnes() throws IOException {
        var caches = new LayerCaches(root.resolve("builds"));
        var outside = Files.createDirectories(root.resolve("outside/kept"));
        var idle = caches.acquire(ONE, RED).directory();
        var busy = caches.acquire(TWO, BLUE).directory();
        Files.write(idle.resolve("layer"), new byte[1 << 20]);
        Files.createSymbolicLink(idle.resolve("link"), outside.getParent());
        caches.release(ONE);
        assertThat(caches.usedBytes()).isGreaterThan(1 << 20);

        assertThat(caches.removeOne(root)).isTrue();
        assertThat(caches.removeOne(root)).isFalse();

        assertThat(caches.usedBytes()).isLessThan(1 << 20);
        assertThat(busy).exists();
        assertThat(outside).exists();
    }

    @Test
    void shouldRejectAUserBeyondTheLimit() throws IOException {
        for (int slot = 0; slot < LayerCaches.SLOTS; slot++) {
            Files.createDirectory(root.resolve(slot + "-" + slot));
        }

        assertThatThrownBy(() -> new LayerCaches(root).acquire(ONE, RED)).hasMessageContaining("limit");
    }
}
