package io.moorage.server.master;

import io.moorage.api.PluginId;
import io.moorage.engine.AllocationConfig;
import io.moorage.master.http.HttpConfig;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.outbound.AllowedDestination;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.plugins.ChosenAllocator;
import io.moorage.master.usage.report.Prices;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What was said of a master.
 *
 * @param trusted plugins that may end or leave its process
 * @param unreachableAgentAge how long an agent may be unreachable before it is taken for gone
 * @param offerTimeout after which an unanswered offer is rescinded
 * @param allocation who is offered what
 * @param decisionsKept of each framework
 * @param preemptAfter how long a role is starved before tasks are ended for it; absent: never
 * @param allocator the plugin that decides in place of the bundled allocator
 * @param identity who is asked who they are, and what they may
 * @param masters all of the cluster with this one among them; none if it is alone
 * @param joining whether {@code masters} are those of a running cluster that this master is to be added to
 */
public record MasterFlags(
        HttpConfig http,
        Set<PluginId> trusted,
        List<AllowedDestination> destinations,
        Map<PluginId, Map<String, String>> pluginSettings,
        Duration unreachableAgentAge,
        Duration offerTimeout,
        AllocationConfig allocation,
        int decisionsKept,
        Optional<Duration> preemptAfter,
        Optional<ChosenAllocator> allocator,
        Optional<Prices> prices,
        IdentityConfig identity,
        int gridPort,
        List<MasterAddress> masters,
        boolean joining) {
    public MasterFlags {
        trusted = Set.copyOf(trusted);
        masters = List.copyOf(masters);
    }

    /** Parses the comma-separated addresses of a flag. */
    public static List<MasterAddress> addresses(String text, String flag) {
        return io.moorage.cli.client.MasterAddress.parseAll(text, flag).stream()
                .map(address -> new MasterAddress(address.host(), address.port()))
                .toList();
    }

    /** The same as one of several masters. */
    public MasterFlags among(List<MasterAddress> all) {
        return with(http, all, false);
    }

    /** The same as a master that is to be added to the cluster of the given masters. */
    public MasterFlags join(List<MasterAddress> existing) {
        return with(http, existing, true);
    }

    /** The same with other names in what tools of Mesos read. */
    public MasterFlags shownAs(HttpConfig.Shown shown) {
        return with(http.shownAs(shown), masters, joining);
    }

    private MasterFlags with(HttpConfig otherHttp, List<MasterAddress> otherMasters, boolean joins) {
        return new MasterFlags(
                otherHttp,
                trusted,
                destinations,
                pluginSettings,
                unreachableAgentAge,
                offerTimeout,
                allocation,
                decisionsKept,
                preemptAfter,
                allocator,
                prices,
                identity,
                gridPort,
                otherMasters,
                joins);
    }
}
