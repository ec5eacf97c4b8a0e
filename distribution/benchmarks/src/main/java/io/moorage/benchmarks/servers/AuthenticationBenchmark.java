package io.moorage.benchmarks.servers;

import io.moorage.benchmarks.report.Report;
import io.moorage.master.Master;
import io.moorage.master.MasterConfig;
import io.moorage.master.server.HttpConfig;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * What authentication adds to the median latency of a request on loopback. The baseline is a master with {@code --insecure-listen}, which
 * identifies nobody. It takes turns with the local owner and with a token's bearer at a default master.
 */
public record AuthenticationBenchmark(Report report, int count) {
    private static final String PATH = "/moorage/v1/allocator";
    private static final Duration START_MAX = Duration.ofSeconds(60);

    /** @param headers each with its line ending */
    private record Client(int port, String headers) {}

    public void measure(Path folder) throws IOException {
        var loopback = HttpConfig.on("127.0.0.1", 0);
        try (var open = start(folder.resolve("open"), loopback.insecure());
                var standard = start(folder.resolve("standard"), loopback)) {
            createToken(open); // Waits until it leads.
            var clients = List.of(
                    new Client(open.port(), ""),
                    new Client(standard.port(), ""),
                    new Client(standard.port(), "Authorization: Bearer " + createToken(standard) + "\r\n"));
            medianMicros(clients, true); // Compiles what is measured.
            print("keptAlive", "kept-alive connection", medianMicros(clients, false));
            print("newConnection", "new connection", medianMicros(clients, true));
        }
    }

    private static Master start(Path data, HttpConfig http) throws IOException {
        return Master.start(MasterConfig.in(data)
                .listeningOn(http)
                .withPlugins(new MasterConfig.Plugins(List.of(), Map.of(), Map.of())));
    }

    private static String createToken(Master master) throws IOException {
        long end = System.nanoTime() + START_MAX.toNanos();
        try (var connection = new Connection(new Client(master.port(), ""))) {
            while (connection.send("GET /moorage/v1/ready", "").status() != 200 && System.nanoTime() - end < 0) {
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
            var request = "{\"principal\":\"bench\",\"ttlSeconds\":3600,\"readOnly\":true}";
            return new JsonObject(
                            connection.send("POST /moorage/v1/tokens", request).accepted())
                    .getString("token");
        }
    }

    private double[] medianMicros(List<Client> clients, boolean reconnect) throws IOException {
        var nanos = new long[clients.size()][count];
        try (var first = new Connection(clients.get(0));
                var second = new Connection(clients.get(1));
                var third = new Connection(clients.get(2))) {
            var kept = List.of(first, second, third);
            for (int request = 0; request < count; request++) {
                for (int client = 0; client < clients.size(); client++) {
                    long before = System.nanoTime();
                    if (reconnect) {
                        try (var connection = new Connection(clients.get(client))) {
                            connection.send("GET " + PATH, "").accepted();
                        }
                    } else {
                        kept.get(client).send("GET " + PATH, "").accepted();
                    }
                    nanos[client][request] = System.nanoTime() - before;
                }
            }
        }
        return Arrays.stream(nanos)
                .mapToDouble(times -> Arrays.stream(times).sorted().toArray()[count / 2] / 1e3)
                .toArray();
    }

    private void print(String field, String title, double[] micros) {
        report.single(field + "BaselineMicros", title + ", unauthenticated", micros[0], "us");
        report.single(field + "OwnerAddedMicros", "added for the local owner", micros[1] - micros[0], "us");
        report.single(field + "TokenAddedMicros", "added for a token", micros[2] - micros[0], "us");
    }

    private record Response(int status, String body) {
        String accepted() throws IOException {
            if (status / 100 != 2) {
                throw new IOException("The master responded with status %d: %s".formatted(status, body));
            }
            return body;
        }
    }

    /** A blocking client, which adds less noise than a library with its own threads. */
    private static final class Connection implements AutoCloseable {
        private static final String LENGTH = "content-length:";

        private final Client client;
        private final Socket socket;
        private final BufferedReader in;

        Connection(Client client) throws IOException {
            this.client = client;
            socket = new Socket(InetAddress.getLoopbackAddress(), client.port());
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        }

        Response send(String request, String body) throws IOException {
            var head = request + " HTTP/1.1\r\nHost: localhost\r\n" + client.headers() + LENGTH + body.length();
            socket.getOutputStream().write((head + "\r\n\r\n" + body).getBytes(StandardCharsets.ISO_8859_1));
            int status = Integer.parseInt(in.readLine().split(" ", 3)[1]);
            int length = 0;
            for (var line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
                if (line.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
                    length = Integer.parseInt(line.substring(LENGTH.length()).strip());
                }
            }
            var text = new StringBuilder();
            while (text.length() < length) {
                text.append((char) in.read());
            }
            return new Response(status, text.toString());
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
