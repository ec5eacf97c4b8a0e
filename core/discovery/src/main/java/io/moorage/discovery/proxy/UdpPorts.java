package io.moorage.discovery.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The proxy's sockets for published UDP ports. Confined to one event loop, except for its creation. */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class UdpPorts {
    private static final Logger LOG = LoggerFactory.getLogger(UdpPorts.class);
    private static final long TICK_SECONDS = 10;

    private final EventLoop loop;
    private final InetAddress address;
    private final UdpSessions sessions;
    private final Map<Integer, Channel> open = new HashMap<>();
    private final Set<Integer> warned = new HashSet<>();
    private Map<Integer, Routes.Route> routes = Map.of();

    UdpPorts(EventLoop loop, InetAddress address) {
        this.loop = loop;
        this.address = address;
        sessions = new UdpSessions(loop);
        loop.scheduleWithFixedDelay(sessions::closeIdle, TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
    }

    /** Opens and closes ports to match the routes, and retries those that could not be opened. Returns the attempts. */
    List<CompletableFuture<?>> match(Map<Integer, Routes.Route> wanted) {
        if (!wanted.equals(routes)) {
            routes = wanted;
            sessions.closeUnrouted(wanted);
        }
        open.entrySet().removeIf(entry -> {
            if (!wanted.containsKey(entry.getKey())) {
                entry.getValue().close();
            }
            return !entry.getValue().isOpen();
        });
        warned.retainAll(wanted.keySet());
        var attempts = new ArrayList<CompletableFuture<?>>();
        wanted.forEach((port, route) -> {
            if (!open.containsKey(port)) {
                attempts.add(bind(port, route.service));
            }
        });
        return attempts;
    }

    private CompletableFuture<?> bind(int port, String service) {
        var attempt = new CompletableFuture<Integer>();
        UdpSessions.sockets()
                .group(loop)
                .handler(new Receiver(port))
                .bind(address, port)
                .addListener((ChannelFuture done) -> {
                    if (done.isSuccess()) {
                        open.put(port, done.channel());
                    } else if (warned.add(port)) {
                        LOG.warn(
                                "Cannot listen on UDP port {} for '{}': {}. Retrying.",
                                port,
                                service,
                                done.cause().getMessage());
                    }
                    attempt.complete(port);
                });
        return attempt;
    }

    private final class Receiver extends SimpleChannelInboundHandler<DatagramPacket> {
        private final int port;

        Receiver(int port) {
            this.port = port;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            var route = routes.get(port);
            if (route != null) {
                sessions.forward(context.channel(), route, packet);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("Cannot receive on UDP port {}.", port, cause);
        }
    }
}
