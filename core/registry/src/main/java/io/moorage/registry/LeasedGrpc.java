package io.moorage.registry;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Ratis' gRPC transport, which also tells the lease about followers. Public only because Ratis creates it by name.
 */
public final class LeasedGrpc implements RpcType {
    static final String LEASE = "moorage.registry.lease";
    static final String GROUP = "moorage.registry.group";
    static final String MISSED = "moorage.registry.missed";

    @Override
    public String name() {
        return LeasedGrpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(parameters);
    }

    private static final class Factory extends GrpcFactory {
        private final Lease lease;
        private final RaftGroupId group;
        private final MissedEntries missed;

        Factory(Parameters parameters) {
            super(parameters);
            this.lease = parameters.getNonNull(LEASE, Lease.class);
            this.group = parameters.getNonNull(GROUP, RaftGroupId.class);
            this.missed = parameters.getNonNull(MISSED, MissedEntries.class);
        }

        @Override
        public GrpcServices newRaftServerRpc(RaftServer server) {
            return super.newRaftServerRpc(InboundRequests.around(server, group, missed));
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
            lease.follow(leader, follower);
            return new FollowerAppender(server, leader, follower);
        }
    }
}
