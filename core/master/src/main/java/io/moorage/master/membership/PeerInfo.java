package io.moorage.master.membership;

import io.moorage.api.ClusterId;
import io.moorage.link.Capabilities;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.MasterClientOptions;
import io.moorage.master.peers.Peers;
import io.moorage.trust.MasterTrust;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * What a master reports to other masters about itself.
 *
 * @param members empty while the master is waiting to be added
 */
public record PeerInfo(
        ClusterId clusterId, MasterAddress address, List<MasterAddress> members, Set<String> capabilities) {
    public static final String PATH = Peers.PATH + "/cluster";

    private static final int TIMEOUT_MILLIS = 10_000;

    public PeerInfo {
        members = List.copyOf(members);
        capabilities = Set.copyOf(capabilities);
    }

    /** This master's report; empty until its registry has started. */
    public static Optional<JsonObject> json(Peers peers) {
        return peers.clusterId()
                .map(id -> new JsonObject()
                        .put("clusterId", id.value())
                        .put("address", peers.self().toString())
                        .put("masters", peers.isMember() ? peers.addresses() : List.of())
                        .put("capabilities", List.copyOf(Capabilities.MASTER)));
    }

    /** Returns the report of the first master that is a member of a cluster. If one is required, finding none is an error. */
    public static Optional<PeerInfo> discover(
            List<MasterAddress> masters, Optional<MasterTrust> trust, boolean required) throws IOException {
        var vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        var client = vertx.createHttpClient(MasterClientOptions.of(trust));
        var errors = new ArrayList<String>();
        try {
            for (var master : masters) {
                try {
                    var info = fetch(client, master);
                    if (!info.members().isEmpty()) {
                        return Optional.of(info);
                    }
                    errors.add("Master %s is itself waiting to be added.".formatted(master));
                } catch (IOException e) {
                    errors.add(String.valueOf(e.getMessage()));
                }
            }
        } finally {
            client.close().eventually(vertx::close);
        }
        if (required) {
            throw new IOException(
                    "Cannot join the cluster. %s Name another running master that has the same version and cluster secret."
                            .formatted(String.join(" ", errors)));
        }
        return Optional.empty();
    }

    /** Requests another master's report. Blocks. */
    static PeerInfo fetch(HttpClient client, MasterAddress master) throws IOException {
        try {
            return get(client, master, PATH, TIMEOUT_MILLIS)
                    .map(json -> new PeerInfo(
                            new ClusterId(json.getString("clusterId")),
                            MasterAddress.parse(json.getString("address")),
                            strings(json, "masters").stream()
                                    .map(MasterAddress::parse)
                                    .toList(),
                            Set.copyOf(strings(json, "capabilities"))))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            throw new IOException(
                    "No valid response from %s (%s)."
                            .formatted(
                                    master,
                                    Objects.requireNonNullElse(e.getCause(), e).getMessage()),
                    e);
        }
    }

    static Future<JsonObject> get(HttpClient client, MasterAddress master, String path, long timeoutMillis) {
        return Future.succeededFuture(master.request(path).setTimeout(timeoutMillis))
                .compose(client::request) // throws while this master shuts down
                .compose(request -> {
                    // Chained before sending: off the event loop, the body could otherwise arrive unobserved.
                    var body = request.response()
                            .expecting(HttpResponseExpectation.SC_OK)
                            .compose(HttpClientResponse::body);
                    return request.end().compose(sent -> body);
                })
                .timeout(timeoutMillis, TimeUnit.MILLISECONDS)
                .map(Buffer::toJsonObject);
    }

    static List<String> strings(JsonObject json, String field) {
        return json.getJsonArray(field, new JsonArray()).stream()
                .map(String.class::cast)
                .toList();
    }
}
