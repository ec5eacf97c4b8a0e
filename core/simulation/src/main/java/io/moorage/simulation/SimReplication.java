package io.moorage.simulation;

import io.moorage.engine.state.ClusterState;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.engine.turn.InheritedState;
import io.moorage.engine.turn.Released;
import io.moorage.grid.Copy;
import io.moorage.grid.FollowerCopy;
import io.moorage.grid.GridPort;
import io.moorage.grid.LeaderPosition;
import io.moorage.grid.Replica;
import io.moorage.grid.TermWriter;
import java.util.List;
import java.util.Optional;

/** One master process's use of the grid: it writes while it leads, and otherwise follows to prepare for a failover. */
final class SimReplication implements FollowerCopy.Listener {
    private final SimWorld world;
    private final SimMasters masters;
    private final SimProcess process;
    private Optional<TermWriter> writer = Optional.empty();
    private Optional<FollowerCopy> follower = Optional.empty();
    private Optional<Copy> published = Optional.empty();
    private InheritedState inherited;
    private LeaderPosition position = LeaderPosition.NONE;
    private Replica replica = Replica.NONE;
    private long followedTerm;

    SimReplication(SimWorld world, SimMasters masters, SimProcess process) {
        this.world = world;
        this.masters = masters;
        this.process = process;
        inherited = new InheritedState(Optional.empty(), world.now());
        if (masters.all().size() > 1) {
            follower = port().map(port -> new FollowerCopy(port, this));
        }
    }

    private Optional<GridPort> port() {
        return masters.grid().map(grid -> grid.port(process::alive, process::run));
    }

    private long nanos() {
        return world.lived().toNanos();
    }

    void began(long term, DecidedImage image) {
        var previous = replica.inheritance(image.appliedTerm(), nanos());
        if (follower.isPresent() && term > 1) {
            world.reach(previous.isPresent() ? "warm failover" : "cold failover");
        }
        inherited = new InheritedState(previous, world.now());
        replica = Replica.NONE;
        position = LeaderPosition.start(term);
        follower.ifPresent(FollowerCopy::discard);
        writer = port().map(port -> new TermWriter(port, term, SimMaster.RING, image.appliedIndex(), Optional.empty()));
    }

    void released(Released ofEngine) {
        var released = inherited.addTo(ofEngine);
        var turn = released.turn();
        position = position.after(turn);
        var state = new Copy(position.term(), turn.number(), released.command(), turn.after());
        published = Optional.of(state);
        masters.invariant().published(state);
        writer.ifPresent(ring -> ring.released(List.of(released), false, List.of(0L)));
    }

    void ended() {
        published.ifPresent(
                own -> replica = replica.with(own).reported(position).confirmed(nanos()));
        published = Optional.empty();
        writer.ifPresent(TermWriter::close);
        writer = Optional.empty();
    }

    /** Returns what readers of this leader see. */
    Optional<ClusterState> published() {
        return published.map(Copy::state);
    }

    /** Returns what readers of this standby see; empty if it is cut off or lags. */
    Optional<ClusterState> copy() {
        return replica.current(nanos()).map(Copy::state);
    }

    /** Receives the leader's position, as a standby does periodically. */
    void checkAgainst(SimReplication leader) {
        if (!process.running() || writer.isPresent()) {
            return;
        }
        var reported = leader.position;
        replica = replica.reported(reported);
        if (replica.includes(reported)) {
            replica = replica.confirmed(nanos());
        } else if (reported.term() > followedTerm) {
            followedTerm = reported.term();
            follower.ifPresent(copy -> copy.follow(followedTerm));
        } else {
            follower.ifPresent(FollowerCopy::behind);
        }
    }

    @Override
    public void loaded(Copy copy, List<byte[]> attachments) {
        masters.invariant().requirePublished(copy);
        replica = replica.with(copy);
    }

    @Override
    public void changed(Copy copy) {
        if (world.reachClosely("standby applied turns")) {
            masters.invariant().requirePublished(copy);
        }
        replica = replica.with(copy);
    }

    @Override
    public void broken(String reason) {
        throw world.broken(reason);
    }
}
