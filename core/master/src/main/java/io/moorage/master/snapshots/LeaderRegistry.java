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
import java.util.Map;
import java.util.Optional;

/** The volumes of a master's loop during one epoch. */
record LeaderRegistry(MasterLoop loop, Epoch epoch) implements VolumeRegistry {
    private static final Ticket UNANSWERED = new Ticket(0);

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
        if (!loop.holdsLease() || !loop.published().epoch().equals(Optional.of(epoch))) {
            throw notLeader();
        }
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
