package io.moorage.discovery.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds back a client's TLS 1.3 {@code close_notify} until its responses are sent. RFC 8446, section 6.1, makes that
 * alert a half-close, but Netty's engine for BoringSSL closes both directions.
 *
 * <p>The alert is encrypted, so only its length identifies it. Data of the same length can only begin another request,
 * and is passed on with the next bytes.
 *
 * <p>With TLS 1.2, and on a WebSocket, the alert still closes both directions.
 */
final class CloseNotifyDelay extends ChannelInboundHandlerAdapter {
    private static final int HEADER_BYTES = 5;

    /** The type and version of every encrypted record. */
    private static final int ENCRYPTED = 0x170303;

    /** Without padding, and with that of Java's clients. */
    private static final int[] ALERT_BYTES = {19, 35};

    private final BooleanSupplier onlyResponsesDue;
    private byte @Nullable [] held;

    /** @param onlyResponsesDue whether the client waits for a response, and has no request that is partly sent */
    CloseNotifyDelay(BooleanSupplier onlyResponsesDue) {
        this.onlyResponsesDue = onlyResponsesDue;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        release(context);
        var bytes = (ByteBuf) message;
        int start = startOfFinalAlert(bytes);
        if (start >= 0) {
            held = ByteBufUtil.getBytes(bytes, start, bytes.writerIndex() - start);
            bytes.writerIndex(start);
        }
        context.fireChannelRead(bytes);
        if (!onlyResponsesDue.getAsBoolean()) {
            release(context);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == Listener.Signal.TICK && held != null && !onlyResponsesDue.getAsBoolean()) {
            release(context);
            context.fireChannelReadComplete();
        }
        context.fireUserEventTriggered(event);
    }

    private void release(ChannelHandlerContext context) {
        if (held != null) {
            var bytes = Unpooled.wrappedBuffer(held);
            held = null;
            context.fireChannelRead(bytes);
        }
    }

    private static int startOfFinalAlert(ByteBuf bytes) {
        for (int length : ALERT_BYTES) {
            int start = bytes.writerIndex() - length - HEADER_BYTES;
            if (start >= bytes.readerIndex()
                    && bytes.getUnsignedMedium(start) == ENCRYPTED
                    && bytes.getUnsignedShort(start + 3) == length) {
                return start;
            }
        }
        return -1;
    }
}
