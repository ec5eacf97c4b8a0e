package io.moorage.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.discovery.catalog.MasterApi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Sends each request to the master that responded last, and to the others if that one fails. */
public final class RotatingMasters implements MasterApi {
    /** Short, so that a paused master does not cost a proxy its registration. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Supplier<List<MasterClient>> clients;
    private int current;

    /** The supplier is called for each request, so that it can renew tokens. */
    public RotatingMasters(Supplier<List<MasterClient>> clients) {
        this.clients = clients;
    }

    @Override
    public synchronized JsonNode send(String method, String path) throws IOException {
        var all = clients.get();
        var failure = new IOException("No master is configured.");
        for (int attempt = 0; attempt < all.size(); attempt++) {
            try {
                var answer = all.get(Math.floorMod(current, all.size())).send(method, path, TIMEOUT);
                if (answer.ok()) {
                    return answer.json();
                }
                failure = new IOException(answer.reason());
            } catch (FailedException unreachable) {
                failure = new IOException(unreachable.why(), unreachable);
            }
            current++;
        }
        throw failure;
    }
}
