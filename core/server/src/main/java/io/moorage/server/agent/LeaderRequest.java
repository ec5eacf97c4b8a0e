package io.moorage.server.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.trust.MasterTransport;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLSocketFactory;

/**
 * A request of an agent that has no link yet, which only the leader can serve.
 *
 * @param body what to post; without one, the request is a GET
 * @param sockets for the master at an address
 */
record LeaderRequest(String path, Optional<JsonNode> body, Function<String, SSLSocketFactory> sockets) {
    static final int SILENCE_MILLIS_MAX = 10_000;
    private static final int ROUNDS_MAX = 120;
    private static final int PAUSE_MILLIS = 1_000;

    /** The leader's response. */
    record Response(String master, int status, JsonNode json) {
        boolean ok() {
            return status == HttpURLConnection.HTTP_OK;
        }
    }

    /**
     * Tries the masters in turn, and the leaders that they name, until one leads.
     *
     * @param waiting receives the cause once, if the first attempts have failed
     * @throws IOException with the last cause, if no leader was found in time
     */
    Response send(List<String> given, Consumer<String> waiting) throws IOException, InterruptedException {
        var masters = new LinkedHashSet<>(given);
        var last = "";
        boolean reported = false;
        for (int round = 0; round < ROUNDS_MAX; round++) {
            var tried = List.copyOf(masters);
            for (var master : tried) {
                try {
                    var response = sendTo(master, masters::add);
                    if (response.isPresent()) {
                        return response.get();
                    }
                    last = "%s is not the leader yet.".formatted(master);
                } catch (IOException unreachable) {
                    last = "%s: %s.".formatted(master, unreachable.getMessage());
                }
            }
            if (!reported && masters.size() == tried.size()) {
                reported = true;
                waiting.accept(ControlCharacters.escape(last));
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        throw new IOException(last);
    }

    /** Returns empty if the master does not lead. */
    private Optional<Response> sendTo(String master, Consumer<String> namedLeader) throws IOException {
        var connection = new MasterTransport(() -> Optional.of(sockets.apply(master)), true)
                .open(
                        body.isPresent() ? "POST" : "GET",
                        "https://" + master + path,
                        Optional.empty(),
                        SILENCE_MILLIS_MAX);
        if (body.isPresent()) {
            var bytes = Json.compact(body.get()).getBytes(StandardCharsets.UTF_8);
            try (var out = MasterTransport.body(connection, "application/json", bytes.length)) {
                out.write(bytes);
            }
        }
        int status = connection.getResponseCode();
        var leader = Optional.ofNullable(connection.getHeaderField("location"))
                .map(url -> URI.create(url).getAuthority())
                .or(() -> Optional.ofNullable(connection.getHeaderField("x-moor-leader")));
        if (status / 100 == 3 || status == HttpURLConnection.HTTP_UNAVAILABLE) {
            leader.ifPresent(namedLeader);
            connection.disconnect();
            return Optional.empty();
        }
        return Optional.of(new Response(master, status, Json.read(MasterTransport.text(connection))));
    }
}
