package io.moorage.endtoend;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/** Constant GETs and slow POSTs. It writes to plain sockets, because the JDK's HTTP clients retry by themselves. */
final class HttpLoad implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(20);
    /** Sent at one byte per pace, so that a POST outlasts the kill grace period of the test's app. */
    private static final String SLOW_BODY = "x".repeat(150);

    private final ExecutorService clients = Executors.newCachedThreadPool();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Map<String, Integer> successes = new ConcurrentHashMap<>();
    private volatile boolean closed;

    HttpLoad(String host, List<Integer> ports) {
        for (int port : ports) {
            for (var body : List.of("", SLOW_BODY, SLOW_BODY + SLOW_BODY)) {
                clients.execute(() -> {
                    while (!closed) {
                        request(host, port, body);
                        LockSupport.parkNanos(PACE.toNanos());
                    }
                });
            }
        }
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    /** Returns the counts by method and by the version that responded, such as {@code POST v1}. */
    Map<String, Integer> successes() {
        return new TreeMap<>(successes);
    }

    private void request(String host, int port, String body) {
        var method = body.isEmpty() ? "GET" : "POST";
        String outcome;
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(60_000);
            var out = socket.getOutputStream();
            out.write("%s %s HTTP/1.0\r\nHost: %s\r\nContent-Length: %d\r\n\r\n"
                    .formatted(method, body.isEmpty() ? "/" : "/cgi-bin/echo", host, body.length())
                    .getBytes(StandardCharsets.UTF_8));
            for (byte next : body.getBytes(StandardCharsets.UTF_8)) {
                LockSupport.parkNanos(PACE.toNanos());
                out.write(next);
            }
            outcome = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            outcome = e.toString();
        }
        var response =
                Pattern.compile("(?s)HTTP/1.. 200 .*\n" + body + "(v\\d)\n").matcher(outcome);
        if (response.matches()) {
            successes.merge(method + " " + response.group(1), 1, Integer::sum);
        } else {
            failures.add("%s: %s to port %d: %s".formatted(Instant.now(), method, port, outcome));
        }
    }

    @Override
    public void close() {
        closed = true;
        clients.close();
    }
}
