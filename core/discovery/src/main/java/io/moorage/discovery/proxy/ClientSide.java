package io.moorage.discovery.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Where requests come from: an HTTP/1 connection or an HTTP/2 stream. It has one {@link Exchange} at a time. */
abstract class ClientSide extends ChannelInboundHandlerAdapter {
    /** How long a client may send on after its response. An earlier reset could make it lose that response. */
    static final long LINGER_MILLIS = 2_000;

    /** A busy client first learns that the connection will close, so no request is lost. */
    static final long DRAIN_IDLE_MILLIS = 1_000;

    final Channel channel;
    final Setup setup;

    @Nullable
    Exchange exchange;

    long idleMillis;

    private RequestLog.@Nullable Entry logged;
    private boolean advancing;
    private boolean advanceAgain;

    /** What all requests of a connection share. */
    record Setup(
            ForwardedHeaders.Client client,
            Router router,
            ConnectionPool pool,
            ProxyConfig.Timeouts timeouts,
            RequestLog log) {}

    ClientSide(Channel channel, Setup setup) {
        this.channel = channel;
        this.setup = setup;
    }

    /** Passes on as much of the waiting input as the exchange accepts. */
    abstract void consumeInput();

    /** Returns whether the connection stays open after this response, which it also tells the client. */
    abstract boolean writeHead(HttpResponse response, boolean reusable, boolean http11);

    abstract void exchangeEnded(boolean staysOpen);

    /** Ends a response early, in a way that the client notices. */
    abstract void cutShort(Rejection cause, boolean endsWithConnection);

    /**
     * Gives no response, so that the client applies its own rules for repeating. Returns false if that is impossible.
     *
     * @param refused whether the instance has stated that it did not act on the request
     */
    abstract boolean leaveToClient(boolean refused);

    /** Continues as a WebSocket. */
    abstract void upgrade(Channel instance, Lease lease);

    @Override
    public final void channelReadComplete(ChannelHandlerContext context) {
        advance();
    }

    @Override
    public final void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            if (exchange != null) {
                exchange.clientWritable();
            }
            progress();
        }
    }

    /** Restarts the timeouts and continues with the waiting input. */
    final void progress() {
        idleMillis = 0;
        advance();
    }

    /** Writes and callbacks of an exchange lead back here, so a nested call only repeats the outer one. */
    final void advance() {
        advanceAgain = true;
        if (advancing) {
            return;
        }
        advancing = true;
        try {
            while (advanceAgain) {
                advanceAgain = false;
                consumeInput();
            }
        } finally {
            advancing = false;
        }
    }

    /** @param first whether the client could not handle the failure of a pooled connection */
    final void begin(HttpRequest request, boolean first, boolean http2) {
        var entry = new RequestLog.Entry(setup.client().address());
        logged = entry;
        entry.method = request.method().name();
        RequestHead head = null;
        try {
            head = RequestHead.of(request, http2);
            entry.host = head.host();
            entry.uri = head.uri();
            var lease = setup.router().route(head, setup.client(), entry);
            exchange = new Exchange(this, head, lease, setup.pool(), entry);
            exchange.start(first);
        } catch (Rejection rejection) {
            ReferenceCountUtil.release(request);
            boolean reusable = head != null && head.keepAlive() && !head.hasBody() && !head.webSocket();
            reject(rejection, reusable, head == null || head.http11());
        }
    }

    void reject(Rejection rejection, boolean reusable, boolean http11) {
        exchangeEnded(writeHead(rejection.response(), reusable, http11));
    }

    final boolean isWaiting() {
        return exchange != null && exchange.waiting();
    }

    final Executor loop() {
        return channel.eventLoop();
    }

    final void restartTimeouts() {
        idleMillis = 0;
    }

    final boolean isWritable() {
        return channel.isWritable();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
    void write(HttpObject part) {
        idleMillis = 0;
        channel.write(part, channel.voidPromise());
    }

    final void flush() {
        channel.flush();
    }

    final void logStatus(int status) {
        if (logged != null) {
            logged.status = status;
        }
    }

    final void logRequest() {
        if (logged != null) {
            setup.log().add(logged);
            logged = null;
        }
    }

    /** Logs the request, and cancels it at the instance unless it is complete. */
    final void abandonExchange() {
        logRequest();
        if (exchange != null) {
            exchange.abort();
            exchange = null;
        }
    }
}
