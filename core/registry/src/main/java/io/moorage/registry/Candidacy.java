package io.moorage.registry;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower's attempt to replace one leader. An election started on request skips Ratis' pre-vote, so this class polls the
 * other followers first: an isolated member must not raise the term.
 */
final class Candidacy {
    private static final Logger LOG = LoggerFactory.getLogger(Candidacy.class);
    private static final long POLL_MILLIS = 300;

    /** No member grants a vote to this log, so a poll with it has no effect. */
    private static final TermIndex EMPTY_LOG = TermIndex.valueOf(0, 0);

    private final RaftServer.Division division;
    private final RaftPeerId leader;
    private final ElectionTimeouts timeouts;
    private final ChannelResets resets;

    Candidacy(RaftServer.Division division, RaftPeerId leader, ElectionTimeouts timeouts, ChannelResets resets) {
        this.resets = resets;
        this.timeouts = timeouts;
        this.division = division;
        this.leader = leader;
    }

    /** This member's position among the followers, by name. */
    long rank() {
        return otherFollowers().stream().filter(this::precedes).count();
    }

    /** Opens connections to the other followers, so that an election does not wait for handshakes. */
    void connect() {
        otherFollowers().forEach(peer -> Thread.startVirtualThread(() -> preVote(peer, EMPTY_LOG)));
    }

    /** All followers see an exit at once. Only the one with the longest log, then the first name, starts the election. */
    void afterExit() throws IOException, InterruptedException {
        var replies = poll(otherFollowers(), EMPTY_LOG);
        var last = lastEntry();
        boolean best = replies.entrySet().stream().allMatch(reply -> {
            int order = last.compareTo(TermIndex.valueOf(reply.getValue().getLastEntry()));
            return order > 0 || (order == 0 && !precedes(reply.getKey()));
        });
        if (best) {
            startWithMajority(replies::containsKey, "closed its connection");
        }
    }

    /** Starts the election if a majority has not heard from the leader either. */
    void afterSilence() throws IOException, InterruptedException {
        var replies = poll(otherFollowers(), lastEntry());
        replies.values().removeIf(reply -> !reply.getServerReply().getSuccess());
        startWithMajority(replies::containsKey, "is not responding");
    }

    /** Whether the leader responds; if this member is the leader, whether a majority does. */
    boolean leaderIsConnected() throws InterruptedException {
        if (!leader.equals(division.getId())) {
            return !poll(List.of(leader), EMPTY_LOG).isEmpty();
        }
        var replies = poll(otherFollowers(), EMPTY_LOG);
        return RaftPeers.isMajority(division.getRaftConf(), id -> id.equals(leader) || replies.containsKey(id));
    }

    private void startWithMajority(Predicate<RaftPeerId> supports, String reason) throws IOException {
        if (RaftPeers.isMajority(division.getRaftConf(), supports.or(division.getId()::equals))) {
            // Ratis rejects the request if the term or the leader has changed in the meantime.
            var reply = division.getRaftServer()
                    .startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                            .setServerRequest(header(leader, division.getId()))
                            .setLeaderLastEntry(lastEntry().toProto())
                            .build());
            if (reply.getServerReply().getSuccess()) {
                LOG.info("Started an election: leader '{}' {}.", leader, reason);
            }
        }
    }

    private Map<RaftPeerId, RequestVoteReplyProto> poll(List<RaftPeerId> peers, TermIndex last)
            throws InterruptedException {
        var replies = new ConcurrentHashMap<RaftPeerId, RequestVoteReplyProto>();
        var calls = peers.stream()
                .map(peer -> Thread.startVirtualThread(
                        () -> preVote(peer, last).ifPresent(reply -> replies.put(peer, reply))))
                .toList();
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS + timeouts.extensionMillis() / 5);
        for (var call : calls) {
            call.join(Duration.ofNanos(deadline - System.nanoTime()));
        }
        return new HashMap<>(replies);
    }

    private Optional<RequestVoteReplyProto> preVote(RaftPeerId peer, TermIndex last) {
        var rpc = division.getRaftServer().getServerRpc();
        long began = System.nanoTime();
        try {
            return Optional.of(rpc.requestVote(RequestVoteRequestProto.newBuilder()
                    .setServerRequest(header(division.getId(), peer))
                    .setPreVote(true)
                    .setCandidateTerm(division.getInfo().getCurrentTerm())
                    .setCandidateLastEntry(last.toProto())
                    .build()));
        } catch (IOException | RuntimeException e) {
            LOG.debug("Cannot poll member '{}'.", peer, e);
            if (division.getInfo().isFollower()
                    && division.getInfo().isAlive()
                    && resets.failed(peer.toString(), began, System.nanoTime(), timeouts.extensionMillis())) {
                // Discard the channel: gRPC would back off for up to two minutes and fail real vote requests.
                rpc.handleException(peer, e, true);
            }
            return Optional.empty();
        }
    }

    private RaftRpcRequestProto.Builder header(RaftPeerId from, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.toByteString())
                .setReplyId(to.toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(division.getMemberId().getGroupId().toByteString()));
    }

    private TermIndex lastEntry() {
        var last = division.getRaftLog().getLastEntryTermIndex();
        return last != null ? last : division.getStateMachine().getLastAppliedTermIndex();
    }

    private boolean precedes(RaftPeerId other) {
        return other.toString().compareTo(division.getId().toString()) < 0;
    }

    private List<RaftPeerId> otherFollowers() {
        return division.getRaftConf().getAllPeers().stream()
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(leader) && !id.equals(division.getId()))
                .toList();
    }
}
