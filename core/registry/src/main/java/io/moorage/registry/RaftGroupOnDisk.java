package io.moorage.registry;

import io.moorage.api.ClusterId;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/** One Raft group in its directory, {@code DIR/CLUSTER-ID/}: checked as far as files can be before Ratis touches them. */
final class RaftGroupOnDisk {
    static {
        // Unless it has a reporter, Ratis registers each of its metrics with JMX, which slows down the start.
        MetricRegistries.global().addReporterRegistration(metrics -> {}, metrics -> {});
    }

    private final RegistryConfig config;
    private final ClusterId clusterId;
    private final RaftGroupId id;

    RaftGroupOnDisk(RegistryConfig configured, ClusterId clusterId) throws IOException {
        this.config = new StoredMembers(configured.dir(), clusterId).reconcile(configured);
        this.clusterId = clusterId;
        this.id = RaftGroupId.valueOf(ClusterIdFile.uuid(clusterId));
    }

    ClusterId clusterId() {
        return clusterId;
    }

    RaftGroupId id() {
        return id;
    }

    /** The configuration after applying the stored membership. */
    RegistryConfig config() {
        return config;
    }

    /** By the JDK's TLS: Netty's own would have to be handed the key, and never asks again. */
    private static GrpcTlsConfig secured(RegistryTls tls) {
        return GrpcTlsConfig.newBuilder()
                .setKeyManager(tls.keys())
                .setTrustManager(tls.masters())
                .setMutualTls(true)
                .setSslProvider(SslProvider.JDK)
                .setProtocols("TLSv1.3")
                .build();
    }

    RaftServer newServer(StateMachine stateMachine, RaftProperties properties, Lease lease, MissedEntries missed)
            throws IOException {
        ProcessGuard.set();
        var parameters = new Parameters();
        parameters.put(LeasedGrpc.LEASE, lease, Lease.class);
        parameters.put(LeasedGrpc.GROUP, id, RaftGroupId.class);
        parameters.put(LeasedGrpc.MISSED, missed, MissedEntries.class);
        config.tls().ifPresent(tls -> GrpcConfigKeys.TLS.setConf(parameters, secured(tls)));
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters, (server, services) -> server.intercept(new AdmissionInterceptor(config.admission())));
        var peers = config.joining()
                ? List.<RaftPeer>of()
                : config.members().stream().map(RaftPeers::peer).toList();
        return RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(config.name()))
                .setGroup(RaftGroup.valueOf(id, peers))
                .setStateMachine(stateMachine)
                .setProperties(properties)
                .setParameters(parameters)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
    }
}
