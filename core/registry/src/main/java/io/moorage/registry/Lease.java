package io.moorage.registry;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.jspecify.annotations.Nullable;

/**
 * The leader's lease, held while a majority has answered recent requests. It counts from when a request was sent, because
 * a paused leader reads old responses when it resumes.
 *
 * <p>An election can start before the previous lease expires. A majority stopped following the old leader when it voted,
 * so the new leader waits for one lease duration after its election.
 */
final class Lease {
    private final long durationMillis;
    private volatile Term term = new Term(null, 0, Map.of());

    private record Term(@Nullable LeaderState leader, long startNanos, Map<RaftPeerId, FollowerInfo> followers) {}

    Lease(long durationMillis) {
        this.durationMillis = durationMillis;
    }

    /** Records that a leader started replicating to a follower. */
    synchronized void follow(LeaderState leader, FollowerInfo follower) {
        if (!leader.equals(term.leader())) {
            term = new Term(leader, System.nanoTime(), new ConcurrentHashMap<>());
        }
        term.followers().put(follower.getId(), follower);
    }

    /** The voting followers. Valid only while leading. */
    List<FollowerInfo> followers(RaftServer.Division division) {
        return term.followers().values().stream()
                .filter(follower -> division.getRaftConf().getPeer(follower.getId()) != null)
                .toList();
    }

    /** Valid only while leading. */
    boolean holds(RaftServer.Division division) {
        var current = term;
        return RaftPeers.isMajority(division.getRaftConf(), id -> id.equals(division.getId()) || grants(current, id));
    }

    /** For how long this leader has had no response from a majority. Valid only while leading. */
    long majoritySilenceMillis(RaftServer.Division division) {
        long silence = followers(division).stream()
                .mapToLong(follower -> follower.getLastRpcResponseTime().elapsedTimeMs())
                .sorted()
                .skip(Math.max(0, division.getRaftConf().getAllPeers().size() / 2 - 1))
                .findFirst()
                .orElse(0);
        // Ratis backdates the first response.
        return Math.min(silence, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - term.startNanos()));
    }

    private boolean grants(Term current, RaftPeerId id) {
        var follower = current.followers().get(id);
        return follower != null
                && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - current.startNanos()) > durationMillis
                && follower.getLastRespondedAppendEntriesSendTime().elapsedTimeMs() < durationMillis;
    }
}
