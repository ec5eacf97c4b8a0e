package io.moorage.master.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SnapshotCacheTest {
    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger loads = new AtomicInteger();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void shouldReloadASmallSnapshotAndReuseALargeOne() {
        var cache = new SnapshotCache<>(vertx, loads::incrementAndGet, load -> Duration.ofHours(load - 1L));

        assertThat(Stream.generate(() -> cache.get().await()).limit(3)).containsExactly(1, 2, 2);
    }

    @Test
    void shouldShareOneLoadAndRetryAfterItFails() {
        var first = new CompletableFuture<Integer>();
        var cache = new SnapshotCache<Integer>(
                vertx, () -> loads.incrementAndGet() == 1 ? first.get() : 7, value -> Duration.ofHours(1));
        var reads = List.of(cache.get(), cache.get());

        first.completeExceptionally(new IOException("down"));

        reads.forEach(read -> assertThatThrownBy(read::await).hasMessageContaining("down"));
        assertThat(cache.get().await()).isEqualTo(7);
    }
}
