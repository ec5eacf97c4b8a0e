package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Streams one request to an instance, and its response back. Both sides present HTTP/1.1 messages, whatever their protocol.
 * Confined to the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write ends the connection, which its handler reports.
final class Exchange {
    /** A client that closed its half has usually left, which only a write can reveal. */
    private static final long HALF_CLOSED_STREAM_MILLIS = 30_000;

    /** The silence after which the proxy passes on a half-close, or sends status 100 in place of the instance. */
    private static final long GRACE_MILLIS = 500;

    private final ClientSide client;
    private final RequestHead request;
    private final Lease lease;
    private final ConnectionPool pool;
    private final RequestLog.Entry logged;
    private @Nullable Attempt instance;

    /** The informational response whose end the decoder has yet to report. */
    private @Nullable HttpResponse interim;

    /** The latest instance, and why the latest attempt failed. Only the log shows them. */
    private Service.@Nullable Backend target;

    private String failure = "No instance was left.";

    private Body body = Body.NOT_STARTED;
    /** Whether the lease has yet to name an instance. */
    private boolean waiting;

    private boolean requestSent;
    private boolean repeated;
    private boolean unflushed;
    private boolean instanceReusable;
    private boolean clientReusable;
    private boolean continued;
    private boolean halfClosePassed;
    private boolean done;

    /** @param channel takes the request, and applies back pressure to the response */
    private record Attempt(InstanceSide connection, Channel channel) {}

    /** How the client recognizes the end of the response. */
    private enum Body {
        NOT_STARTED,
        SIZED,
        CHUNKED,
        UNTIL_CLOSE
    }

    Exchange(ClientSide client, RequestHead request, Lease lease, ConnectionPool pool, RequestLog.Entry logged) {
        this.logged = logged;
        this.client = client;
        this.request = request;
        this.lease = lease;
        this.pool = pool;
    }

    /**
     * A pooled connection may turn out to be closed. Like HAProxy's {@code http-reuse safe}, that risk is taken only if
     * somebody can handle it: the proxy by repeating the request, or a client that reused a connection itself.
     */
    void start(boolean firstOfClient) {
        connect(request.repeatable() || !firstOfClient);
    }

    private void connect(boolean mayReuse) {
        waiting = true;
        lease.next(client.loop(), backend -> connect(backend, mayReuse), rejection -> {
            failure = rejection.status() == 503 ? String.valueOf(rejection.getMessage()) : failure;
            fail(rejection);
        });
    }

    private void connect(Service.Backend backend, boolean mayReuse) {
        waiting = false;
        client.restartTimeouts();
        target = backend;
        logged.release = backend.release();
        if (request.authority().isEmpty()) {
            request.message().headers().set(HttpHeaderNames.HOST, address(backend));
        }
        // A server that accepts WebSockets beside HTTP/2 does so with HTTP/1.
        var address =
                request.webSocket() ? new Service.Backend(backend.key(), backend.host(), backend.port()) : backend;
        var pooled = mayReuse ? pool.take(address) : Optional.<InstanceSide>empty();
        if (pooled.isPresent()) {
            send(pooled.get());
            return;
        }
        pool.open(address, this::send, cause -> {
            noteFailure("did not accept the connection (%s)".formatted(cause));
            lease.failed();
            if (!done) {
                connect(mayReuse);
            }
        });
    }

    private static String address(Service.Backend backend) {
        return (backend.host().contains(":") ? "[" + backend.host() + "]" : backend.host()) + ":" + backend.port();
    }

    private void noteFailure(String cause) {
        failure = "The instance at %s %s.".formatted(address(Objects.requireNonNull(target)), cause);
    }

    private void send(InstanceSide connection) {
        if (done) {
            connection.close();
            return;
        }
        var channel = connection.attach(this, request.isHead());
        instance = new Attempt(connection, channel);
        channel.write(request.message());
        if (requestSent) {
            channel.write(LastHttpContent.EMPTY_LAST_CONTENT);
        }
        unflushed = true;
        client.progress();
    }

