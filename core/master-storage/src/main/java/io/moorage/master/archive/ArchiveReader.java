package io.moorage.master.archive;

import io.moorage.api.Role;
import io.moorage.api.store.ObjectStore;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.link.ToMaster;
import io.moorage.master.server.SharedSlots;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the archive on threads of its own, so that a slow store delays only its readers. A result is empty if the task has nothing there. */
public final class ArchiveReader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveReader.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int THREADS = 8;
    private static final int WAITING_MAX = 200;
    private static final int CACHED_MAX = 8;

    private final Vertx vertx;
    private final ObjectStore store;
    private final ExecutorService threads = pool("archive-read-", THREADS, WAITING_MAX);

    /** With the reserve, these fit into the queue. */
    private final SharedSlots slots = new SharedSlots(new SharedLimit(WAITING_MAX * 4 / 5, "reads of the archive"));

    /** The tasks that were read last, because a large file takes many reads. */
    private final LinkedHashMap<TaskRun, ArchivedSandbox> cached = new LinkedHashMap<>(CACHED_MAX, 1, true);

    /** The store has failed. The message is for the reader, and names nothing of the store. */
    public static final class UnavailableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnavailableException(Exception cause) {
            super("The archive cannot be read now. Try again; the leading master's log has the cause.", cause);
        }
    }

    private interface Query<T> {
        Optional<T> run(ArchivedSandbox sandbox) throws IOException;
    }

    ArchiveReader(Vertx vertx, ObjectStore store) {
        this.vertx = vertx;
        this.store = store;
    }

    static ExecutorService pool(String name, int threads, int waitingMax) {
        var pool = new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(waitingMax),
                Thread.ofPlatform().daemon().name(name, 0).factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    public Future<Optional<ToMaster.FileContent>> read(TaskRun run, String path, long offset, int length) {
        return query(run, sandbox -> Optional.of(sandbox.read(path, offset, length)));
    }

    /** Reads only what was archived of a log, from the offset or the next one that it has. */
    public Future<Optional<ToMaster.FileContent>> readRotated(TaskRun run, String log, long offset, int length) {
        return query(run, sandbox -> sandbox.rotated(log, offset, length));
    }

    public Future<Optional<ToMaster.FileListing>> list(TaskRun run, String path) {
        return query(run, sandbox -> Optional.of(sandbox.list(path)));
    }

    private <T> Future<Optional<T>> query(TaskRun run, Query<T> query) {
        var context = vertx.getOrCreateContext();
        var slot = slots.acquire(SharedLimit.team(new Role(run.role())));
        if (slot.isEmpty()) {
            return Future.failedFuture(new UnavailableException(new RejectedExecutionException()));
        }
        Promise<Optional<T>> result = Promise.promise();
        try {
            threads.execute(() -> {
                try {
                    var sandbox = open(run);
                    var value = sandbox.isEmpty() ? Optional.<T>empty() : query.run(sandbox);
                    context.runOnContext(nothing -> result.tryComplete(value));
                } catch (IOException | RuntimeException e) {
                    LOG.warn("Cannot read task '{}' from the archive: {}", run.id(), e.toString());
                    context.runOnContext(nothing -> result.tryFail(new UnavailableException(e)));
                } finally {
                    slot.get().run();
                }
            });
        } catch (RejectedExecutionException e) {
            slot.get().run();
            result.tryFail(new UnavailableException(e));
        }
        long timer = vertx.setTimer(
                TIMEOUT.toMillis(), late -> result.tryFail(new UnavailableException(new TimeoutException())));
        return result.future().andThen(done -> vertx.cancelTimer(timer));
    }

    private ArchivedSandbox open(TaskRun run) throws IOException {
        synchronized (cached) {
            var known = cached.get(run);
            if (known != null) {
                return known;
            }
        }
        var sandbox = new ArchivedSandbox(store, run);
        synchronized (cached) {
            if (sandbox.isWhole() && cached.put(run, sandbox) == null && cached.size() > CACHED_MAX) {
                cached.pollFirstEntry();
            }
        }
        return sandbox;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
