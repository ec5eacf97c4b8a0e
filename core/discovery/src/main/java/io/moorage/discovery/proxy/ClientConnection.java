package io.moorage.discovery.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP connection of a client. It serves requests one after the other, and reads only what it can pass on. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
final class ClientConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    /** Reading stops at this many waiting message parts; those of the current buffer still follow. */
    private static final int QUEUED_MAX = 4;

    /** Closing with unread input would reset the connection, and the client could lose the response. */
    private static final long LINGER_MILLIS = 2_000;

    /** A busy client learns from its next response that the connection closes, so no request is lost. */
    private static final long DRAIN_IDLE_MILLIS = 1_000;

    /** A client that has closed its half has usually left, and must not keep its place in a queue. */
    private static final long HALF_CLOSED_WAIT_MILLIS = 500;

    private final Channel channel;
    private final ForwardedHeaders.Client client;
    private final Router router;
    private final ConnectionPool pool;
    private final ProxyConfig.Timeouts timeouts;
    private final RequestLog log;
    private final HttpCodecs.RequestDecoder decoder = new HttpCodecs.RequestDecoder();
    private final HttpCodecs.ResponseEncoder encoder = new HttpCodecs.ResponseEncoder();
    private final Queue<Object> queue = new ArrayDeque<>();
    private @Nullable Exchange exchange;
    private RequestLog.@Nullable Entry logged;
    private State state = State.OPEN;
    private boolean first = true;
    private boolean inputClosed;
    private boolean draining;
    private boolean advancing;
    private boolean advanceAgain;
    private long idleMillis;
    private long headMillis;

    private enum State {
        OPEN,
        /** The last response is being sent. */
        CLOSING,
        /** It has been sent; the proxy waits for the client to close. */
        LINGERING,
        /** Closed, or handed to a {@link Tunnel}. */
        ENDED
    }

    ClientConnection(
            Channel channel,
            ForwardedHeaders.Client client,
            Router router,
            ConnectionPool pool,
            ProxyConfig.Timeouts timeouts,
            RequestLog log) {
        this.log = log;
        this.channel = channel;
        this.client = client;
        this.router = router;
        this.pool = pool;
        this.timeouts = timeouts;
    }

    void install() {
        channel.pipeline().addLast(decoder, encoder, this);
        if (client.tls()) {
            channel.pipeline()
                    .addFirst(
                            new CloseNotifyDelay(() -> !decoder.inMessage() && (exchange != null || !queue.isEmpty())));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (state != State.OPEN) {
            ReferenceCountUtil.release(message);
        } else if (queue.add(message) && queue.size() >= QUEUED_MAX) {
            channel.config().setAutoRead(false);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        advance();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            if (exchange != null) {
                exchange.clientWritable();
            }
            progress();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == Listener.Signal.TICK) {
            tick();
        } else if (event == Listener.Signal.DRAIN) {
            draining = true;
        } else if (event instanceof ChannelInputShutdownEvent) {
            inputClosed = true;
            advance();
        } else if (event instanceof ChannelOutputShutdownEvent && state == State.CLOSING) {
            state = State.LINGERING;
            idleMillis = 0;
        }
        if (state == State.LINGERING && inputClosed) {
            channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        leave(State.ENDED);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("The connection of {} failed.", client.address(), cause);
        leave(State.ENDED);
        channel.close();
    }

    /** Restarts the timeouts and continues with the waiting input. */
    void progress() {
        idleMillis = 0;
        advance();
    }

    /** Writes and callbacks of an exchange lead back here, so a nested call only repeats the outer one. */
    private void advance() {
        advanceAgain = true;
        if (advancing) {
            return;
        }
        advancing = true;
        try {
            while (advanceAgain && state == State.OPEN) {
                advanceAgain = false;
                consumeQueue();
            }
        } finally {
            advancing = false;
        }
    }

    private void consumeQueue() {
        while (!queue.isEmpty() && (exchange == null ? channel.isWritable() : exchange.acceptsBody())) {
            idleMillis = 0;
            var message = queue.remove();
            if (exchange != null) {
                exchange.requestPart((HttpContent) message);
            } else if (message instanceof HttpRequest request) {
                begin(request);
            } else {
                ReferenceCountUtil.release(message); // The end of a rejected request.
            }
        }
        if (exchange != null) {
            exchange.flushRequest();
        }
        if (state != State.OPEN) {
            return;
        }
        if (!inputClosed || !queue.isEmpty()) {
            // Reading on reveals a client that leaves while its request waits.
            channel.config().setAutoRead(queue.isEmpty() || (isWaiting() && !inputClosed && queue.size() < QUEUED_MAX));
        } else if (exchange == null) {
            exchangeEnded(false);
        } else if (!exchange.requestSent()) {
            exchange.fail(400, "The body of the request is incomplete.");
        }
    }

    private void begin(HttpRequest request) {
        boolean wasFirst = first;
        first = false;
        headMillis = 0;
        encoder.expect(request.method().equals(HttpMethod.HEAD));
        var entry = new RequestLog.Entry(client.address());
        logged = entry;
        entry.method = request.method().name();
        RequestHead head = null;
        try {
            head = RequestHead.of(request);
            entry.host = head.host();
            entry.uri = head.uri();
            exchange = new Exchange(this, head, router.route(head, client, entry), pool);
            exchange.start(wasFirst);
        } catch (Rejection rejection) {
            ReferenceCountUtil.release(request);
            boolean reusable = head != null && head.keepAlive() && !head.hasBody() && !head.webSocket();
            reject(rejection, reusable, head == null || head.http11());
        }
    }

    private void tick() {
        idleMillis += Listener.TICK_MILLIS;
        if (state == State.LINGERING) {
            if (idleMillis > LINGER_MILLIS) {
                channel.close();
            }
        } else if (state != State.OPEN || !channel.isWritable()) {
            if (idleMillis > timeouts.client().toMillis()) {
                reset();
            }
        } else if (isWaiting()) {
            idleMillis = inputClosed ? idleMillis : 0;
            if (idleMillis > HALF_CLOSED_WAIT_MILLIS) {
                reset();
            }
        } else if (exchange != null) {
            exchange.tick(idleMillis, timeouts, inputClosed && queue.isEmpty());
        } else if (decoder.inMessage()) {
            headMillis += Listener.TICK_MILLIS;
            if (headMillis > timeouts.client().toMillis()) {
                encoder.expect(false);
                reject(new Rejection(408, "The headers of the request did not arrive in time."), false, true);
            }
        } else if (idleMillis
                > (draining
                        ? DRAIN_IDLE_MILLIS
                        : first ? timeouts.client().toMillis() : ProxyConfig.Timeouts.SILENCE_MILLIS)) {
            Sockets.closeAfterFlush(channel);
            leave(State.ENDED);
        }
    }

    private boolean isWaiting() {
        return exchange != null && exchange.waiting();
    }

    Executor loop() {
        return channel.eventLoop();
    }

    void restartTimeouts() {
        idleMillis = 0;
    }

    boolean isWritable() {
        return channel.isWritable();
    }

    /** Returns whether the connection stays open after this response, which it also tells the client. */
    boolean writeHead(HttpResponse response, boolean reusable, boolean http11) {
        boolean staysOpen = reusable && !draining;
        if (!staysOpen) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        } else if (!http11) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
        }
        write(response);
        if (logged != null) {
            logged.status = response.status().code();
        }
        return staysOpen;
    }

    void logFailure(String cause) {
        if (logged != null) {
            logged.cause = cause;
        }
    }

    private void logRequest() {
        if (logged != null) {
            log.add(logged);
            logged = null;
        }
    }

    void write(Object part) {
        idleMillis = 0;
        channel.write(part, channel.voidPromise());
    }

    void flush() {
        channel.flush();
    }

    void reject(Rejection rejection, boolean reusable, boolean http11) {
        exchangeEnded(writeHead(rejection.response(), reusable, http11));
    }

    void exchangeEnded(boolean staysOpen) {
        exchange = null;
        logRequest();
        if (staysOpen) {
            channel.flush();
            advance();
        } else if (state == State.OPEN) {
            leave(State.CLOSING);
            channel.config().setAutoRead(true);
            Sockets.finishOutput(channel);
        }
    }

    /** Continues as a WebSocket, beginning with the bytes that the client sent early. */
    void upgrade(Channel instance, Lease lease) {
        exchange = null;
        state = State.ENDED;
        if (logged != null) {
            logged.status = 101;
        }
        logRequest();
        channel.pipeline().remove(this).remove(encoder);
        while (!queue.isEmpty()) {
            instance.write(queue.remove());
        }
        Tunnel.join(channel, instance, lease, timeouts, inputClosed);
    }

    void reset() {
        leave(State.ENDED);
        Sockets.reset(channel);
    }

    private void leave(State next) {
        state = next;
        logRequest();
        idleMillis = 0;
        if (exchange != null) {
            exchange.abort();
            exchange = null;
        }
        while (!queue.isEmpty()) {
            ReferenceCountUtil.release(queue.remove());
        }
    }
}
