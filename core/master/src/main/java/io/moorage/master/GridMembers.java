package io.moorage.master;

import io.moorage.grid.GridMember;
import io.moorage.grid.hazelcast.GridConfig;
import io.moorage.grid.hazelcast.HazelcastGrid;
import io.moorage.master.grid.GridStarter;
import io.moorage.master.grid.GridTunnels;
import io.moorage.master.peers.Peers;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Starts this master's Hazelcast member on a free loopback port. */
final class GridMembers implements GridStarter {
    private final MasterConfig config;
    private final DataDirectory data;
    private final Peers peers;
    private final GridTunnels tunnels;
    private final AtomicReference<String> name = new AtomicReference<>("");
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

    /** Returns true once if the master's address changed after its member started, as when a single master grows. */
    boolean renamed() {
        var used = name.get();
        return !"".equals(used) && !tunnels.self().equals(used) && name.compareAndSet(used, "");
    }

    @Override
    public GridMember start(ScheduledExecutorService thread, Consumer<String> onEnd) throws IOException {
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
