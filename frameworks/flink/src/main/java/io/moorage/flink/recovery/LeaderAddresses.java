package io.moorage.flink.recovery;

import io.moorage.flink.client.Task;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.flink.runtime.leaderelection.LeaderInformation;
import org.apache.flink.runtime.leaderretrieval.DefaultLeaderRetrievalService;
import org.apache.flink.runtime.leaderretrieval.LeaderRetrievalEventHandler;
import org.apache.flink.runtime.leaderretrieval.LeaderRetrievalService;
import org.apache.flink.util.concurrent.ExecutorThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells Flink's services where their leaders are. An address is a session ID, a space and a URL. Thread-safe. */
public final class LeaderAddresses implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderAddresses.class);
    private static final long POLL_MILLIS = 1_000;
    private static final long SEARCH_MILLIS = 150;

    /** The only thread that changes {@link #known} and calls the listeners. */
    private final ExecutorService notifier =
            Executors.newSingleThreadExecutor(new ExecutorThreadFactory("leader-notification"));

    private final Map<LeaderRetrievalEventHandler, String> listeners = new ConcurrentHashMap<>();
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile Map<String, String> known = Map.of();
    private volatile boolean closed;

    static String text(LeaderInformation leader) {
        return leader.getLeaderSessionID() + " " + leader.getLeaderAddress();
    }

    public static LeaderInformation parse(@Nullable String text) {
        if (text == null) {
            return LeaderInformation.empty();
        }
        var parts = text.split(" ", 2);
        return LeaderInformation.known(UUID.fromString(parts[0]), parts[1]);
    }

    LeaderRetrievalService service(String name) {
        return new DefaultLeaderRetrievalService((listener, errors) -> {
            listeners.put(listener, name);
            notifier.execute(() -> listener.notifyLeaderAddress(parse(known.get(name))));
            wakeUps.release();
            return () -> listeners.remove(listener);
        });
    }

    /** Flink ignores a notification that changes nothing. */
    void update(Map<String, String> addresses) {
        notifier.execute(() -> {
            known = addresses;
            listeners.forEach((listener, name) -> listener.notifyLeaderAddress(parse(addresses.get(name))));
        });
    }

    /** Starts to follow the addresses that the leader publishes. They stay as they are while the masters are unreachable. */
    void poll(Task task) {
        new ExecutorThreadFactory("leader-poll")
                .newThread(() -> {
                    try {
                        while (!closed) {
                            var unused = wakeUps.tryAcquire(
                                    pollOnce(task) ? POLL_MILLIS : SEARCH_MILLIS, TimeUnit.MILLISECONDS);
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                })
                .start();
    }

    /** Returns false if a listener waits for a leader. */
    private boolean pollOnce(Task task) {
        try {
            var addresses = task.read(RecoveryServicesFactory.COMPONENT, false, Duration.ZERO)
                    .addresses();
            update(addresses);
            return addresses.keySet().containsAll(listeners.values());
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("Cannot read the leader's addresses.", e);
            return true;
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
