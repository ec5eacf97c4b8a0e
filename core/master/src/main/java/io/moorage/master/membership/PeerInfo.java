package io.moorage.master.membership;

import io.moorage.api.ClusterId;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.MasterClientOptions;
import io.moorage.master.peers.PeerClient;
import io.moorage.master.peers.Peers;
import io.moorage.protocol.api.PeerApi;
import io.moorage.trust.MasterTrust;
import io.netty.handler.ssl.NotSslRecordException;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a master reports to other masters about itself.
 *
 * @param members empty while the master is waiting to be added
 */
public record PeerInfo(
        ClusterId clusterId, MasterAddress address, List<MasterAddress> members, Set<String> capabilities) {
    static final String PATH = PeerApi.GET_PEER.path();

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
    private static final int ROUNDS_PER_WARNING = 60;
    private static final Logger LOG = LoggerFactory.getLogger(PeerInfo.class);

    public PeerInfo {
        members = List.copyOf(members);
        capabilities = Set.copyOf(capabilities);
    }

    /** This master's report; empty until its registry has started. */
    public static Optional<PeerApi.Peer> describe(Peers peers) {
        return peers.clusterId()
                .map(id -> new PeerApi.Peer(
                        id.value(),
                        peers.self().toString(),
                        peers.isMember() ? peers.addresses() : List.of(),
                        List.copyOf(PreviousRelease.advertisedByMaster())));
    }

    /**
     * Returns the report of the first master that is a member of a cluster. If one is required, retries until a master
     * responds, and fails only if all of them reject this master.
     */
    public static Optional<PeerInfo> discover(
            List<MasterAddress> masters, Optional<MasterTrust> trust, boolean required) throws IOException {
        var vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        var client = new PeerClient(vertx, MasterClientOptions.of(trust));
        try {
            for (int round = 0; ; round++) {
                var errors = new ArrayList<IOException>();
                var found = firstMember(client, masters, errors);
                // Even where no member is expected, a slow one must not be taken for an absent one at once.
                boolean slow =
                        round == 0 && errors.stream().anyMatch(error -> cause(error) instanceof TimeoutException);
                if (found.isPresent() && PreviousRelease.isOlder(found.get().capabilities())) {
                    throw new IOException(PreviousRelease.tooOld(
                            "Cannot join the cluster: master " + found.get().address()));
                }
                if (found.isPresent() || !(required || slow)) {
                    return found;
                }
                var reasons = errors.stream().map(IOException::getMessage).collect(Collectors.joining(" "));
                if (errors.stream().allMatch(PeerInfo::isRejection)) {
                    throw new IOException(
                            "Cannot join the cluster. %s Name another running master that has the same version and cluster secret."
                                    .formatted(reasons));
                }
                if (required && round % ROUNDS_PER_WARNING == 0) {
                    LOG.warn("Cannot join the cluster yet; retrying. {}", reasons);
                }
                Thread.sleep(RETRY_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while joining the cluster.", e);
        } finally {
            client.close().eventually(vertx::close);
        }
    }

    private static Optional<PeerInfo> firstMember(
            PeerClient client, List<MasterAddress> masters, List<IOException> errors) {
        for (var master : masters) {
            try {
                var info = fetch(client, master);
                if (!info.members().isEmpty()) {
                    return Optional.of(info);
                }
                errors.add(new IOException("Master %s is itself waiting to be added.".formatted(master)));
            } catch (IOException e) {
                errors.add(e);
            }
        }
        return Optional.empty();
    }

    /** Whether the other side has another secret or no TLS, or rejects the request; waiting changes none of these. */
    private static boolean isRejection(IOException error) {
        var cause = cause(error);
        return cause instanceof GeneralSecurityException
                || cause instanceof NotSslRecordException
                || cause instanceof PeerClient.RejectedException
                || (cause instanceof SSLException
                        && String.valueOf(cause.getMessage()).contains("fatal alert"));
    }

    /** Whether the other side responds, but has not opened its registry yet. */
    static boolean isStarting(Exception error) {
        return cause(error) instanceof PeerClient.UnavailableException;
    }

    private static Throwable cause(Throwable error) {
        return error.getCause() == null ? error : cause(error.getCause());
    }

    /** Requests another master's report. Blocks. */
    static PeerInfo fetch(PeerClient client, MasterAddress master) throws IOException {
        try {
            return client.get(master, PATH, TIMEOUT)
                    .map(Buffer::toJsonObject)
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
            if (isStarting(e)) {
                throw new IOException("Master %s is still starting.".formatted(master), e);
            }
            throw new IOException(
                    "No valid response from %s (%s)."
                            .formatted(
                                    master,
                                    Objects.requireNonNullElse(e.getCause(), e).getMessage()),
                    e);
        }
    }

    static List<String> strings(JsonObject json, String field) {
        return json.getJsonArray(field, new JsonArray()).stream()
                .map(String.class::cast)
                .toList();
    }
}
