package io.moorage.master.secrets;

import io.moorage.endpoints.BoundedBody;
import io.moorage.engine.change.RotatedKey;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.state.Decided;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.PeerClient;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.PeerApi;
import io.moorage.trust.Keyring;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies keys to the members that lack them, because a rotation generates one, as does each master without a cluster
 * secret. Keys are only pushed to members; no route returns one.
 */
public final class KeyExchange {
    private static final Logger LOG = LoggerFactory.getLogger(KeyExchange.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int BODY_BYTES_MAX = 1024;

    private final Vertx vertx;
    private final Peers peers;
    private final Keyring keys;
    private final Keyring storeKeys;
    private final Supplier<Decided> decided;
    private final PeerClient client;
    private final Map<MasterAddress, Set<String>> confirmed = new ConcurrentHashMap<>();
    private final Map<MasterAddress, Set<String>> storeKeysOfOthers = new ConcurrentHashMap<>();
    private volatile boolean currentUsed;
    private volatile boolean hasStoreKeys;

    public KeyExchange(Vertx vertx, Peers peers, Keyring keys, Keyring storeKeys, Supplier<Decided> decided) {
        this.storeKeys = storeKeys;
        this.vertx = vertx;
        this.peers = peers;
        this.keys = keys;
        this.decided = decided;
        client = new PeerClient(vertx, peers.clientOptions());
    }

    public void mount(Routes routes) {
        mount(routes, keys, PeerApi.LIST_PEER_KEYS, PeerApi.IMPORT_PEER_KEY);
        mount(routes, storeKeys, PeerApi.LIST_PEER_STORE_KEYS, PeerApi.IMPORT_PEER_STORE_KEY);
    }

    private void mount(Routes routes, Keyring ring, Operation<?, ?> list, Operation<?, ?> receive) {
        routes.add(list, context -> context.json(new JsonArray(ring.ids())));
        routes.add(
                receive,
                context -> BoundedBody.read(
                        vertx,
                        context.request(),
                        BODY_BYTES_MAX,
                        body -> vertx.executeBlocking(() -> {
                                    ring.importKey(body.toString());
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

    /** Sends the rotated key and those of stored secrets. Never fails: an unreachable master gets them from a later call. */
    public Future<?> shareUsed() {
        var state = decided.get();
        return share(
                keys,
                PeerApi.LIST_PEER_KEYS.path(),
                Stream.of(
                                state.secretKey().map(RotatedKey::id).stream(),
                                state.secrets().values().stream()
                                        .flatMap(secret -> secret.versions().stream())
                                        .map(StoredSecret.Version::keyId),
                                currentUsed ? Stream.of(keys.currentId()) : Stream.<String>empty())
                        .flatMap(ids -> ids)
                        .collect(Collectors.toSet()));
    }

    /** Sends one key. Never fails. */
    public Future<?> share(String id) {
        return share(keys, PeerApi.LIST_PEER_KEYS.path(), Set.of(id));
    }

    /** Sends all keys of the store, because any of them may have objects. Never fails. */
    Future<?> shareStoreKeys() {
        return share(storeKeys, PeerApi.LIST_PEER_STORE_KEYS.path(), Set.copyOf(storeKeys.ids()));
    }

    /**
     * Returns whether this master has had every key of the store that the masters of a majority have. Later keys are pushed to it
     * before their master can lead for long.
     */
    public boolean hasStoreKeys() {
        var others = peers.others();
        if (!hasStoreKeys && !others.isEmpty()) {
            var lists = others.stream()
                    .flatMap(master -> Stream.ofNullable(storeKeysOfOthers.get(master)))
                    .toList();
            if (lists.size() >= (others.size() + 1) / 2
                    && lists.stream().flatMap(Set::stream).allMatch(storeKeys::has)) {
                hasStoreKeys = true;
            }
        }
        return hasStoreKeys || others.isEmpty();
    }

    /** Returns the members that lack a key, or have not confirmed it to this master. */
    List<MasterAddress> lacking(String id) {
        var self = peers.self();
        return peers.members().stream()
                .filter(master -> master.equals(self)
                        ? !keys.has(id)
                        : !confirmed.getOrDefault(master, Set.of()).contains(id))
                .toList();
    }

    private Future<?> share(Keyring ring, String path, Set<String> ids) {
        return ids.isEmpty()
                ? Future.succeededFuture()
                : Future.join(peers.others().stream()
                                .map(master -> share(ring, path, ids, master))
                                .toList())
                        .onFailure(error -> LOG.debug("Cannot send keys to every master: {}", error.toString()))
                        .otherwiseEmpty();
    }

    private Future<?> share(Keyring ring, String path, Set<String> ids, MasterAddress master) {
        var listing = client.get(master, path, TIMEOUT).map(Buffer::toJsonArray);
        if (ring.equals(storeKeys)) {
            // A master that is down cannot send its keys, so nobody waits for them.
            listing.onComplete(
                    listed -> storeKeysOfOthers.put(
                            master, listed.stream().map(String::valueOf).collect(Collectors.toSet())),
                    error -> storeKeysOfOthers.remove(master));
        }
        return listing.compose(listed -> {
            var known = new HashSet<String>();
            listed.forEach(id -> known.add(String.valueOf(id)));
            // A slow response must not erase what a later request has confirmed.
            var all = confirmed.computeIfAbsent(master, unused -> ConcurrentHashMap.newKeySet());
            all.addAll(known);
            return Future.join(ids.stream()
                    .filter(id -> !known.contains(id))
                    .flatMap(id -> ring
                            .exportKey(id)
                            .map(key -> client.put(master, path, key, TIMEOUT).andThen(sent -> {
                                if (sent.succeeded()) {
                                    all.add(id);
                                } else {
                                    all.remove(id);
                                }
                            }))
                            .stream())
                    .toList());
        });
    }
}
