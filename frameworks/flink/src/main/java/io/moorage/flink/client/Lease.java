package io.moorage.flink.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.JsonNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leadership of a component, with its records. A process that cannot renew it exits at once. A write therefore never ends
 * with an unknown result, and no thread of a former leader can act later. Thread-safe.
 */
public final class Lease {
    private static final Logger LOG = LoggerFactory.getLogger(Lease.class);
    private static final long RENEWAL_MILLIS = 2_000;
    private static final long CHECK_MILLIS = 100;

    private final Task task;
    private final Consumer<String> onLoss;
    private final Map<String, String> records = new ConcurrentSkipListMap<>();
    private final AtomicReference<Terms> terms;
    private long sequence;

    /** What the masters have confirmed. {@code sentAt} is the {@link System#nanoTime} of the request. */
    private record Terms(long sentAt, Duration duration, String version, long submissions) {
        Terms(long sentAt, JsonNode response) {
            this(
                    sentAt,
                    Duration.ofSeconds(response.path("leaseSeconds").asLong()),
                    response.path("version").asText(),
                    response.path("submissions").asLong());
        }
    }

    private Lease(Task task, Consumer<String> onLoss, long sentAt, JsonNode response) {
        this.task = task;
        this.onLoss = onLoss;
        terms = new AtomicReference<>(new Terms(sentAt, response));
        records.putAll(Json.texts(response.path("records")));
    }

    /** Waits until the task leads its component. */
    public static Lease acquire(Task task) throws IOException {
        return acquire(task, cause -> {
            System.err.println("Exiting, so that another task can take over: " + cause);
            Runtime.getRuntime().halt(1);
        });
    }

    static Lease acquire(Task task, Consumer<String> onLoss) throws IOException {
        for (boolean first = true; ; first = false) {
            long sentAt = System.nanoTime();
            try {
                var lease = new Lease(task, onLoss, sentAt, post(task, Map.of("acquire", true)));
                startDaemon("lease-renewal", lease::renew);
                startDaemon("lease-expiry", lease::awaitExpiry);
                return lease;
            } catch (IOException e) {
                if (first) {
                    LOG.info("Waiting for the lease: {}", e.getMessage());
                }
                Masters.pause(2 * CHECK_MILLIS);
            }
        }
    }

    /** Sends one attempt, because the lease counts from the time at which a confirmed request was sent. */
    private static JsonNode post(Task task, Map<String, Object> fields) throws IOException {
        var body = new HashMap<>(fields);
        body.putAll(Map.of("engine", task.engine(), "task", task.id()));
        var request = new Masters.Request(
                "POST", Task.PATH, Optional.of(Masters.body(Json.write(body).getBytes(UTF_8))), Task.SILENCE);
        return Json.tree(task.masters().send(request, Duration.ZERO, Masters::text));
    }

    private static void startDaemon(String name, Runnable work) {
        var thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    private Terms terms() {
        return Objects.requireNonNull(terms.get());
    }

    public boolean isValid() {
        var current = terms();
        return System.nanoTime() - current.sentAt() < current.duration().toNanos();
    }

    /** Returns a digest of the settings with which the task was launched. */
    public String version() {
        return terms().version();
    }

    /** Returns a text that changes with each submission of the definition. */
    public String revision() {
        return version() + "/" + terms().submissions();
    }

    public Optional<String> get(String key) {
        return Optional.ofNullable(records.get(key));
    }

    public List<String> keys(String prefix) {
        return records.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
    }

    /** Stores a record unless it is unchanged. */
    public void put(String key, String value) throws IOException {
        if (!get(key).equals(Optional.of(value))) {
            write(Map.of(key, value), List.of());
        }
    }

    /** Applies all changes durably, or throws and applies none. */
    public synchronized void write(Map<String, String> put, List<String> remove) throws IOException {
        confirm(Map.of("sequence", ++sequence, "put", put, "remove", remove));
        remove.forEach(records::remove);
        records.putAll(put);
    }

    /** Replaces the addresses that other tasks see. */
    public synchronized void publish(Map<String, String> addresses) throws IOException {
        confirm(Map.of("sequence", ++sequence, "addresses", addresses));
    }

    /** Repeats a request until the masters confirm or reject it. An interruption does not end the wait. */
    private void confirm(Map<String, Object> fields) throws RejectedException {
        while (isValid()) {
            long sentAt = System.nanoTime();
            try {
                var confirmed = new Terms(sentAt, post(task, fields));
                terms.updateAndGet(known -> known.sentAt() - sentAt > 0 ? known : confirmed);
                return;
            } catch (RejectedException e) {
                if (e.status() == 409) {
                    lose(String.valueOf(e.getMessage()));
                } else if (e.status() == 413 || e.status() == 422) {
                    throw e;
                }
            } catch (IOException | UncheckedIOException e) {
                LOG.debug("Cannot reach the masters.", e);
            }
            pause(CHECK_MILLIS);
        }
        expire();
    }

    private void renew() {
        try {
            while (true) {
                pause(RENEWAL_MILLIS);
                confirm(Map.of());
            }
        } catch (RejectedException | IllegalStateException e) {
            LOG.warn("Cannot renew the lease.", e);
        }
    }

    /** A request can block for longer than the lease lasts. */
    private void awaitExpiry() {
        while (isValid()) {
            pause(CHECK_MILLIS);
        }
        onLoss.accept(expiry());
    }

    private void expire() {
        lose(expiry());
    }

    private String expiry() {
        return "No master has renewed the lease for %d s."
                .formatted(terms().duration().toSeconds());
    }

    private void lose(String cause) {
        onLoss.accept(cause);
        throw new IllegalStateException(cause);
    }

    private static void pause(long millis) {
        boolean interrupted = Thread.interrupted();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
