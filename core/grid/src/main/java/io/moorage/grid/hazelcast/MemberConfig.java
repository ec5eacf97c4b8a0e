package io.moorage.grid.hazelcast;

import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.InterfacesConfig;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MergePolicyConfig;
import com.hazelcast.config.RingbufferConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.spi.merge.DiscardMergePolicy;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Hazelcast's settings: one address, one port, members only; nothing that finds others by itself, calls home or takes classes;
 * few threads, for a leader sends one append at a time and followers read few.
 */
final class MemberConfig {
    static final String RINGS = "moor.changes.";
    static final String PAGES = "moor.pages";

    /** For how long a starting member waits for peers that are slow to respond, before it forms a grid of its own. */
    private static final int JOIN_SECONDS = 5;

    private static final Map<String, String> PROPERTIES = Map.ofEntries(
            Map.entry("hazelcast.phone.home.enabled", "false"),
            Map.entry("hazelcast.socket.bind.any", "false"),
            Map.entry("hazelcast.wait.seconds.before.join", "0"),
            Map.entry("hazelcast.shutdownhook.enabled", "false"),
            Map.entry("hazelcast.logging.type", "slf4j"),
            // What a write came to is told within seconds, and as unknown where it is.
            Map.entry("hazelcast.operation.fail.on.indeterminate.state", "true"),
            Map.entry("hazelcast.operation.backup.timeout.millis", "3000"),
            Map.entry("hazelcast.heartbeat.interval.seconds", "1"),
            Map.entry("hazelcast.max.no.heartbeat.seconds", "5"),
            // A member that was paused or cut off rejoins within seconds; the defaults are minutes.
            Map.entry("hazelcast.merge.first.run.delay.seconds", "2"),
            Map.entry("hazelcast.merge.next.run.delay.seconds", "2"),
            Map.entry("hazelcast.max.join.seconds", "60"),
            Map.entry("hazelcast.mastership.claim.timeout.seconds", "30"),
            Map.entry("hazelcast.invocation.retry.pause.millis", "100"),
            // A partition rejects writes while it migrates, by default for five minutes if the request is lost.
            Map.entry("hazelcast.partition.migration.timeout", "15"),
            // Two structures do not need 271 partitions; every member must have the same number.
            Map.entry("hazelcast.partition.count", "31"),
            Map.entry("hazelcast.operation.thread.count", "2"),
            Map.entry("hazelcast.operation.generic.thread.count", "2"),
            Map.entry("hazelcast.operation.priority.generic.thread.count", "1"),
            Map.entry("hazelcast.operation.response.thread.count", "1"),
            Map.entry("hazelcast.io.input.thread.count", "1"),
            Map.entry("hazelcast.io.output.thread.count", "1"),
            Map.entry("hazelcast.event.thread.count", "1"),
            Map.entry("hazelcast.clientengine.thread.count", "1"),
            Map.entry("hazelcast.clientengine.blocking.thread.count", "1"),
            Map.entry("hazelcast.clientengine.query.thread.count", "1"),
            Map.entry("hazelcast.io.balancer.interval.seconds", "0"),
            Map.entry("hazelcast.health.monitoring.level", "OFF"),
            Map.entry("hazelcast.slow.operation.detector.enabled", "false"));

    private MemberConfig() {}

    static Config of(GridConfig grid) {
        var config = new Config("moor-" + grid.port());
        config.setClusterName(grid.clusterName());
        PROPERTIES.forEach(config::setProperty);
        config.getJetConfig().setEnabled(false);
        config.getMetricsConfig().setEnabled(false);
        config.getIntegrityCheckerConfig().setEnabled(false);
        network(config, grid);
        config.getSerializationConfig().setJavaSerializationFilterConfig(failuresOnly());
        // After a split, the leader writes its pages again.
        var discard = new MergePolicyConfig().setPolicy(DiscardMergePolicy.class.getName());
        config.addRingBufferConfig(new RingbufferConfig(RINGS + "*")
                .setCapacity(grid.ringEntriesMax())
                .setBackupCount(1)
                .setMergePolicyConfig(discard)
                .setInMemoryFormat(InMemoryFormat.BINARY));
        config.addMapConfig(new MapConfig(PAGES)
                .setBackupCount(1)
                .setMergePolicyConfig(discard)
                .setStatisticsEnabled(false));
        return config;
    }

    /** The settings of a member that uses a {@link GridTransport}. */
    static Config of(GridConfig grid, GridTransport transport) {
        var config = of(grid);
        var network = config.getAdvancedNetworkConfig();
        var endpoint = (ServerSocketEndpointConfig)
                Objects.requireNonNull(network.getEndpointConfigs().get(EndpointQualifier.MEMBER));
        endpoint.setPublicAddress(TransportNetworking.addressOf(transport.self()));
        // Outgoing sockets would bind to that address. On a host without IPv6, Java refuses one that ends in .255.
        config.setProperty("hazelcast.socket.client.bind", "false");
        network.getJoin().getTcpIpConfig().setEnabled(true).setConnectionTimeoutSeconds(JOIN_SECONDS);
        // Only a fallback for HeartbeatTimeout.
        config.setProperty("hazelcast.max.no.heartbeat.seconds", "60");
        return config;
    }

    private static void network(Config config, GridConfig grid) {
        var endpoint = new ServerSocketEndpointConfig();
        endpoint.setPort(grid.port()).setPortAutoIncrement(false);
        endpoint.setInterfaces(new InterfacesConfig().setEnabled(true).addInterface(grid.host()));
        var network = config.getAdvancedNetworkConfig();
        network.setEnabled(true);
        network.setMemberEndpointConfig(endpoint);
        JoinConfig join = network.getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(!grid.peers().isEmpty()).setMembers(grid.peers());
    }

    /**
     * We store bytes and strings. What Java serialization brings is how members tell each other of failures: exceptions of
     * Hazelcast's and of the JDK's. One that could not be read would leave its question unanswered for ever.
     */
    private static JavaSerializationFilterConfig failuresOnly() {
        var failures = new ClassFilter().addPrefixes("com.hazelcast.", "java.lang.", "[Ljava.lang.", "java.util.");
        for (var type : List.of(IOException.class, EOFException.class, UncheckedIOException.class)) {
            failures.addClasses(type.getName());
        }
        return new JavaSerializationFilterConfig().setDefaultsDisabled(true).setWhitelist(failures);
    }
}
