package io.moorage.endpoints;

import io.moorage.api.cluster.RelayMark;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Who counts as the owner of a server without showing a credential. The server's handlers ask with {@link #sent}. */
public enum LocalOwner {
    /** The cluster has a secret. */
    NOBODY,
    /** A direct loopback connection from the server's user, from root, or from the user who started the server with sudo. */
    UNIX_USER,
    /** The operator has passed {@code --insecure-listen}. */
    EVERYBODY;

    private static final AttributeKey<Peer> PEER = AttributeKey.valueOf("moorage.peer");
    private static final List<String> PROXY_HEADERS = List.of(RelayMark.HEADER, "Forwarded", "X-Forwarded-For");

    /** The user agents of Docker, containerd and Podman. They pull as root, and follow a registry's redirects. */
    private static final Pattern IMAGE_PULLER = Pattern.compile("(docker|containerd|containers|libpod)/");

    /** A lookup takes microseconds. Vert.x' workers are shared with slow tasks, which must not delay new connections. */
    private static final Executor LOOKUPS = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("peer-users").factory());

    /**
     * What is known of a connection's client.
     *
     * @param uid present for a direct loopback connection
     * @param refusal why the client is not the owner; empty if it is
     */
    private record Peer(OptionalInt uid, Optional<String> refusal) {
        static final Peer TRUSTED = new Peer(OptionalInt.empty(), Optional.empty());
        static final Peer UNCHECKED = refused("the cluster has a secret");
        static final Peer RELAYED = refused("the request came through a proxy");

        static Peer refused(String cause) {
            return new Peer(OptionalInt.empty(), Optional.of(cause));
        }
    }

    public static LocalOwner of(boolean hasSecret, boolean insecureListen) {
        return hasSecret ? NOBODY : insecureListen ? EVERYBODY : UNIX_USER;
    }

    /** Returns whether the request is the owner's. One with a token is not. A password does not count, as a Mesos framework may send one that no flag requires. */
    public static boolean sent(HttpServerRequest request) {
        return refusal(request).isEmpty();
    }

    /** Returns why the request is not the owner's, as a clause. */
    public static Optional<String> refusal(HttpServerRequest request) {
        return BearerTokens.isPresented(request.getHeader("authorization"))
                ? Optional.of("the request has a token, which decides its rights")
                : peer(request).refusal();
    }

    /** Returns why a call on another port of the server is not that of its {@link #UNIX_USER}, as a clause. */
    public static Optional<String> refusal(
            InetSocketAddress client, InetSocketAddress server, Predicate<String> hasHeader) {
        return (PROXY_HEADERS.stream().anyMatch(hasHeader) ? Peer.RELAYED : lookUp(client, server)).refusal();
    }

    /** Returns the Unix user of a request that came directly over loopback, if the server looks users up. */
    public static OptionalInt uid(HttpServerRequest request) {
        return peer(request).uid();
    }

    private static Peer peer(HttpServerRequest request) {
        var peer = channel(request).attr(PEER).get();
        if (peer == null) {
            return Peer.UNCHECKED;
        }
        return peer.uid().isPresent() && isRelayed(request) ? Peer.RELAYED : peer;
    }

    private static boolean isRelayed(HttpServerRequest request) {
        return PROXY_HEADERS.stream().anyMatch(request.headers()::contains)
                || IMAGE_PULLER
                        .matcher(Objects.toString(request.getHeader("user-agent"), ""))
                        .lookingAt();
    }

    /** Returns a handler that identifies the client of each connection before {@code next} gets its first request. */
    public Handler<HttpServerRequest> before(Handler<HttpServerRequest> next) {
        return switch (this) {
            case NOBODY -> next;
            case EVERYBODY ->
                request -> {
                    channel(request).attr(PEER).set(Peer.TRUSTED);
                    next.handle(request);
                };
            case UNIX_USER -> {
                // Loads the native library while the server starts. A failure recurs in each lookup, which reports it.
                LOOKUPS.execute(PeerSocket::ownUid);
                yield request -> identify(request, next);
            }
        };
    }

    /** This waits for a request, because a relay marks its socket only after it has connected. */
    private static void identify(HttpServerRequest request, Handler<HttpServerRequest> next) {
        var channel = channel(request);
        if (channel.hasAttr(PEER)) {
            next.handle(request);
            return;
        }
        var context = Vertx.currentContext();
        var client = (InetSocketAddress) channel.remoteAddress();
        var server = (InetSocketAddress) channel.localAddress();
        request.pause();
        LOOKUPS.execute(() -> {
            var peer = lookUp(client, server);
            context.runOnContext(done -> {
                // The addresses of a closed connection may already be those of another user's connection.
                if (channel.isActive()) {
                    channel.attr(PEER).set(peer);
                    request.resume();
                    next.handle(request);
                }
            });
        });
    }

    private static Peer lookUp(InetSocketAddress client, InetSocketAddress server) {
        if (!client.getAddress().isLoopbackAddress()) {
            return Peer.refused("the connection is not from a loopback address");
        }
        try {
            var socket = PeerSocket.find(client, server);
            if (socket.relayed()) {
                return Peer.RELAYED;
            }
            return new Peer(
                    OptionalInt.of(socket.uid()),
                    isOwner(socket.uid(), PeerSocket.ownUid(), System.getenv("SUDO_UID"))
                            ? Optional.empty()
                            : Optional.of("the Unix user %s does not own this cluster"
                                    .formatted(Integer.toUnsignedString(socket.uid()))));
        } catch (IOException | LinkageError e) {
            return Peer.refused("the Unix user of the connection cannot be found: " + e.getMessage());
        }
    }

    /** Root can read the server's key anyway. */
    static boolean isOwner(int uid, int serverUid, @Nullable String sudoUid) {
        return uid == serverUid
                || uid == 0
                || (serverUid == 0 && Integer.toUnsignedString(uid).equals(sudoUid));
    }

    private static Channel channel(HttpServerRequest request) {
        return ((ConnectionBase) request.connection()).channel();
    }
}
