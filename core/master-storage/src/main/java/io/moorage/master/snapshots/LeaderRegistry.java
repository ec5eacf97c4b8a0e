package io.moorage.master.snapshots;

import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.Decided;
import io.moorage.link.volume.NamedVolume;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.server.HttpException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** The volumes of a master's loop during one epoch. */
record LeaderRegistry(MasterLoop loop, Epoch epoch) implements VolumeRegistry {
    private static final Ticket UNANSWERED = new Ticket(0);
    /** A busy leader's lease lapses for moments, which must not fail a long run of maintenance. */
    private static final Duration LEASE_WAIT_MAX = Duration.ofSeconds(2);

    private static final Duration LEASE_POLL = Duration.ofMillis(10);

    static HttpException notLeader() {
        return new HttpException(503, "This master is not the leader.");
    }

    @Override
    public ClusterId clusterId() {
        return epoch.clusterId();
    }

    @Override
    public Map<String, NamedVolume> volumes() {
        return decided().volumes().byId();
    }

    @Override
    public boolean held() {
        return decided().held();
    }

    @Override
    public void requireLease() {
        long start = System.nanoTime();
        while (!loop.holdsLease()) {
            if (!inEpoch() || System.nanoTime() - start > LEASE_WAIT_MAX.toNanos()) {
                throw notLeader();
            }
            LockSupport.parkNanos(LEASE_POLL.toNanos());
        }
        if (!inEpoch()) {
            throw notLeader();
        }
    }

    private boolean inEpoch() {
        return loop.published().epoch().equals(Optional.of(epoch));
    }

    @Override
    public void submit(VolumeChange change) {
        loop.offer(epoch, new Command.ChangeVolume(UNANSWERED, change));
    }

    /** Lets the engine schedule snapshots. Unlike {@link #submit}, this is not lost when the loop is overloaded. */
    void announceStore() {
        loop.insist(epoch, new Command.ChangeVolume(UNANSWERED, new VolumeChange.StoreAvailable()));
    }

    private Decided decided() {
        var published = loop.published();
        if (!published.epoch().equals(Optional.of(epoch))) {
            throw notLeader();
        }
        return published.state().decided();
    }
}
