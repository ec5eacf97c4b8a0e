package io.moorage.discovery.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.util.ReferenceCountUtil;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An HTTP/1 connection to an instance. */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class InstanceConnection extends ChannelInboundHandlerAdapter implements InstanceSide {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceConnection.class);

    private final Channel channel;
    private final HttpCodecs.ResponseDecoder decoder = new HttpCodecs.ResponseDecoder();
    private final Consumer<InstanceSide> pool;
    private @Nullable Exchange exchange;
    private boolean returning;
    private boolean reused;

    InstanceConnection(Channel channel, Consumer<InstanceSide> pool) {
        this.channel = channel;
        this.pool = pool;
    }

    InstanceConnection install() {
        channel.pipeline().addLast(decoder, new HttpRequestEncoder(), this);
        return this;
    }

    @Override
    public Channel attach(Exchange user, boolean head) {
        exchange = user;
        decoder.expect(head);
        return channel;
    }

    @Override
    public boolean isActive() {
        return channel.isActive();
    }

    @Override
    public boolean refused() {
        return false;
    }

    @Override
    public boolean finishOutput() {
        Sockets.finishOutput(channel);
        return true;
    }

    @Override
    public boolean stale() {
        return reused && !decoder.received();
    }

    /** Returns to the pool after the current read, because bytes that follow the response rule that out. */
    @Override
    public void release() {
        exchange = null;
        returning = true;
        reused = true;
        channel.config().setAutoRead(true);
    }

    /** The decoder stays, and passes bytes on. */
    @Override
    public Channel upgrade() {
        exchange = null;
        channel.pipeline().remove(this).remove(HttpRequestEncoder.class);
        return channel;
    }

    @Override
    public void close() {
        exchange = null;
        returning = false;
        channel.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (exchange != null && message instanceof HttpObject part) {
            exchange.responsePart(part);
        } else {
            ReferenceCountUtil.release(message);
            fail("sent unexpected data");
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (exchange != null) {
            exchange.flushResponse();
        } else if (returning && !decoder.inMessage()) {
            returning = false;
            pool.accept(this);
        } else {
            close();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (exchange != null && channel.isWritable()) {
            exchange.instanceWritable();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail("closed the connection before its response was complete");
    }

    /** Comes before the decoder sees the end, which would complete a response that has no length. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("The connection to {} failed.", channel.remoteAddress(), cause);
        fail("lost the connection (%s)".formatted(cause.getMessage()));
    }

    private void fail(String cause) {
        var user = exchange;
        close();
        if (user != null) {
            user.instanceFailed("The service did not respond.", cause);
        }
    }
}
