package io.moorage.registry;

import io.moorage.api.ClusterId;
import io.moorage.registry.RegistryConfig.Member;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;

/** Reads and changes the members and the leader of a running Raft group. Changes block, and work only on the leader. */
public final class GroupAdmin {
    private static final long HANDOVER_MILLIS = 3_000;

    private final ClusterId clusterId;
    private final Member self;
    private final RaftServer.Division division;
    private final Lease lease;

    GroupAdmin(ClusterId clusterId, Member self, RaftServer.Division division, Lease lease) {
        this.clusterId = clusterId;
        this.self = self;
        this.division = division;
        this.lease = lease;
    }

    public GroupView view() {
        // Read the term first: a new term must never be paired with the previous leader.
        long term = division.getInfo().getCurrentTerm();
        var leader = String.valueOf(division.getInfo().getLeaderId());
        var members = division.getRaftConf().getAllPeers().stream()
                .map(peer -> peer.getId().equals(division.getId()) ? self : RaftPeers.member(peer))
                .toList();
        return new GroupView(
                clusterId,
                term,
                self,
                members,
                members.stream()
                        .filter(member -> member.name().equals(leader) && !isCutOff())
                        .findFirst());
    }

    /** Ratis forgets a silent leader only after up to twice this time, and forwarded requests would wait that long. */
    private boolean isCutOff() {
        return division.getInfo().isFollower()
                && LeaderMonitor.silenceMillis(division) > division.properties().maxRpcTimeoutMs();
    }

    /** The number of committed entries that each follower lacks. Omits followers that acknowledged none in this term. */
    public Map<String, Long> lags() {
        long committed = division.getRaftLog().getLastCommittedIndex();
        return lease.followers(division).stream()
                .filter(follower -> follower.getMatchIndex() >= 0)
                .collect(Collectors.toMap(
                        follower -> follower.getId().toString(),
                        follower -> Math.max(0, committed - follower.getMatchIndex())));
    }

    /** Replaces the members, unless they differ from those expected. A new member votes only after it has caught up. */
    public void setMembers(List<Member> expected, List<Member> members) throws IOException {
        var arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(expected.stream().map(RaftPeers::peer).toList())
                .setServersInNewConf(members.stream().map(RaftPeers::peer).toList())
                .build();
        check(division.getRaftServer()
                .setConfiguration(new SetConfigurationRequest(
                        ClientId.randomId(),
                        division.getId(),
                        division.getMemberId().getGroupId(),
                        0,
                        arguments)));
    }

    /** Transfers leadership to the most up-to-date responsive follower, if this member leads and has one. */
    public void handOver() throws IOException {
        try {
            transferLeadership();
        } catch (IllegalStateException e) {
            // Ratis closes the log after a failed write, but this member remains the leader until the next election.
            throw new IOException(e.getMessage(), e);
        }
    }

    private void transferLeadership() throws IOException {
        var successor = lease.followers(division).stream()
                .filter(follower ->
                        follower.getLastRpcResponseTime().elapsedTimeMs() < RaftSettings.ELECTION_MILLIS_MIN)
                .max(Comparator.comparingLong(FollowerInfo::getMatchIndex)
                        .thenComparing(FollowerInfo::getLastRpcResponseTime));
        if (division.getInfo().isLeader() && successor.isPresent()) {
            check(division.getRaftServer()
                    .transferLeadership(new TransferLeadershipRequest(
                            ClientId.randomId(),
                            division.getId(),
                            division.getMemberId().getGroupId(),
                            0,
                            successor.get().getId(),
                            HANDOVER_MILLIS)));
        }
    }

    private static void check(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) {
            throw reply.getException();
        }
    }
}
