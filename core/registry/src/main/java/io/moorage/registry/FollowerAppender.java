package io.moorage.registry;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;

/** Sends the leader's entries, snapshots and heartbeats to one follower. */
final class FollowerAppender extends GrpcLogAppender {
    private static final long SNAPSHOTS_APART_NANOS = TimeUnit.SECONDS.toNanos(5);

    // Only the appender's thread uses these.
    private long nextSnapshotAt = System.nanoTime();
    private boolean awaitsSnapshot;

    FollowerAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        super(server, leader, follower);
    }

    /**
     * Sends a snapshot only to a follower that responds, and not in quick succession. Ratis would try five times a second,
     * and keeps the chunks of each attempt on the heap for 24 seconds.
     */
    @Override
    public @Nullable SnapshotInfo shouldInstallSnapshot() {
        var snapshot = super.shouldInstallSnapshot();
        awaitsSnapshot = snapshot != null;
        if (!awaitsSnapshot
                || getFollower().getLastRpcResponseTime().elapsedTimeMs() > RaftSettings.ELECTION_MILLIS_MIN
                || System.nanoTime() - nextSnapshotAt < 0) {
            return null;
        }
        nextSnapshotAt = System.nanoTime() + SNAPSHOTS_APART_NANOS;
        return snapshot;
    }

    /** A follower that needs a snapshot gets only heartbeats, because its next entries are gone. */
    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        if (!awaitsSnapshot) {
            return super.newAppendEntriesRequest(callId, heartbeat);
        }
        if (getHeartbeatWaitTimeMs() > 0) {
            return null;
        }
        // Otherwise the follower would apply entry 0, and could store that first membership over the snapshot's.
        return super.newAppendEntriesRequest(callId, true).toBuilder()
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                .build();
    }

    /** Without this, the appender would not wait between those heartbeats. */
    @Override
    public long getWaitTimeMs() {
        return awaitsSnapshot ? Math.max(1, getHeartbeatWaitTimeMs()) : super.getWaitTimeMs();
    }

    /**
     * Resends entries that a follower acknowledged and then lost with its disk. After a rejected heartbeat Ratis
     * never goes back past acknowledged entries, so an idle cluster would leave that follower empty.
     */
    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        return Math.min(replyNextIndex, super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex));
    }

    /** Ratis' own heartbeat comes once per half election timeout, which is longer than the lease lasts. */
    @Override
    public long getHeartbeatWaitTimeMs() {
        long beat = RaftSettings.HEARTBEAT_MILLIS;
        long sinceResponse = beat - getFollower().getLastRpcResponseTime().elapsedTimeMs();
        // A follower that does not answer is not asked more often for that.
        long sinceBeat = beat - getFollower().getLastHeartbeatSendTime().elapsedTimeMs();
        return Math.min(super.getHeartbeatWaitTimeMs(), Math.max(sinceResponse, sinceBeat));
    }
}
