package io.moorage.master.replication;

import io.moorage.grid.GridMember;
import io.moorage.grid.hazelcast.GridConfig;
import io.moorage.grid.hazelcast.HazelcastGrid;
import io.moorage.grid.local.LocalGrid;
import io.moorage.master.DataDirectory;
import io.moorage.master.HeldPort;
import io.moorage.master.MasterConfig;
import io.moorage.master.grid.GridStarter;
import io.moorage.master.grid.GridTunnels;
import io.moorage.master.peers.Peers;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Starts this master's grid: Hazelcast on a free loopback port, or a {@link LocalGrid} while there is no other master. */
final class GridMembers implements GridStarter {
    private final MasterConfig config;
    private final DataDirectory data;
    private final Peers peers;
    private final GridTunnels tunnels;
    private final AtomicReference<String> name = new AtomicReference<>("");
    private final AtomicBoolean local = new AtomicBoolean();
    private Optional<HeldPort> port = Optional.empty();

    GridMembers(MasterConfig config, DataDirectory data, Peers peers, GridTunnels tunnels) {
        this.config = config;
        this.data = data;
        this.peers = peers;
        this.tunnels = tunnels;
    }

    GridTunnels tunnels() {
        return tunnels;
    }

    /** Returns true once if the member no longer fits: a single master has grown, or the master's address changed. */
    boolean outdated() {
        if (local.get()) {
            return !peers.others().isEmpty() && local.compareAndSet(true, false);
        }
        var used = name.get();
        return !"".equals(used) && !tunnels.self().equals(used) && name.compareAndSet(used, "");
    }

    @Override
    public GridMember start(ScheduledExecutorService thread, Consumer<String> onEnd) throws IOException {
        boolean alone = peers.others().isEmpty();
        local.set(alone);
        if (alone) {
            return new LocalGrid(config.limits().ring().entriesMax(), thread);
        }
        port.ifPresent(data::giveBack);
        var held = data.holdPort(config.gridPort(), "grid");
        port = Optional.of(held);
        var cluster = peers.clusterId().orElseThrow(() -> new IOException("The cluster id is not known yet."));
        var member = new GridConfig(
                "moorage-" + cluster.value(),
                GridTunnels.LOOPBACK,
                held.number(),
                List.of(),
                config.limits().ring().entriesMax());
        data.writeGridPort(held.number());
        name.set(tunnels.self());
        tunnels.memberPort(held.number());
        try {
            return HazelcastGrid.start(member, tunnels, thread, reason -> {
                tunnels.memberPort(0);
                onEnd.accept(reason);
            });
        } catch (IOException e) {
            tunnels.memberPort(0); // Another process may bind the port now.
            throw e;
        }
    }
}
