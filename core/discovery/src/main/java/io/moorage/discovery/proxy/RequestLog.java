package io.moorage.discovery.proxy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.moorage.discovery.catalog.EventLoop;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the proxy's HTTP requests, and writes its access log on a thread of its own. Thread-safe. */
public final class RequestLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RequestLog.class);
    private static final int QUEUED_MAX = 10_000;
    private static final int TEXT_LENGTH_MAX = 1_000;

    final RequestCounts counts = new RequestCounts();

    private final Optional<Writer> out;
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

    /** A request in progress, confined to its event loop. The status stays 0 if the client gets no response. */
    static final class Entry {
        private final long beganNanos = System.nanoTime();
        private final String client;
        String method = "";
        String host = "";
        String uri = "";
        Routes.@Nullable Route route;
        int status;
        /** Why the instance gave no complete response, or empty. */
        String cause = "";
        /** That of the instance which was chosen last, or empty. */
        String release = "";
        /** Whether the instance was told that the client has closed its side. What follows is not its fault. */
        boolean clientLeft;

        private long latencyNanos = ReleaseCounts.NO_LATENCY;
        private long uploadBeganNanos;
        private long uploadNanos = -1;
        private boolean grpcFailed;

        Entry(String client) {
            this.client = client;
        }

        /** Notes a part of the request's body. An upload or a client's stream does not count as latency. */
        void uploaded() {
            long now = System.nanoTime();
            uploadBeganNanos = uploadNanos < 0 ? now : uploadBeganNanos;
            uploadNanos = now - uploadBeganNanos;
        }

        /** Notes that the instance's response has begun, or that it took too long. */
        void responded() {
            if (latencyNanos == ReleaseCounts.NO_LATENCY) {
                latencyNanos = System.nanoTime() - beganNanos - Math.max(0, uploadNanos);
            }
        }

        /** Takes the headers or trailers of the instance's response. */
        void received(HttpHeaders headers) {
            grpcFailed |= Grpc.isServerError(headers);
        }

        private boolean isError() {
            return !clientLeft && (status >= 500 || grpcFailed || !cause.isEmpty());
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
        var route = entry.route;
        var app = route == null ? "" : route.service;
        if (route == null) {
            counts.unrouted.increment(entry.status);
        } else {
            var workload = counts.of(route);
            workload.byStatus.increment(entry.status);
            workload.of(entry.release).add(entry.isError(), entry.latencyNanos);
        }
        if (!entry.cause.isEmpty()) {
            failures.add(app, entry.status, entry.cause, System.nanoTime()).ifPresent(LOG::warn);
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
                    .put("app", app)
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
        return counts.metrics()
                + "# TYPE moorage_proxy_log_lines_dropped_total counter\nmoorage_proxy_log_lines_dropped_total %d\n"
                        .formatted(dropped.sum());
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
