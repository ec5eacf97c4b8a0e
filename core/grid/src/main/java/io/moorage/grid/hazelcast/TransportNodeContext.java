package io.moorage.grid.hazelcast;

import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.Joiner;
import com.hazelcast.internal.cluster.impl.TcpIpJoiner;
import com.hazelcast.internal.server.Server;
import com.hazelcast.internal.server.tcp.LocalAddressRegistry;
import com.hazelcast.internal.server.tcp.ServerSocketRegistry;
import com.hazelcast.internal.server.tcp.TcpServer;
import com.hazelcast.internal.server.tcp.TcpServerContext;
import java.io.IOException;
import java.net.Socket;
import java.util.Collection;

/**
 * Makes a member find, reach and admit its peers through a {@link GridTransport}. The community edition has no public
 * hook for this, so these are Hazelcast's internal classes: run {@code SharedGridTest} after changing its version.
 */
final class TransportNodeContext extends DefaultNodeContext {
    private final GridTransport transport;

    TransportNodeContext(GridTransport transport) {
        this.transport = transport;
    }

    @Override
    public Joiner createJoiner(Node node) {
        return new TcpIpJoiner(node) {
            @Override
            protected Collection<String> getMembers() {
                return transport.peers().stream()
                        .map(TransportNetworking::addressOf)
                        .toList();
            }
        };
    }

    @Override
    public Server createServer(Node node, ServerSocketRegistry sockets, LocalAddressRegistry addresses) {
        var context = new TcpServerContext(node, node.nodeEngine) {
            @Override
            public boolean isSocketInterceptorEnabled(EndpointQualifier endpoint) {
                return true;
            }

            @Override
            public void interceptSocket(EndpointQualifier endpoint, Socket socket, boolean accepted)
                    throws IOException {
                socket.getChannel().configureBlocking(true);
                if (accepted) {
                    transport.accept(socket);
                }
            }
        };
        return new TcpServer(
                node.getConfig(),
                context,
                sockets,
                addresses,
                node.nodeEngine.getMetricsRegistry(),
                new TransportNetworking(node, transport),
                node.getNodeExtension().createChannelInitializerFn(context));
    }
}
