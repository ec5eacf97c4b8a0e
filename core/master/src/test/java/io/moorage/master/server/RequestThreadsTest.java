package io.moorage.master.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Role;
import io.moorage.master.identity.Caller;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestThreadsTest {
    private final Vertx vertx = Vertx.vertx();
    private final RequestThreads threads = new RequestThreads("searches", 2);
    private final CompletableFuture<String> work = new CompletableFuture<>();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void shouldLeaveRoomForAnotherTeamAndFreeItAfterAFailure() {
        var first = run("red");
        assertThat(run("red/web").cause()).hasMessageContaining("Too many searches");
        assertThat(run("blue").isComplete()).isFalse();
        assertThat(run("green").cause()).hasMessageContaining("Too many searches");

        work.completeExceptionally(new IOException("broken"));

        assertThatThrownBy(first::await).hasMessageContaining("broken");
        assertThatThrownBy(() -> run("red").await()).hasMessageContaining("broken");
    }

    private Future<String> run(String role) {
        return threads.run(
                vertx.getOrCreateContext(),
                new Caller(Optional.of(role), List.of(new Role(role)), false, false, Optional.empty()),
                work::get);
    }
}
