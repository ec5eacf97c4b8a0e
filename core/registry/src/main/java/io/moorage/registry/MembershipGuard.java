package io.moorage.registry;

import java.io.IOException;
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

    /** Returns the chunk without its membership if the follower has stored the same one, or if the sender is deposed. */
    static InstallSnapshotRequestProto filter(InstallSnapshotRequestProto chunk, RaftServer server) throws IOException {
        if (!chunk.hasLastRaftConfigurationLogEntryProto()) {
            return chunk;
        }
        var division = server.getDivision(
                ProtoUtils.toRaftGroupId(chunk.getServerRequest().getRaftGroupId()));
        var sent = LogProtoUtils.toRaftConfiguration(chunk.getLastRaftConfigurationLogEntryProto());
        // A membership that is only in the log would be lost when the snapshot replaces the log.
        boolean stored = sent.equals(division.getRaftConf())
                && division.getRaftStorage() instanceof RaftStorageImpl storage
                && sent.equals(storage.readRaftConfiguration());
        return stored || chunk.getLeaderTerm() < division.getInfo().getCurrentTerm()
                ? chunk.toBuilder().clearLastRaftConfigurationLogEntryProto().build()
                : chunk;
    }
}
