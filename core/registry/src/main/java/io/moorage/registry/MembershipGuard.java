package io.moorage.registry;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.util.ProtoUtils;

/**
 * Keeps snapshot chunks from replacing a follower's membership needlessly. For each chunk, Ratis 3.3 removes the membership
 * and then adds the sender's, without a lock. A follower that starts an election in between finds that it is no member, and
 * shuts down.
 */
final class MembershipGuard {
    private MembershipGuard() {}

    /** Installs the chunk, but not its membership if the follower has the same one or the sender is deposed. */
    static InstallSnapshotReplyProto install(InstallSnapshotRequestProto chunk, RaftServer server) throws IOException {
        var division = server.getDivision(
                ProtoUtils.toRaftGroupId(chunk.getServerRequest().getRaftGroupId()));
        var withoutMembership =
                chunk.toBuilder().clearLastRaftConfigurationLogEntryProto().build();
        if (!chunk.hasLastRaftConfigurationLogEntryProto()
                || chunk.getLeaderTerm() < division.getInfo().getCurrentTerm()) {
            return server.installSnapshot(withoutMembership);
        }
        var entry = chunk.getLastRaftConfigurationLogEntryProto();
        var sent = LogProtoUtils.toRaftConfiguration(entry);
        if (!sent.equals(division.getRaftConf())) {
            return server.installSnapshot(chunk);
        }
        var reply = server.installSnapshot(withoutMembership);
        // The membership may be only in the log, which the snapshot replaces.
        var storage = (RaftStorageImpl) division.getRaftStorage();
        if (!sent.equals(storage.readRaftConfiguration())) {
            storage.writeRaftConfiguration(entry);
        }
        return reply;
    }
}
