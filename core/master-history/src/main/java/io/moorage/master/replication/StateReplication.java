package io.moorage.master.replication;

import io.moorage.api.Epoch;
import io.moorage.codec.CodecException;
import io.moorage.engine.turn.Released;
import io.moorage.engine.turn.Turn;
import io.moorage.grid.Copy;
import io.moorage.grid.FollowerCopy;
import io.moorage.master.Kernel;
import io.moorage.master.changes.RecentChanges;
import io.moorage.master.events.EventRing;
import io.moorage.master.events.StandbyReads;
import io.moorage.master.grid.GridRoutes;
import io.moorage.master.grid.GridTunnels;
import io.moorage.master.grid.MasterGrid;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.history.HistoryPage;
import io.moorage.master.history.HistoryPages;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a master's event streams and task history to the grid. The leader feeds all three from its turns; a standby
 * feeds the first two from the leader's ring.
 */
public final class StateReplication implements FollowerCopy.Listener, Feature {
    private static final Logger LOG = LoggerFactory.getLogger(StateReplication.class);
    private static final long CHECK_MILLIS = 250;

    private final Vertx vertx;
    private final MasterLoop loop;
    private final Peers peers;
    private final ClusterHistory clusterHistory;
    private final EventRing events;
    private final RecentChanges changes;
    private final GridMembers members;
    private final MasterGrid grid;
    private final StandbyReads reads;
    private final AtomicBoolean started = new AtomicBoolean();
    private long commandBefore;

    public StateReplication(Kernel kernel, ClusterHistory clusterHistory) {
        var config = kernel.config();
        vertx = kernel.context().vertx();
        loop = kernel.context().loop();
        peers = kernel.context().peers();
        changes = kernel.changes();
        this.clusterHistory = clusterHistory;
        var limits = config.limits();
        events = new EventRing(limits.eventTurnsMax(), limits.eventChangesMax());
        members = new GridMembers(config, kernel.resources().data(), peers, new GridTunnels(vertx, peers));
        grid = new MasterGrid(
                config.gridPort() == 0 ? Optional.empty() : Optional.of(members),
                limits.ring(),
                cut -> HistoryPages.of(clusterHistory, cut));
        grid.skipBurstsUnless(() -> events.followers() > 0);
        reads = new StandbyReads(vertx, peers, loop, events);
    }

    public EventRing events() {
        return events;
    }

    public MasterGrid grid() {
        return grid;
    }

    @Override
    public void mount(Routes routes) {
        new GridRoutes(grid, members.tunnels()).mount(routes);
        reads.mount(routes);
    }

    /** Starts the grid once the master is ready, or its group has a leader: earlier, it would slow down the start. */
    public void start(CompletableFuture<Void> ready) {
        var unused = ready.thenRun(this::startGrid);
        vertx.setPeriodic(CHECK_MILLIS, timer -> check());
    }

    private void startGrid() {
        if (started.compareAndSet(false, true)) {
            grid.start();
        }
    }

    private void check() {
        if (!peers.others().isEmpty() && peers.leader().isPresent()) {
            startGrid();
        }
        if (members.outdated()) {
            grid.restart();
        }
        if (!loop.readable().leads() && !peers.leader().equals(Optional.of(peers.self()))) {
            events.disconnect();
        }
        reads.check(position -> grid.follow(position.term(), !reads.keepsUp(), this));
    }

    /** On the loop: this master leads, after that command of the registry. */
    public void began(Epoch epoch, long lastCommand) {
        commandBefore = lastCommand;
        events.began(epoch);
        clusterHistory.began();
    }

    /** On the loop. The grid comes last, because its pages include the history of this turn. */
    public void released(Epoch epoch, Released released) {
        record(released.turn());
        grid.released(epoch.term(), commandBefore, released);
    }

    private void record(Turn turn) {
        var now = Instant.now();
        events.released(turn, now);
        clusterHistory.released(turn, now);
        changes.record(turn.changes(), turn.after().decided(), now);
    }

    @Override
    public void loaded(Copy copy, List<byte[]> attachments) throws CodecException {
        var history = new ArrayList<HistoryPage>();
        for (var bytes : attachments) {
            history.add(HistoryPage.CODEC.decode(bytes));
        }
        LOG.info("Loaded the leader's state from the grid at turn {} of term {}.", copy.sequence(), copy.term());
        loop.followed(copy, () -> {
            HistoryPages.restore(clusterHistory, copy.state(), history);
            events.restart(copy.term(), copy.sequence());
        });
    }

    @Override
    public void applied(Copy copy, List<Turn> turns) {
        loop.followed(copy, () -> turns.forEach(this::record));
    }

    @Override
    public void broken(String reason) {
        LOG.warn("Cannot follow the leader's state; forwarding reads until the next election. {}", reason);
    }
}
