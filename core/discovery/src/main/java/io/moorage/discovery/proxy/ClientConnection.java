package io.moorage.discovery.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP/1 connection of a client. It serves requests one after the other, and reads only what it can pass on. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
final class ClientConnection extends ClientSide {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    /** Reading stops at this many waiting message parts; those of the current buffer still follow. */
    private static final int QUEUED_MAX = 4;

    /** A client that has closed its half has usually left, and must not keep its place in a queue. */
    private static final long HALF_CLOSED_WAIT_MILLIS = 500;

    private final ProxyConfig.Timeouts timeouts;
    private final HttpCodecs.RequestDecoder decoder = new HttpCodecs.RequestDecoder();
    private final HttpCodecs.ResponseEncoder encoder = new HttpCodecs.ResponseEncoder();
    private final Queue<Object> queue = new ArrayDeque<>();
    private State state = State.OPEN;
    private boolean first = true;
    private boolean inputClosed;
    private boolean draining;
    private long headMillis;

    private enum State {
        OPEN,
        /** The last response is being sent. */
        CLOSING,
        /** It has been sent; the proxy waits for the client to close. */
        LINGERING,
        /** Closed, or handed to a {@link Tunnel} or an {@link Http2ClientConnection}. */
        ENDED
    }

    ClientConnection(Channel channel, Setup setup) {
        super(channel, setup);
        timeouts = setup.timeouts();
    }

    void install() {
        channel.pipeline().addLast(new Http2Preface(this::switchToHttp2), decoder, encoder, this);
        if (setup.client().tls()) {
            channel.pipeline()
                    .addFirst(
                            new CloseNotifyDelay(() -> !decoder.inMessage() && (exchange != null || !queue.isEmpty())));
        }
    }

    private void switchToHttp2() {
        if (state == State.OPEN) {
            state = State.ENDED;
            channel.pipeline().remove(decoder).remove(encoder).remove(this);
            var connection = new Http2ClientConnection(channel, setup);
            connection.install();
            if (draining) {
                connection.drain();
            }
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
        LOG.debug("The connection of {} failed.", setup.client().address(), cause);
        leave(State.ENDED);
        channel.close();
    }

    @Override
    void consumeInput() {
        if (state != State.OPEN) {
            return;
        }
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
        begin(request, wasFirst, false);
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

    @Override
    boolean writeHead(HttpResponse response, boolean reusable, boolean http11) {
        boolean staysOpen = reusable && !draining;
        if (!staysOpen) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        } else if (!http11) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
        }
        write(response);
        logStatus(response.status().code());
        return staysOpen;
    }

    @Override
    void cutShort(Rejection cause, boolean endsWithConnection) {
        if (endsWithConnection) {
            reset();
        } else {
            exchangeEnded(false);
        }
    }

    @Override
    boolean leaveToClient(boolean refused) {
        exchangeEnded(false);
        return true;
    }

    @Override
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

    /** Begins with the bytes that the client sent early. */
    @Override
    void upgrade(Channel instance, Lease lease) {
        exchange = null;
        state = State.ENDED;
        logStatus(101);
        logRequest();
        channel.pipeline().remove(this).remove(encoder);
        while (!queue.isEmpty()) {
            instance.write(queue.remove());
        }
        Tunnel.join(channel, instance, lease, timeouts, inputClosed);
    }

    private void reset() {
        leave(State.ENDED);
        Sockets.reset(channel);
    }

    private void leave(State next) {
        state = next;
        idleMillis = 0;
        abandonExchange();
        while (!queue.isEmpty()) {
            ReferenceCountUtil.release(queue.remove());
        }
    }
}
