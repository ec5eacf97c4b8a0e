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
import java.util.HashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a member find, reach and admit its peers through a {@link GridTransport}. The community edition has no public
 * hook for this, so these are Hazelcast's internal classes: run {@code SharedGridTest} after changing its version.
 */
final class TransportNodeContext extends DefaultNodeContext {
    private static final Logger LOG = LoggerFactory.getLogger(TransportNodeContext.class);

    private final GridTransport transport;
    private final HeartbeatTimeout timeout = new HeartbeatTimeout(System::nanoTime);

    TransportNodeContext(GridTransport transport) {
        this.transport = transport;
    }

    @Override
    public Joiner createJoiner(Node node) {
        return new TcpIpJoiner(node) {
            private final AtomicBoolean installed = new AtomicBoolean();
            private volatile long searchedNanos = System.nanoTime();

            @Override
            public void doJoin() {
                if (installed.compareAndSet(false, true)) {
                    node.partitionService.setMigrationInterceptor(new ConnectBeforeMigration(node));
                    long period = HeartbeatTimeout.CHECK_MILLIS;
                    var unused = node.nodeEngine
                            .getExecutionService()
                            .scheduleWithRepetition(
                                    () -> removeSilentMembers(node), period, period, TimeUnit.MILLISECONDS);
                }
                super.doJoin();
            }

            // A merge is expensive, so a starved member looks for one less often.
            @Override
            public void searchForOtherClusters() {
                if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - searchedNanos) >= timeout.extensionMillis() / 2) {
                    super.searchForOtherClusters();
                    searchedNanos = System.nanoTime();
                }
            }

            @Override
            protected Collection<String> getMembers() {
                return transport.peers().stream()
                        .map(TransportNetworking::addressOf)
                        .toList();
            }
        };
    }

    private void removeSilentMembers(Node node) {
        var cluster = node.getClusterService();
        var others = cluster.getMembers().stream()
                .filter(member -> !member.localMember())
                .collect(Collectors.toMap(member -> member.getAddress().toString(), member -> member));
        var heartbeats = new HashMap<String, Long>();
        others.forEach((address, member) ->
                heartbeats.put(address, cluster.getClusterHeartbeatManager().getLastHeartbeatTime(member)));
        for (var address : timeout.expired(heartbeats)) {
            LOG.info("Grid member {} has stopped sending heartbeats.", address);
            cluster.suspectMember(others.get(address), "No heartbeat.", true);
        }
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
