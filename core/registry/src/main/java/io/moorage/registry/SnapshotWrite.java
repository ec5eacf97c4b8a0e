package io.moorage.registry;

import io.moorage.engine.registry.CommittedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;

/** A snapshot that a thread of its own is writing. */
final class SnapshotWrite {
    private static final long BRIEF_MILLIS = 250;

    private final SnapshotFiles files;
    private final TermIndex at;
    private final CompletableFuture<MD5Hash> written;

    SnapshotWrite(SnapshotFiles files, TermIndex at, CommandId lastCommand, CommittedImage.Snapshot image) {
        this.files = files;
        this.at = at;
        written = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return files.write(at, lastCommand, image);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                Thread.ofPlatform().daemon().name("registry-snapshot")::start);
    }

    long index() {
        return at.getIndex();
    }

    boolean isDone() {
        return written.isDone();
    }

    /** Returns whether the write ended within the time that commits may wait. */
    boolean awaitBriefly() {
        return written.handle((hash, error) -> true)
                .completeOnTimeout(false, BRIEF_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    void whenDone(Runnable action) {
        var unused = written.whenComplete((hash, error) -> action.run());
    }

    /** Waits for the write, and makes the snapshot the latest. */
    void finish() throws IOException {
        try {
            files.keep(at, written.join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failed) {
                throw failed.getCause();
            }
            throw e;
        }
    }
}
