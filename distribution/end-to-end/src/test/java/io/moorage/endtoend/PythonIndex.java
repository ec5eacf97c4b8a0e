package io.moorage.endtoend;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Serves {@link TestWheels} on loopback. The same packages are below {@code /private}, which needs a password. */
final class PythonIndex implements AutoCloseable {
    static final String PASSWORD = "correct-horse-battery";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<String> downloads = new CopyOnWriteArrayList<>();
    private final Path directory;

    PythonIndex(TestWheels wheels) throws IOException {
        directory = wheels.directory();
        server.createContext("/", exchange -> {
            try (exchange) {
                respond(exchange);
            }
        });
        server.start();
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns how often a wheel was requested. */
    int downloads(Path wheel) {
        return Collections.frequency(downloads, wheel.getFileName().toString());
    }

    private void respond(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath();
        var login = "Basic " + Base64.getEncoder().encodeToString(("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        var file = directory.resolve(path.replaceFirst("^(/private)?/", ""));
        if (path.startsWith("/private")
                && !login.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            exchange.sendResponseHeaders(401, -1);
        } else if (!Files.exists(file)) {
            exchange.sendResponseHeaders(404, -1);
        } else if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(200, -1);
        } else {
            downloads.add(file.getFileName().toString());
            var body = Files.isDirectory(file) ? links(file) : Files.readAllBytes(file);
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static byte[] links(Path folder) throws IOException {
        try (var wheels = Files.list(folder)) {
            return wheels.map(wheel -> "<a href=\"%1$s\">%1$s</a>".formatted(wheel.getFileName()))
                    .collect(Collectors.joining())
                    .getBytes(StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
