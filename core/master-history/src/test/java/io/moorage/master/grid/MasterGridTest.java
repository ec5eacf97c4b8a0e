package io.moorage.master.grid;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.state.ClusterState;
import io.moorage.engine.turn.Released;
import io.moorage.engine.turn.Turn;
import io.moorage.grid.Attachment;
import io.moorage.grid.Copy;
import io.moorage.grid.FollowerCopy;
import io.moorage.grid.GridMember;
import io.moorage.grid.GridPort.Appended;
import io.moorage.grid.RingBounds;
import io.moorage.grid.RingEntry;
import io.moorage.grid.TermWriter;
import io.moorage.grid.local.LocalGrid;
import io.moorage.master.grid.GridStatus.Phase;
import io.moorage.testing.Await;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MasterGridTest {
    @Test
    void shouldAnswerWhoReadsWhenTheMemberEnds() throws Exception {
        // given a member that takes entries and never answers a read
        var ends = new CompletableFuture<Consumer<String>>();
        GridStarter starter = (thread, onEnd) -> {
            ends.complete(why -> thread.execute(() -> onEnd.accept(why)));
            return silentMember(thread);
        };
        try (var grid = new MasterGrid(Optional.of(starter), RingBounds.DEFAULT, Attachment.Source.NONE)) {
            grid.start();
            grid.released(1, 0, turn(1));
            grid.released(1, 0, turn(2));
            Await.eventually(
                    "both are in the ring",
                    () -> grid.status().join().writer().isPresent()
                            && grid.status().join().lagTurns() == 0);
            var read = new CompletableFuture<List<RingEntry>>();
            grid.entriesAfter(1, 1, read::complete);

            // when
            ends.join().accept("It ended.");

            // then
            assertThat(read.get(60, TimeUnit.SECONDS)).isEmpty();
        }
    }

    @Test
    void shouldLeaveABurstOutOfTheRingOfASingleMasterOnlyWithoutStreams() {
        for (boolean streams : List.of(true, false)) {
            GridStarter starter = (thread, onEnd) -> new LocalGrid(8, thread);
            try (var grid = new MasterGrid(Optional.of(starter), RingBounds.DEFAULT, Attachment.Source.NONE)) {
                grid.skipBurstsUnless(() -> streams);
                LongStream.rangeClosed(1, 1_000).forEach(number -> grid.released(1, 0, turn(number)));
                grid.start();
                Await.eventually("the grid runs", () -> grid.status().join().phase() == Phase.RUNNING);
                grid.released(1, 0, turn(1_001));
                Await.eventually("the last turn is in the ring", () -> holdsTurnAfter(grid, 1_000));

                assertThat(holdsTurnAfter(grid, 999)).isEqualTo(streams);
            }
        }
    }

    private static boolean holdsTurnAfter(MasterGrid grid, long turn) {
        var read = new CompletableFuture<List<RingEntry>>();
        grid.entriesAfter(1, turn, read::complete);
        return !read.join().isEmpty();
    }

    @Test
    void shouldSayThatAStartBrokeAndNotGoOnStarting() {
        // given
        GridStarter starter = (thread, onEnd) -> {
            throw new NoClassDefFoundError("com/example/Missing");
        };
        try (var grid = new MasterGrid(Optional.of(starter), RingBounds.DEFAULT, Attachment.Source.NONE)) {
            // when
            grid.start();

            // then
            Await.eventually("it failed", () -> grid.status().join().phase() == Phase.FAILED);
            assertThat(grid.status().join().reason()).contains("Hazelcast failed to start", "com/example/Missing");
        }
    }

    @Test
    void shouldStartAgainAfterAFailure() {
        var attempts = new AtomicInteger();
        GridStarter starter = (thread, onEnd) -> {
            if (attempts.incrementAndGet() == 1) {
                throw new IOException("No port is free.");
            }
            return new LocalGrid(8, thread);
        };
        try (var grid = new MasterGrid(Optional.of(starter), RingBounds.DEFAULT, Attachment.Source.NONE)) {
            grid.start();

            Await.eventually("the grid runs", () -> grid.status().join().phase() == Phase.RUNNING);
            assertThat(grid.status().join().failures()).isEqualTo(1);
        }
    }

    @Test
    void shouldTreatQueuedReportsThatTheCopyIsBehindAsOne() {
        // given
        var nanos = new AtomicLong();
        var pageReads = new AtomicInteger();
        GridStarter starter = (thread, onEnd) -> {
            var member = joinable(new LocalGrid(8, thread), pageReads);
            new TermWriter(member, 1, RingBounds.DEFAULT, 0, Optional.empty())
                    .released(List.of(turn(1)), false, List.of(0L));
            return member;
        };
        var loaded = new CompletableFuture<Copy>();
        var listener = new FollowerCopy.Listener() {
            @Override
            public void changed(Copy copy) {
                loaded.complete(copy);
            }

            @Override
            public void broken(String reason) {
                loaded.completeExceptionally(new AssertionError(reason));
            }
        };
        try (var grid = new MasterGrid(Optional.of(starter), RingBounds.DEFAULT, Attachment.Source.NONE, nanos::get)) {
            grid.start();
            Await.eventually("the grid runs", () -> grid.status().join().phase() == Phase.RUNNING);
            grid.follow(1, false, listener);
            assertThat(loaded).succeedsWithin(Await.TIMEOUT);
            grid.status().join();
            int before = pageReads.get();
            Runnable reportOften = () -> {
                nanos.addAndGet(MasterGrid.BEHIND_APART.toNanos());
                for (int i = 0; i < 10; i++) {
                    grid.follow(1, true, listener);
                }
                grid.status().join();
            };

            // when / then
            reportOften.run();
            assertThat(pageReads).hasValue(before);
            reportOften.run();
            assertThat(pageReads).hasValue(before + 1);
        }
    }

    /** Makes a local grid accept pages, and counts how often they are read. */
    private static GridMember joinable(LocalGrid local, AtomicInteger pageReads) {
        return (GridMember) Proxy.newProxyInstance(
                GridMember.class.getClassLoader(), new Class<?>[] {GridMember.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getPages")) {
                        pageReads.incrementAndGet();
                    }
                    return method.getName().equals("joinable") ? true : method.invoke(local, arguments);
                });
    }

    @SuppressWarnings("unchecked") // what GridPort declares
    private static GridMember silentMember(Executor thread) {
        var newest = new long[] {-1};
        return (GridMember) Proxy.newProxyInstance(
                GridMember.class.getClassLoader(), new Class<?>[] {GridMember.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("append")) {
                        newest[0] += ((List<byte[]>) arguments[1]).size();
                        long position = newest[0];
                        var done = (Consumer<Appended>) arguments[2];
                        thread.execute(() -> done.accept(new Appended.Done(position)));
                    }
                    return Map.of(int.class, 1, boolean.class, true).get(method.getReturnType());
                });
    }

    private static Released turn(long number) {
        return new Released(new Turn(number, List.of(), List.of(), ClusterState.EMPTY), 0, true);
    }
}