    boolean waiting() {
        return waiting;
    }

    boolean requestSent() {
        return requestSent;
    }

    boolean acceptsBody() {
        return !requestSent && instance != null && (instance.channel().isWritable() || !request.hasBody());
    }

    void requestPart(HttpContent part) {
        if (part.decoderResult().isFailure()) {
            part.release();
            fail(400, "The body of the request is malformed.");
            return;
        }
        if (request.hasBody()) {
            logged.uploaded();
        }
        if (part instanceof LastHttpContent last) {
            ForwardedHeaders.rewriteRequestTrailers(last.trailingHeaders());
            requestSent = true;
        }
        unflushed = true;
        Objects.requireNonNull(instance).channel().write(part);
    }

    void flushRequest() {
        if (unflushed && instance != null) {
            unflushed = false;
            instance.channel().flush();
        }
    }

    void instanceWritable() {
        client.progress();
    }

    void clientWritable() {
        if (instance != null) {
            instance.channel().config().setAutoRead(true);
        }
    }

    void responsePart(HttpObject part) {
        if (part.decoderResult().isFailure() || (part instanceof HttpResponse head && !isValid(head))) {
            ReferenceCountUtil.release(part);
            Objects.requireNonNull(instance).connection().close();
            instanceFailed("The response of the service is malformed.", "sent a malformed response");
        } else if (part instanceof HttpResponse head) {
            if (head.status().code() < 200) {
                interim = head;
            } else {
                respond(head);
            }
        } else if (interim != null) {
            ReferenceCountUtil.release(part);
            inform(interim);
        } else if (part instanceof LastHttpContent last) {
            logged.received(last.trailingHeaders());
            client.write(part);
            end(instanceReusable && requestSent && !halfClosePassed);
            client.exchangeEnded(clientReusable);
        } else {
            client.write(part);
        }
        if (instance != null && !client.isWritable()) {
            instance.channel().config().setAutoRead(false);
        }
    }

    void flushResponse() {
        client.flush();
    }

    private boolean isValid(HttpResponse head) {
        int status = head.status().code();
        boolean upgrades = request.webSocket()
                && HttpHeaderValues.WEBSOCKET.contentEqualsIgnoreCase(
                        head.headers().get(HttpHeaderNames.UPGRADE));
        return HttpCodecs.isHttp1(head)
                && HttpCodecs.hasPlainFraming(head)
                && status >= 100
                && status <= 999
                && (status != 101 || upgrades);
    }

