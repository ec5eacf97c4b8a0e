package io.moorage.discovery.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The proxy's sockets for published UDP ports. Confined to one event loop, except for its creation.
 *
 * <p>A client accepts a reply only from the address to which it has sent, and Java cannot choose the source of a datagram. A
 * wildcard therefore stands for one socket on each of the host's addresses.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class UdpPorts {
    private static final Logger LOG = LoggerFactory.getLogger(UdpPorts.class);
    private static final long TICK_SECONDS = 10;

    private final EventLoop loop;
    private final Supplier<Optional<List<InetAddress>>> addresses;
    private final UdpSessions sessions;
    private final Map<InetSocketAddress, Channel> open = new HashMap<>();
    private final Set<InetSocketAddress> warned = new HashSet<>();
    private List<InetAddress> known = List.of();
    private Map<Integer, Routes.Route> routes = Map.of();

    UdpPorts(EventLoop loop, InetAddress address) {
        this(loop, () -> address.isAnyLocalAddress() ? hostAddresses() : Optional.of(List.of(address)));
    }

    UdpPorts(EventLoop loop, Supplier<Optional<List<InetAddress>>> addresses) {
        this.loop = loop;
        this.addresses = addresses;
        sessions = new UdpSessions(loop);
        loop.scheduleWithFixedDelay(sessions::closeIdle, TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
    }

    /** Opens and closes ports to match the routes, and retries those that could not be opened. Returns the attempts. */
    List<CompletableFuture<?>> match(Map<Integer, Routes.Route> wanted) {
        if (!wanted.equals(routes)) {
            routes = wanted;
            sessions.closeUnrouted(wanted);
        }
        var local = new HashMap<InetSocketAddress, String>();
        if (!wanted.isEmpty()) {
            known = addresses.get().orElse(known);
        }
        for (var address : known) {
            wanted.forEach((port, route) -> local.put(new InetSocketAddress(address, port), route.service));
        }
        open.entrySet().removeIf(entry -> {
            boolean obsolete = !local.containsKey(entry.getKey());
            if (obsolete && entry.getValue().isOpen()) {
                entry.getValue().close();
                sessions.closeAll(entry.getValue());
            }
            return obsolete || !entry.getValue().isOpen();
        });
        warned.retainAll(local.keySet());
        var attempts = new ArrayList<CompletableFuture<?>>();
        local.forEach((address, service) -> {
            if (!open.containsKey(address)) {
                attempts.add(bind(address, service));
            }
        });
        return attempts;
    }

    /** The socket counts as open at once, so that the next call neither binds it again nor misses it. */
    private CompletableFuture<?> bind(InetSocketAddress address, String service) {
        var attempt = new CompletableFuture<InetSocketAddress>();
        var binding = UdpSessions.sockets()
                .group(loop)
                .handler(new Receiver(address.getPort()))
                .bind(address);
        open.put(address, binding.channel());
        binding.addListener((ChannelFuture done) -> {
            if (!done.isSuccess() && warned.add(address)) {
                LOG.warn(
                        "Cannot listen on UDP port {} of {} for '{}': {}. Retrying.",
                        address.getPort(),
                        address.getHostString(),
                        service,
                        done.cause().getMessage());
            }
            attempt.complete(address);
        });
        return attempt;
    }

    /** Leaves out IPv6's link-local addresses, of which every container adds one. */
    private static Optional<List<InetAddress>> hostAddresses() {
        try {
            return Optional.of(NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !(address instanceof Inet6Address && address.isLinkLocalAddress()))
                    .toList());
        } catch (SocketException e) {
            LOG.debug("Cannot list the host's addresses.", e);
            return Optional.empty();
        }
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
