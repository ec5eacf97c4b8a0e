package io.moorage.master.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CoalescerTest {
    private final List<CompletableFuture<Integer>> calls = new ArrayList<>();
    private final Queue<Runnable> pauses = new ArrayDeque<>();
    private final Coalescer<String, Integer> coalescer = new Coalescer<>(
            key -> {
                calls.add(new CompletableFuture<>());
                return calls.getLast();
            },
            pauses::add);

    @Test
    void shouldGiveRequestsDuringACallOrItsPauseOneLaterCall() {
        var first = coalescer.request("a");
        var duringCall = coalescer.request("a");
        calls.getFirst().complete(1);
        var duringPause = coalescer.request("a");
        assertThat(calls).hasSize(1);

        pauses.remove().run();
        calls.getLast().complete(2);
        pauses.remove().run();

        assertThat(first.result()).isCompletedWithValue(1);
        assertThat(duringCall.result()).isCompletedWithValue(2);
        assertThat(duringPause.result()).isCompletedWithValue(2);
        assertThat(List.of(first.joined(), duringCall.joined(), duringPause.joined()))
                .containsExactly(false, false, true);
        assertThat(calls).hasSize(2);
    }

    @Test
    void shouldCallAtOnceForAnotherKeyAndAfterThePauseOfAFailure() {
        var failed = coalescer.request("a");
        coalescer.request("b");
        calls.getFirst().completeExceptionally(new IllegalStateException());
        pauses.remove().run();
        coalescer.request("a");

        assertThat(failed.result()).isCompletedExceptionally();
        assertThat(calls).hasSize(3);
    }
}