    private void inform(HttpResponse head) {
        interim = null;
        var response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, head.status());
        ForwardedHeaders.removeHopByHop(response.headers().set(head.headers()));
        if (head.status().code() == 101) {
            logged.responded();
            ForwardedHeaders.upgrade(response.headers());
            lease.addHeaders(response.headers());
            client.write(response);
            var channel = Objects.requireNonNull(instance).connection().upgrade();
            instance = null;
            done = true;
            client.upgrade(channel, lease);
        } else if (request.http11() && !(continued && head.status().code() == 100)) {
            continued |= head.status().code() == 100;
            client.write(response);
        }
    }

    private void respond(HttpResponse head) {
        var headers = head.headers();
        logged.responded();
        logged.received(headers);
        boolean sized =
                request.isHead() || HttpCodecs.isBodiless(head) || headers.contains(HttpHeaderNames.CONTENT_LENGTH);
        instanceReusable = HttpUtil.isKeepAlive(head)
                && (sized || headers.contains(HttpHeaderNames.TRANSFER_ENCODING))
                && !request.webSocket()
                && !authenticatesConnection();
        body = sized ? Body.SIZED : request.http11() ? Body.CHUNKED : Body.UNTIL_CLOSE;
        clientReusable = request.keepAlive() && requestSent && body != Body.UNTIL_CLOSE && !request.webSocket();
        ForwardedHeaders.removeHopByHop(headers);
        lease.addHeaders(headers);
        if (body == Body.CHUNKED) {
            headers.set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        clientReusable =
                client.writeHead(head.setProtocolVersion(HttpVersion.HTTP_1_1), clientReusable, request.http11());
    }

    /** With these schemes, the next request on the connection would act as this user. */
    private boolean authenticatesConnection() {
        var credentials = request.message().headers().get(HttpHeaderNames.AUTHORIZATION);
        return credentials != null
                && (credentials.regionMatches(true, 0, "NTLM", 0, 4)
                        || credentials.regionMatches(true, 0, "Negotiate", 0, 9));
    }

    /** The connection ended before the response did. The instance may have acted on the request. */
    void instanceFailed(String message, String cause) {
        noteFailure(halfClosePassed ? cause + ", after the client had closed its side" : cause);
        boolean stale = instance != null && instance.connection().stale();
        boolean refused = instance != null && instance.connection().refused();
        instance = null;
        interim = null;
        if (body != Body.NOT_STARTED || halfClosePassed) {
            fail(502, message);
        } else if (request.repeatable() && !repeated) {
            repeated = true;
            lease.spareLastInstance();
            if (!stale) {
                lease.failed();
            }
            connect(false);
        } else if (stale || refused) {
            if (!stale) {
                lease.failed();
            }
            // The client sees what it would see without a proxy.
            if (!client.leaveToClient(refused)) {
                fail(502, message);
            }
            abort();
        } else {
            fail(502, message);
        }
    }

    /** Either side of a gRPC call may be silent for long, even before the response begins. The client sets a deadline. */
    boolean isGrpcCall() {
        return target != null
                && target.http2()
                && Grpc.isCall(request.message().headers().get(HttpHeaderNames.CONTENT_TYPE));
    }

    /** Applies the timeout of the side that is due to send. */
    void tick(long idleMillis, ProxyConfig.Timeouts timeouts, boolean halfClosed) {
        if (body == Body.NOT_STARTED && acceptsBody() && !isGrpcCall()) {
            if (idleMillis > timeouts.client().toMillis()) {
                fail(408, "The body of the request did not arrive in time.");
            } else if (idleMillis > GRACE_MILLIS && !continued && HttpUtil.is100ContinueExpected(request.message())) {
                continued = true;
                client.write(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
                client.flush();
            }
        } else if (idleMillis > silenceMillisMax(timeouts, halfClosed)) {
            noteFailure("sent nothing for %d s".formatted(idleMillis / 1_000));
            logged.responded();
            fail(504, "The service did not respond in time.");
        } else if (halfClosed && idleMillis > GRACE_MILLIS && instance != null && !halfClosePassed) {
            // Only the instance knows whether to respond, or to cancel a long poll whose client has left.
            halfClosePassed = instance.connection().finishOutput();
            logged.clientLeft = halfClosePassed;
        }
    }

    private long silenceMillisMax(ProxyConfig.Timeouts timeouts, boolean halfClosed) {
        if (body == Body.CHUNKED || body == Body.UNTIL_CLOSE || isGrpcCall()) {
            return halfClosed ? HALF_CLOSED_STREAM_MILLIS : ProxyConfig.Timeouts.SILENCE_MILLIS;
        }
        return halfClosed ? timeouts.halfClosedMillis() : timeouts.server().toMillis();
    }

    /** Responds with an error, or cuts the response short in a way that the client notices. */
    void fail(int status, String message) {
        fail(new Rejection(status, message));
    }

    private void fail(Rejection rejection) {
        if (rejection.status() >= 500) {
            logged.cause = failure;
        }
        abort();
        if (body == Body.NOT_STARTED) {
            client.reject(rejection, false, request.http11());
        } else {
            client.cutShort(rejection, body == Body.UNTIL_CLOSE);
        }
    }

    void abort() {
        end(false);
    }

    private void end(boolean reusable) {
        done = true;
        lease.release();
        if (instance != null && reusable) {
            instance.connection().release();
        } else if (instance != null) {
            instance.connection().close();
        }
        instance = null;
    }
}
