package io.moorage.master.secrets;

import io.moorage.endpoints.BoundedBody;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.state.Decided;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.PeerClient;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.PeerApi;
import io.moorage.trust.Keyring;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies keys to the members that lack them, because masters without a cluster secret each generate their own. Keys are
 * only pushed to members; no route returns one.
 */
public final class KeyExchange {
    private static final Logger LOG = LoggerFactory.getLogger(KeyExchange.class);
    private static final String PATH = PeerApi.LIST_PEER_KEYS.path();
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int BODY_BYTES_MAX = 1024;

    private final Vertx vertx;
    private final Peers peers;
    private final Keyring keys;
    private final Supplier<Decided> decided;
    private final PeerClient client;
    private volatile boolean currentUsed;

    public KeyExchange(Vertx vertx, Peers peers, Keyring keys, Supplier<Decided> decided) {
        this.vertx = vertx;
        this.peers = peers;
        this.keys = keys;
        this.decided = decided;
        client = new PeerClient(vertx, peers.clientOptions());
    }

    public void mount(Routes routes) {
        routes.add(PeerApi.LIST_PEER_KEYS, context -> context.json(new JsonArray(keys.ids())));
        routes.add(
                PeerApi.IMPORT_PEER_KEY,
                context -> BoundedBody.read(
                        vertx,
                        context.request(),
                        BODY_BYTES_MAX,
                        body -> vertx.executeBlocking(() -> {
                                    keys.importKey(body.toString());
                                    return new JsonObject();
                                })
                                .onSuccess(context::json)
                                .onFailure(error -> {
                                    LOG.warn("Cannot import the key of another master: {}", error.getMessage());
                                    context.response().setStatusCode(400).end();
                                })));
    }

    /** Adds the current key to those that {@link #shareUsed} sends, although no stored secret may have it. */
    void markCurrentUsed() {
        currentUsed = true;
    }

    /** Sends the keys of stored secrets. Never fails: an unreachable master gets them from a later call. */
    public Future<?> shareUsed() {
        return share(Stream.concat(
                        decided.get().secrets().values().stream().map(StoredSecret::keyId),
                        currentUsed ? Stream.of(keys.currentId()) : Stream.<String>empty())
                .collect(Collectors.toSet()));
    }

    /** Sends the key of new secrets. Never fails. */
    public Future<?> shareCurrent() {
        return share(Set.of(keys.currentId()));
    }

    private Future<?> share(Set<String> ids) {
        return ids.isEmpty()
                ? Future.succeededFuture()
                : Future.join(peers.others().stream()
                                .map(master -> share(ids, master))
                                .toList())
                        .onFailure(error -> LOG.debug("Cannot send keys to every master: {}", error.toString()))
                        .otherwiseEmpty();
    }

    private Future<?> share(Set<String> ids, MasterAddress master) {
        return client.get(master, PATH, TIMEOUT)
                .map(Buffer::toJsonArray)
                .compose(known -> Future.join(ids.stream()
                        .filter(id -> !known.contains(id))
                        .flatMap(id -> keys.exportKey(id).stream())
                        .map(key -> client.put(master, PATH, key, TIMEOUT))
                        .toList()));
    }
}
