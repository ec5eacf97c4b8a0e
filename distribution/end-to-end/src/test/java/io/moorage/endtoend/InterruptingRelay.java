package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Relays requests to masters. It can interrupt a client after one write, before the client sees the response. */
final class InterruptingRelay implements AutoCloseable {
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> writes = new CopyOnWriteArrayList<>();
    private volatile boolean interrupting;
    private volatile boolean interrupted;

    /** Returns the URL of a new relay to the master. */
    String to(String master) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> relay(master, exchange));
        server.start();
        servers.add(server);
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the masters that have received a write, once for each. */
    List<String> writes() {
        return List.copyOf(writes);
    }

    /** Runs a command, which ends after its first write if it has any. */
    ImportCommand interrupt(Supplier<ImportCommand> command) {
        interrupting = true;
        try {
            return command.get();
        } finally {
            interrupting = false;
            interrupted = false;
        }
    }

    /** Repeats a command, and interrupts it after each write, until it has nothing left to write. */
    List<ImportCommand> stepByStep(Supplier<ImportCommand> command) {
        var runs = new ArrayList<ImportCommand>();
        int before;
        do {
            before = writes.size();
            runs.add(interrupt(command));
            assertThat(runs).as("the command makes progress").hasSizeLessThan(20);
        } while (writes.size() > before);
        runs.getLast().succeeds();
        assertThat(runs).as("interrupted runs").hasSizeGreaterThan(1);
        return runs;
    }

    private void relay(String master, HttpExchange exchange) throws IOException {
        try (exchange) {
            if (interrupted) {
                return;
            }
            var uri = exchange.getRequestURI().toString();
            var request = HttpRequest.newBuilder(URI.create(master + uri))
                    .headers("Content-Type", "application/json", "Accept", "application/json, */*")
                    .method(
                            exchange.getRequestMethod(),
                            BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
            var response = client.sendAsync(request.build(), BodyHandlers.ofByteArray())
                    .join();
            if (!exchange.getRequestMethod().equals("GET") && !uri.matches(".*(dry-run|dryRun=true).*")) {
                writes.add(master);
                interrupted = interrupting;
            }
            if (!interrupted) {
                exchange.sendResponseHeaders(
                        response.statusCode(), response.body().length == 0 ? -1 : response.body().length);
                exchange.getResponseBody().write(response.body());
            }
        }
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
        client.shutdownNow();
    }
}
