package io.moorage.master.status;

import io.moorage.master.agents.AgentLinks;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.plugins.PluginHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** What is missing before this master can be relied on. */
public final class Readiness {
    private final MasterLoop loop;
    private final PluginHost plugins;
    private final AgentLinks agents;
    private final boolean needsAgent;
    private final Supplier<Optional<String>> leader;
    private final BooleanSupplier reachesLeader;

    /** @param leader the other master that leads, as {@code HOST:PORT}, if one does */
    public Readiness(
            MasterLoop loop,
            PluginHost plugins,
            AgentLinks agents,
            boolean needsAgent,
            Supplier<Optional<String>> leader,
            BooleanSupplier reachesLeader) {
        this.reachesLeader = reachesLeader;
        this.loop = loop;
        this.plugins = plugins;
        this.agents = agents;
        this.needsAgent = needsAgent;
        this.leader = leader;
    }

    /** The other master that this one stands by for. May be called from any thread. */
    Optional<String> leader() {
        return loop.published().leads() ? Optional.empty() : leader.get();
    }

    /** Empty when ready. May be called from any thread. */
    public List<String> missing() {
        if (leader().isPresent()) {
            if (!reachesLeader.getAsBoolean()) {
                return List.of("this master cannot connect to the leader");
            }
            return loop.registryCaughtUp() && !loop.registryRejoining()
                    ? List.of()
                    : List.of("the registry is catching up with the leader");
        }
        var missing = new ArrayList<String>();
        if (!loop.published().leads()) {
            missing.add("no leader: the registry is replaying its log or holding an election");
        }
        missing.addAll(plugins.missing());
        if (needsAgent && agents.count() == 0) {
            missing.add("no agent is registered");
        }
        return missing;
    }
}
