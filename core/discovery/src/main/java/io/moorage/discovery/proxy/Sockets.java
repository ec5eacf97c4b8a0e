package io.moorage.discovery.proxy;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;

/** The ways to end a connection. */
@SuppressWarnings("FutureReturnValueIgnored") // The connection's handler sees it close.
final class Sockets {
    private Sockets() {}

    /** Sends what is pending and then the end of the stream. The peer can continue to send. */
    static void finishOutput(Channel channel) {
        var tls = channel.pipeline().get(SslHandler.class);
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            if (tls == null) {
                ((DuplexChannel) channel).shutdownOutput();
            } else {
                tls.closeOutbound().addListener(notified -> ((DuplexChannel) channel).shutdownOutput());
            }
        });
    }

    static void closeAfterFlush(Channel channel) {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /** Closes with a TCP reset and without TLS's closing message, so that the peer sees an error. */
    static void reset(Channel channel) {
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            var first = channel.pipeline().firstContext(); // None while a TCP port connects to an instance.
            (first == null ? channel : first).close();
        }
    }
}
