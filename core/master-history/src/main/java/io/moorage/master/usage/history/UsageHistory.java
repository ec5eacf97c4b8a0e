package io.moorage.master.usage.history;

import io.moorage.master.peers.Peers;
import io.moorage.master.server.Feature;
import io.moorage.master.taskhistory.PeriodicWork;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A master's usage history, with the threads that write and copy it. Their failures never stop the master. */
public final class UsageHistory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UsageHistory.class);
    private static final long WRITE_OFFSET_MILLIS = 10;
    private static final long COPY_OFFSET_MILLIS = 1_000;

    private final InstantSource clock;
    private final UsageStore store;
    private final UsageRecorder recorder;
    private final UnwrittenBlocks unwritten = new UnwrittenBlocks();
    private final List<PeriodicWork> workers = new CopyOnWriteArrayList<>();

    public UsageHistory(Path directory, InstantSource clock) {
        this.clock = clock;
        store = new UsageStore(directory);
        recorder = new UsageRecorder(clock);
    }

    public UsageStore store() {
        return store;
    }

    public UsageRecorder recorder() {
        return recorder;
    }

    /** Opens the store, starts the threads and returns the route for other masters. Recording waits while {@code postponed}. */
    public Feature start(Vertx vertx, Peers peers, BooleanSupplier postponed) throws IOException {
        store.open();
        recorder.postponeWhile(postponed);
        var exchange = new BlockExchange(vertx, peers, store, unwritten);
        repeat("write", WRITE_OFFSET_MILLIS, () -> {
            if (!postponed.getAsBoolean()) {
                flush();
                store.compact(clock.millis());
            }
        });
        repeat("copy", COPY_OFFSET_MILLIS, () -> exchange.download(clock.millis()));
        return exchange;
    }

    @Override
    public void close() {
        recorder.ended();
        workers.forEach(PeriodicWork::close);
        try {
            flush();
        } catch (IOException e) {
            LOG.warn("Cannot write the last seconds of the usage history.", e);
        }
    }

    private void flush() throws IOException {
        for (var recorded : recorder.drain()) {
            unwritten.add(recorded.block(), recorded.sums());
        }
        unwritten.writeTo(store, clock.millis());
    }

    /** Runs the step shortly after the end of each interval. */
    private void repeat(String action, long offsetMillis, PeriodicWork.Step step) {
        workers.add(
                new PeriodicWork(action + " the usage history", () -> untilEnd(clock.millis() - offsetMillis), step));
    }

    private static Duration untilEnd(long time) {
        return Duration.ofMillis(Resolution.TEN_SECONDS.end(time) - time);
    }
}
