package io.moorage.grid.hazelcast;

import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.networking.Networking;
import com.hazelcast.internal.networking.nio.NioNetworking;
import com.hazelcast.internal.server.tcp.TcpServerConnectionChannelErrorHandler;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Hazelcast's networking, with outgoing connections redirected to a {@link GridTransport}. */
final class TransportNetworking implements Networking {
    private final NioNetworking nio;
    private final GridTransport transport;

    TransportNetworking(Node node, GridTransport transport) {
        this.transport = transport;
        nio = new NioNetworking(new NioNetworking.Context()
                .threadNamePrefix(node.hazelcastInstance.getName())
                .inputThreadCount(1)
                .outputThreadCount(1)
                .balancerIntervalSeconds(0)
                .loggingService(node.loggingService)
                .metricsRegistry(node.nodeEngine.getMetricsRegistry())
                .concurrencyDetection(node.nodeEngine.getConcurrencyDetection())
                .errorHandler(new TcpServerConnectionChannelErrorHandler(node.getLogger(NioNetworking.class))));
    }

    /**
     * Returns the {@code IP:PORT} by which Hazelcast identifies a member: a hash of its name. Nothing binds or connects
     * to it, so members may share a host or use the same port on different hosts.
     */
    static String addressOf(String name) {
        long hash =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
        return "127." + (1 + (hash & 0x7f)) + "." + ((hash >> 8) & 0xff) + "." + ((hash >> 16) & 0xff) + ":"
                + (1 + ((hash >> 24) & 0x7fff));
    }

    @Override
    public Channel register(ChannelInitializer initializer, SocketChannel socket, boolean outgoing) throws IOException {
        var channel = nio.register(initializer, socket, outgoing);
        return outgoing
                ? (Channel) Proxy.newProxyInstance(
                        Channel.class.getClassLoader(), new Class<?>[] {Channel.class}, new Redirect(channel))
                : channel;
    }

    @Override
    public void restart() {
        nio.restart();
    }

    @Override
    public void shutdown() {
        nio.shutdown();
    }

    /** Overrides methods of a channel, whose class is final. */
    private final class Redirect implements InvocationHandler {
        private final Channel channel;
        private volatile @Nullable InetSocketAddress target;

        Redirect(Channel channel) {
            this.channel = channel;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // a channel equals only itself
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            try {
                return switch (method.getName()) {
                    case "connect" -> {
                        connect((InetSocketAddress) arguments[0]);
                        yield null;
                    }
                    // Hazelcast takes this for an alias of the peer, and the real address is the same for all peers.
                    case "remoteSocketAddress" -> target;
                    case "equals" -> proxy == arguments[0];
                    default -> method.invoke(channel, arguments);
                };
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }

        private void connect(InetSocketAddress address) throws IOException {
            target = address;
            var wanted = address.getAddress().getHostAddress() + ":" + address.getPort();
            try {
                var peer = transport.peers().stream()
                        .filter(name -> addressOf(name).equals(wanted))
                        .findFirst()
                        .orElseThrow(() -> new IOException("Grid member %s is not a master.".formatted(wanted)));
                channel.socket().getChannel().configureBlocking(true);
                transport.connect(peer, channel.socket());
            } catch (IOException e) {
                channel.close();
                throw e;
            }
        }
    }
}
