package io.moorage.discovery.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies bytes between a client and an instance with back pressure. Each direction ends by itself. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write ends its direction, which the handler sees.
final class Tunnel {
    private static final Logger LOG = LoggerFactory.getLogger(Tunnel.class);

    private final ProxyConfig.Timeouts timeouts;
    private long idleMillis;
    private boolean halfClosed;

    private Tunnel(ProxyConfig.Timeouts timeouts) {
        this.timeouts = timeouts;
    }

    /** Joins a client to the first instance that accepts a connection. */
    static void connect(Channel client, Connector connector, Lease lease, ProxyConfig.Timeouts timeouts) {
        client.config().setAutoRead(false);
        ChannelFutureListener left = closed -> lease.release();
        client.closeFuture().addListener(left);
        attempt(client, connector, lease, instance -> {
            client.closeFuture().removeListener(left);
            lease.connected();
            join(client, instance, lease, timeouts, false);
        });
    }

    private static void attempt(Channel client, Connector connector, Lease lease, Consumer<Channel> connected) {
        lease.next(
                client.eventLoop(),
                backend -> connector.connect(backend, connected, cause -> {
                    lease.failed();
                    if (client.isOpen()) {
                        attempt(client, connector, lease, connected);
                    }
                }),
                rejection -> client.close());
    }

    /** @param clientFinished whether the client has already closed its half */
    static void join(
            Channel client, Channel instance, Lease lease, ProxyConfig.Timeouts timeouts, boolean clientFinished) {
        var tunnel = new Tunnel(timeouts);
        var clientEnd = tunnel.new End(client, instance);
        instance.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        instance.closeFuture().addListener(closed -> lease.release());
        clientEnd.install();
        tunnel.new End(instance, client).install();
        if (clientFinished) {
            clientEnd.inputEnded();
        }
    }

    private final class End extends ChannelInboundHandlerAdapter {
        private final Channel own;
        private final Channel peer;
        private boolean inputEnded;
        private boolean outputEnded;

        End(Channel own, Channel peer) {
            this.own = own;
            this.peer = peer;
        }

        void install() {
            own.pipeline().addLast(this);
            own.closeFuture().addListener(closed -> closePeer());
            own.config().setAutoRead(true);
            own.flush();
        }

        /** The timeout is for a peer that never reads the rest. */
        private void closePeer() {
            Sockets.closeAfterFlush(peer);
            halfClosed = true;
            if (peer.isOpen()) {
                var cut = peer.eventLoop()
                        .schedule(() -> Sockets.reset(peer), timeouts.halfClosedMillis(), TimeUnit.MILLISECONDS);
                peer.closeFuture().addListener(closed -> cut.cancel(false));
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            idleMillis = 0;
            peer.write(bytes);
            if (!peer.isWritable()) {
                own.config().setAutoRead(false);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            peer.flush();
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            if (own.isWritable()) {
                peer.config().setAutoRead(true);
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                inputEnded();
            } else if (event instanceof ChannelOutputShutdownEvent) {
                outputEnded = true;
                closeIfEnded();
            } else if (event == Listener.Signal.TICK) {
                idleMillis += Listener.TICK_MILLIS;
                if (idleMillis > (halfClosed ? timeouts.halfClosedMillis() : ProxyConfig.Timeouts.SILENCE_MILLIS)) {
                    Sockets.reset(own);
                }
            }
        }

        void inputEnded() {
            inputEnded = true;
            halfClosed = true;
            idleMillis = 0;
            Sockets.finishOutput(peer);
            closeIfEnded();
        }

        private void closeIfEnded() {
            if (inputEnded && outputEnded) {
                own.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("The connection with {} failed.", own.remoteAddress(), cause);
            own.close();
        }
    }
}
