package io.moorage.master.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CredentialChangesTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void shouldKeepTheOrderOfABoundedNumberOfChangesBehindASlowOne() {
        var changes = new CredentialChanges();
        var context = vertx.getOrCreateContext();
        var started = new CompletableFuture<Boolean>();
        var released = new CompletableFuture<Boolean>();
        assertThat(changes.offer(() -> started.complete(true) && released.join(), context))
                .isPresent();
        assertThat(started.join()).isTrue();
        var position = new AtomicInteger();

        var waiting = IntStream.range(0, CredentialChanges.WAITING_MAX)
                .mapToObj(i -> changes.offer(position::getAndIncrement, context).orElseThrow())
                .toList();

        assertThat(changes.offer(position::getAndIncrement, context)).isEmpty();
        assertThat(position).hasValue(0);
        released.complete(true);
        assertThat(waiting.stream().map(change -> change.await())).isSorted();
    }
}
