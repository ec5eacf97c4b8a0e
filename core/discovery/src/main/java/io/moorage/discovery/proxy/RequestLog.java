package io.moorage.discovery.proxy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.moorage.discovery.catalog.EventLoop;
import java.io.IOException;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the proxy's HTTP requests, and writes its access log on a thread of its own. Thread-safe. */
public final class RequestLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RequestLog.class);
    private static final int QUEUED_MAX = 10_000;
    private static final int SERIES_MAX = 20_000;
    private static final int TEXT_LENGTH_MAX = 1_000;

    private final Optional<Writer> out;
    private final Map<Series, LongAdder> requests = new ConcurrentHashMap<>();
    private final FailureLog failures = new FailureLog();
    private final LongAdder dropped = new LongAdder();
    private final ThreadPoolExecutor writer = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUEUED_MAX),
            Thread.ofPlatform().daemon().name("access-log").factory());
    private @Nullable EventLoop metricsLoop;

    private record Series(String app, int status) {}

    /** A request in progress, confined to its event loop. The status stays 0 if the client gets no response. */
    static final class Entry {
        private final long beganNanos = System.nanoTime();
        private final String client;
        String method = "";
        String host = "";
        String uri = "";
        String app = "";
        int status;
        /** Why the instance gave no complete response, or empty. */
        String cause = "";

        Entry(String client) {
            this.client = client;
        }
    }

    /** @param out the access log, if any, which stays open */
    public RequestLog(Optional<Writer> out) {
        this.out = out;
    }

    /** Serves the counters in Prometheus' text format, at every path. */
    public void serveMetrics(InetSocketAddress address) throws IOException {
        var loop = new EventLoop();
        metricsLoop = loop;
        loop.call(() -> loop.vertx()
                .createHttpServer()
                .requestHandler(request -> request.response()
                        .putHeader("Content-Type", "text/plain; version=0.0.4")
                        .end(metrics()))
                .listen(address.getPort(), address.getHostString()));
    }

    void add(Entry entry) {
        var series = new Series(entry.app, entry.status);
        if (requests.size() >= SERIES_MAX && !requests.containsKey(series)) {
            series = new Series("", entry.status);
        }
        requests.computeIfAbsent(series, key -> new LongAdder()).increment();
        if (!entry.cause.isEmpty()) {
            failures.add(entry.app, entry.status, entry.cause, System.nanoTime())
                    .ifPresent(LOG::warn);
        }
        if (out.isPresent()) {
            // The query is left out, because it may hold credentials.
            var line = JsonNodeFactory.instance
                    .objectNode()
                    .put("time", Instant.now().toString())
                    .put("client", entry.client)
                    .put("method", cut(entry.method))
                    .put("host", cut(entry.host))
                    .put("path", cut(entry.uri.split("\\?", 2)[0]))
                    .put("app", entry.app)
                    .put("status", entry.status)
                    .put("millis", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - entry.beganNanos));
            if (!entry.cause.isEmpty()) {
                line.put("cause", cut(entry.cause));
            }
            try {
                writer.execute(() -> write(out.get(), line + "\n"));
            } catch (RejectedExecutionException full) {
                drop("It is written too slowly.");
            }
        }
    }

    String metrics() {
        return requests.entrySet().stream()
                .map(one -> "moorage_proxy_requests_total{app=\"%s\",code=\"%d\"} %d\n"
                        .formatted(
                                one.getKey().app(),
                                one.getKey().status(),
                                one.getValue().sum()))
                .sorted()
                .collect(Collectors.joining(
                        "",
                        "# TYPE moorage_proxy_requests_total counter\n",
                        "# TYPE moorage_proxy_log_lines_dropped_total counter\nmoorage_proxy_log_lines_dropped_total %d\n"
                                .formatted(dropped.sum())));
    }

    private void write(Writer file, String line) {
        try {
            file.write(line);
            if (writer.getQueue().isEmpty()) {
                file.flush();
            }
        } catch (IOException e) {
            drop(String.valueOf(e.getMessage()));
        }
    }

    private void drop(String cause) {
        if (dropped.sum() == 0) {
            LOG.warn("The access log loses lines, which the metrics count. {}", cause);
        }
        dropped.increment();
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX));
    }

    /** Writes the waiting lines. */
    @Override
    public void close() {
        writer.close();
        if (metricsLoop != null) {
            metricsLoop.close();
        }
    }
}
