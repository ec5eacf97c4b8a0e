package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Forwards datagrams. Each client of a port has a socket to one instance, by which the replies find the client. Confined to
 * one event loop, except for its creation.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A datagram may be lost, and closing cannot fail in a way that matters.
final class UdpSessions {
    /** For all ports together. A new session replaces the longest silent one of the service with the most. */
    static final int SESSIONS_MAX = 4096;

    private static final Duration IDLE = Duration.ofMinutes(3);
    private static final int DATAGRAM_BYTES = 65_536;
    /** The datagrams of all sessions that wait for their sockets. */
    private static final int WAITING_MAX = 256;

    private final Connector connector;
    private final Map<Client, Session> sessions = new HashMap<>();
    /** In the order of their last use, and never empty. A flood at one service must not end the sessions of the others. */
    private final Map<String, SequencedSet<Session>> byService = new HashMap<>();

    private int waitingTotal;

    private record Client(Channel listener, int port, InetSocketAddress address) {}

    UdpSessions(EventLoop loop) {
        connector = new Connector(loop, sockets());
    }

    /** The default buffer would cut a datagram off after 2,048 bytes. */
    static Bootstrap sockets() {
        return new Bootstrap()
                .channel(NioDatagramChannel.class)
                .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(DATAGRAM_BYTES));
    }

    void forward(Channel listener, Routes.Route route, DatagramPacket packet) {
        var client = new Client(listener, route.port.servicePort(), packet.sender());
        var session = sessions.get(client);
        if (session != null) {
            session.send(packet);
        } else if (allows(route, client) && waitingTotal < WAITING_MAX) {
            route.next(any -> true).ifPresent(backend -> {
                if (sessions.size() == SESSIONS_MAX) {
                    Collections.max(byService.values(), Comparator.comparingInt(Set::size))
                            .getFirst()
                            .close();
                }
                var created = new Session(route.service, client, backend);
                sessions.put(client, created);
                created.send(packet);
                connector.connect(backend, created::connected, cause -> created.close());
            });
        }
    }

    void closeIdle() {
        long now = System.nanoTime();
        close(session -> now - session.usedAt > IDLE.toNanos());
    }

    void closeAll(Channel listener) {
        close(session -> session.client.listener().equals(listener));
    }

    /** Closes the sessions whose port, instance or permission is gone. */
    void closeUnrouted(Map<Integer, Routes.Route> routes) {
        close(session -> {
            var route = routes.get(session.client.port());
            return route == null || !route.port.backends().contains(session.backend) || !allows(route, session.client);
        });
    }

    private void close(Predicate<Session> obsolete) {
        sessions.values().stream().filter(obsolete).toList().forEach(Session::close);
    }

    private static boolean allows(Routes.Route route, Client client) {
        return route.allows(() -> Optional.of(client.address().getAddress()));
    }

    /** A queued datagram must not keep a whole receive buffer. */
    private static ByteBuf copy(DatagramPacket packet) {
        return Unpooled.wrappedBuffer(ByteBufUtil.getBytes(packet.content()));
    }

    private static void write(Channel socket, Object datagram) {
        if (socket.isWritable()) {
            socket.writeAndFlush(datagram);
        }
    }

    private final class Session extends SimpleChannelInboundHandler<DatagramPacket> {
        private final String service;
        private final Client client;
        private final Service.Backend backend;
        private final List<ByteBuf> waiting = new ArrayList<>();
        private @Nullable Channel socket;
        private long usedAt;
        private boolean closed;

        Session(String service, Client client, Service.Backend backend) {
            this.service = service;
            this.client = client;
            this.backend = backend;
        }

        void send(DatagramPacket packet) {
            touch();
            if (socket != null) {
                write(socket, copy(packet));
            } else if (waitingTotal < WAITING_MAX) {
                waitingTotal++;
                waiting.add(copy(packet));
            }
        }

        void connected(Channel opened) {
            if (closed) {
                opened.close();
                return;
            }
            socket = opened;
            opened.pipeline().addLast(this);
            waiting.forEach(datagram -> write(opened, datagram));
            clearWaiting();
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket reply) {
            if (!closed) {
                touch();
                write(client.listener(), new DatagramPacket(copy(reply), client.address()));
            }
        }

        /** The instance's host has refused a datagram, so the next one chooses an instance again. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            close();
        }

        void close() {
            closed = true;
            sessions.remove(client, this);
            byService.computeIfPresent(service, (same, own) -> own.remove(this) && own.isEmpty() ? null : own);
            clearWaiting();
            if (socket != null) {
                socket.close();
            }
        }

        private void touch() {
            usedAt = System.nanoTime();
            byService.computeIfAbsent(service, first -> new LinkedHashSet<>()).addLast(this);
        }

        private void clearWaiting() {
            waitingTotal -= waiting.size();
            waiting.clear();
        }
    }
}
