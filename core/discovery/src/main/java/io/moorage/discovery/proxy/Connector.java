package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens connections to instances. The callbacks run on the event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // The callbacks report the result.
final class Connector {
    private static final Logger LOG = LoggerFactory.getLogger(Connector.class);
    private static final int CONNECT_MILLIS = 2_000;

    /** The value of {@code RelayMark.TRAFFIC_CLASS}, so that a master on loopback does not take a visitor for its owner. */
    private static final int RELAY_TRAFFIC_CLASS = 11 << 2;

    private final EventLoop loop;
    private final Bootstrap bootstrap;

    Connector(EventLoop loop) {
        this(
                loop,
                new Bootstrap()
                        .channel(NioSocketChannel.class)
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                        .option(ChannelOption.SO_KEEPALIVE, true)
                        // After a failed write, the instance's last words can still be read.
                        .option(ChannelOption.AUTO_CLOSE, false));
    }

    /** @param sockets has the type and the options of the sockets */
    Connector(EventLoop loop, Bootstrap sockets) {
        this.loop = loop;
        bootstrap = sockets.group(loop).disableResolver().handler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                // The caller adds its handlers once the connection is open.
            }
        });
    }

    /** @param failed gets the cause */
    void connect(Service.Backend backend, Consumer<Channel> connected, Consumer<String> failed) {
        var literal = NetUtil.createInetAddressFromIpAddressString(backend.host());
        if (literal != null) {
            connect(new InetSocketAddress(literal, backend.port()), connected, failed);
            return;
        }
        // The lookup blocks. Java caches its result.
        CompletableFuture.supplyAsync(
                        () -> new InetSocketAddress(backend.host(), backend.port()), Thread::startVirtualThread)
                .completeOnTimeout(
                        InetSocketAddress.createUnresolved(backend.host(), backend.port()),
                        CONNECT_MILLIS,
                        TimeUnit.MILLISECONDS)
                .thenAcceptAsync(address -> connect(address, connected, failed), loop);
    }

    private void connect(InetSocketAddress address, Consumer<Channel> connected, Consumer<String> failed) {
        bootstrap.connect(address).addListener((ChannelFuture done) -> {
            if (done.isSuccess()) {
                if (done.channel().localAddress() instanceof InetSocketAddress local
                        && local.getAddress().isLoopbackAddress()) {
                    done.channel().config().setOption(ChannelOption.IP_TOS, RELAY_TRAFFIC_CLASS);
                }
                connected.accept(done.channel());
            } else {
                LOG.debug("Cannot connect to {}.", address, done.cause());
                failed.accept(
                        address.isUnresolved()
                                ? "unknown host name"
                                : String.valueOf(done.cause().getMessage()));
            }
        });
    }
}
