package io.moorage.master.views;

import io.moorage.cli.client.Relay;
import io.moorage.master.server.HttpException;
import io.moorage.trust.MasterTransport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sends a view's requests to this master's own port, so that each is authorized and filtered like one of the caller's.
 *
 * @param authorization the caller's header
 * @param fromOwner false unless the caller is the local owner; the master's own connections would otherwise count as the owner's
 * @param deadlineNanos when the view must be complete
 */
record CallerRelay(
        MasterTransport transport,
        Optional<String> authorization,
        boolean fromOwner,
        ReadBudget.Share budget,
        long deadlineNanos)
        implements Relay {
    private static final int CHUNK_BYTES = 64 * 1024;

    @Override
    public HttpURLConnection open(String method, String url, int readMillisMax) throws IOException {
        if (!method.equals("GET")) {
            throw new IllegalStateException("A view must not change anything.");
        }
        // A plugin that hangs must leave time for the others.
        long millis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()) / 2;
        if (millis <= 0) {
            throw new HttpException(503, "The plugins or agents did not respond in time.");
        }
        var connection = transport.open(method, url, Optional.empty(), (int) millis);
        authorization.ifPresent(header -> connection.setRequestProperty("Authorization", header));
        if (!fromOwner) {
            // HttpURLConnection would silently drop the header Via, which other relays send.
            connection.setRequestProperty("Forwarded", "for=unknown");
        }
        return connection;
    }

    @Override
    public String text(HttpURLConnection connection) throws IOException {
        boolean failed = connection.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
        try (var in = failed ? connection.getErrorStream() : connection.getInputStream()) {
            var body = new ByteArrayOutputStream();
            for (boolean more = in != null; more; ) {
                var chunk = in.readNBytes(CHUNK_BYTES);
                budget.take(chunk.length);
                body.write(chunk);
                more = chunk.length == CHUNK_BYTES;
            }
            return body.toString(StandardCharsets.UTF_8);
        }
    }
}
