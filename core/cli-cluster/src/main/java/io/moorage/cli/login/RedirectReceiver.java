package io.moorage.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.moorage.cli.client.FailedException;
import io.moorage.protocol.api.LoginApi;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Receives the provider's redirect on a loopback port (RFC 8252, section 7.3), or as a URL that the user pastes. */
final class RedirectReceiver implements AutoCloseable {
    private static final String OTHER_LOGIN = "This address is not the result of the running 'moor login'.";

    private final HttpServer server;
    private final BlockingQueue<Map<String, String>> received = new LinkedBlockingQueue<>(1);
    private volatile Optional<String> state = Optional.empty();

    /** Listens on this port, or on a free one for 0. */
    RedirectReceiver(int port) {
        try {
            server = HttpServer.create(
                    new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
        } catch (IOException | IllegalArgumentException e) {
            throw FailedException.refused(
                    "Cannot listen on 127.0.0.1:%d.".formatted(port), e.getMessage() + ".", "Choose another --port.");
        }
        // A browser's idle connection must not hold up the one with the redirect.
        server.setExecutor(Thread::startVirtualThread);
        server.createContext(LoginApi.CALLBACK_PATH, this::handle);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** From now on accepts a redirect with this state. Any page can send others to the port; they are ignored. */
    void expect(String expected) {
        state = Optional.of(expected);
    }

    /** Also reads URLs from the input, in the background. */
    void readPasted(InputStream input, Consumer<String> warn) {
        Thread.ofPlatform().daemon().name("login-input").start(() -> {
            try {
                var lines = new BufferedReader(new InputStreamReader(input, UTF_8));
                for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                    var parameters = parse(line.strip());
                    if (parameters.isPresent()) {
                        received.offer(parameters.get());
                        return;
                    }
                    warn.accept(OTHER_LOGIN + " Paste the whole address.");
                }
            } catch (IOException e) {
                warn.accept("Cannot read standard input: " + e.getMessage());
            }
        });
    }

    /** Returns the query parameters of the redirect; empty after the timeout. */
    Optional<Map<String, String>> await(Duration timeout) throws InterruptedException {
        return Optional.ofNullable(received.poll(timeout.toMillis(), TimeUnit.MILLISECONDS));
    }

    private void handle(HttpExchange exchange) throws IOException {
        var parameters = parse(exchange.getRequestURI().toString());
        try (exchange) {
            var text = parameters.isPresent()
                    ? "You can close this tab. 'moor login' shows the result in your terminal."
                    : OTHER_LOGIN;
            var body = text.getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.sendResponseHeaders(parameters.isPresent() ? 200 : 400, body.length);
            exchange.getResponseBody().write(body);
        } finally {
            parameters.ifPresent(received::offer);
        }
    }

    private Optional<Map<String, String>> parse(String url) {
        var parameters = new HashMap<String, String>();
        try {
            for (var pair : String.valueOf(URI.create(url).getRawQuery()).split("&", -1)) {
                var parts = pair.split("=", 2);
                parameters.put(parts[0], parts.length == 2 ? URLDecoder.decode(parts[1], UTF_8) : "");
            }
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
        boolean complete = parameters.containsKey("code") || parameters.containsKey("error");
        return state.filter(expected -> complete && expected.equals(parameters.get("state")))
                .map(expected -> parameters);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
