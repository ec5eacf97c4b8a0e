package io.moorage.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Epoch;
import io.moorage.engine.registry.AppendResult;
import io.moorage.engine.registry.CommittedImage;
import io.moorage.engine.registry.RecordingListener;
import io.moorage.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A Raft server that stops by itself, and one that cannot stop. */
class RaftRegistryShutdownTest {
    private final RecordingListener listener = new RecordingListener();

    @TempDir
    private Path dir;

    @Test
    void shouldReportAnErrorThatEndsTheRaftServer() throws Exception {
        try (var registry = new RaftRegistry(RegistryFolder.alone(dir).snapshotAfter(1, 1024 * 1024))) {
            registry.start(
                    new Snapshotting(() -> {
                        throw new IllegalStateException("A seeded error.");
                    }),
                    listener);

            Await.until("the failure is reported", () -> listener.failure().isPresent());

            assertThat(listener.failure().orElseThrow()).contains("shut down unexpectedly");
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    @Timeout(120)
    void shouldStopWaitingForAStuckRaftServerAndKeepItsDirectoryLocked() throws Exception {
        // given
        var disk = new Semaphore(0);
        var registry = new RaftRegistry(RegistryFolder.alone(dir).snapshotAfter(1, 1024 * 1024));
        registry.start(new Snapshotting(disk::acquireUninterruptibly), listener);
        Await.until("the snapshot is stuck", disk::hasQueuedThreads);

        // when
        registry.close();

        // then
        assertThatThrownBy(() -> DirectoryLock.take(dir)).isInstanceOf(IOException.class);
    }

    @Test
    void shouldCommitWhileASnapshotIsWrittenAndKeepItAfterwards() throws Exception {
        // given
        var disk = new Semaphore(0);
        try (var registry = new RaftRegistry(RegistryFolder.alone(dir).snapshotAfter(1_000_000, 1_000))) {
            registry.start(new Snapshotting(disk::acquireUninterruptibly), listener);
            Await.until("the member leads", listener::leads);
            append(registry, 2_000);
            Await.until("the snapshot waits for the disk", disk::hasQueuedThreads);

            // when
            append(registry, 2_000);
            disk.release();

            // then
            Await.until("the snapshot is kept", this::hasSnapshot);
            try {
                append(registry, 1);
                Await.until("the commands since cause the next one", disk::hasQueuedThreads);
            } finally {
                disk.release(100);
            }
        }
    }

    private boolean hasSnapshot() {
        try (var files = Files.walk(dir)) {
            return files.anyMatch(file -> file.getFileName().toString().matches("snapshot\\.\\d+_\\d+"));
        } catch (IOException | UncheckedIOException renamed) {
            return false;
        }
    }

    private void append(RaftRegistry registry, int bytes) throws Exception {
        var result = new CompletableFuture<AppendResult>();
        registry.append(listener.epoch().orElseThrow(), new byte[bytes], result::complete);
        assertThat(result.get(60, TimeUnit.SECONDS)).isInstanceOf(AppendResult.Committed.class);
    }

    private record Snapshotting(Runnable write) implements CommittedImage {
        @Override
        public void apply(long index, Epoch epoch, byte[] command) {}

        @Override
        public Snapshot snapshot() {
            return out -> write.run();
        }

        @Override
        public void readFrom(InputStream in) {}

        @Override
        public void clear() {}
    }
}
