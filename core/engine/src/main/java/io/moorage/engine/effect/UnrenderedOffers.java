package io.moorage.engine.effect;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Devices;
import io.moorage.api.ModelSource;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.Value.Scalar;
import io.moorage.api.VolumeSupport;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.DiskAccount;
import io.moorage.link.volume.AgentVolumes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.LongStream;

/**
 * One framework's offers of one cycle as the cycle left them: columns, and the state in which it made them. Any thread may
 * render them.
 *
 * @param cycle the new offers of all frameworks
 * @param policy the launch policy in force
 */
public record UnrenderedOffers(ClusterState state, List<Column> columns, List<Column> cycle, LaunchPolicy policy) {
    private static final BinaryOperator<Scalar> LOWER =
            BinaryOperator.minBy(Comparator.comparingLong(Scalar::thousandths));

    public UnrenderedOffers {
        columns = List.copyOf(columns);
        cycle = List.copyOf(cycle);
    }

    public UnrenderedOffers(ClusterState state, List<Column> columns) {
        this(state, columns, columns, LaunchPolicy.NONE);
    }

    /**
     * The offers of one claimant.
     *
     * @param firstNumber of the first; the others follow without a gap
     */
    public record Column(long firstNumber, ClaimantOffers offers, Optional<String> heldFor) {
        public Column(long firstNumber, ClaimantOffers offers) {
            this(firstNumber, offers, Optional.empty());
        }
    }

    /** The event that the scheduler hears. */
    public SchedulerEvent.Offers render() {
        var rendered = new ArrayList<Offer>();
        for (var column : columns) {
            var offers = column.offers();
            var limits = quotaLimits(offers.claimant().role());
            for (int row = 0; row < offers.size(); row++) {
                rendered.add(render(
                        column.firstNumber() + row,
                        offers.claimant(),
                        offers.agents().get(row),
                        offers.resources().get(row),
                        limits,
                        column.heldFor()));
            }
        }
        rendered.replaceAll(new OfferDevices(state, cycle)::add);
        return new SchedulerEvent.Offers(rendered);
    }

    /** Returns whether the master set these resources aside for particular demands. */
    public boolean held() {
        return columns.stream().anyMatch(column -> column.heldFor().isPresent());
    }

    public int size() {
        int size = 0;
        for (var column : columns) {
            size += column.offers().size();
        }
        return size;
    }

    public List<OfferId> ids() {
        return columns.stream()
                .flatMap(column -> LongStream.range(
                                column.firstNumber(),
                                column.firstNumber() + column.offers().size())
                        .mapToObj(number -> state.live().offers().idOf(number)))
                .toList();
    }

    /** Returns the lowest limit of each resource among the role and its ancestors. */
    private SortedMap<String, Scalar> quotaLimits(Role role) {
        var lowest = new TreeMap<String, Scalar>();
        var roles = state.decided().roles();
        var path = role.value();
        for (int end = path.length(); end > 0 && !roles.isEmpty(); end = path.lastIndexOf('/', end - 1)) {
            var decided = roles.get(end == path.length() ? role : new Role(path.substring(0, end)));
            if (decided != null) {
                decided.quota().limits().forEach((name, limit) -> lowest.merge(name, limit, LOWER));
            }
        }
        return lowest;
    }

    private List<String> missingRuntimes(AgentInfo agent, Role role) {
        boolean firewall = agent.filtersPorts();
        if (firewall && agent.capabilities().containsAll(RuntimeStatus.CAPABILITIES)) {
            return agent.missingRuntimes();
        }
        var missing = new ArrayList<>(agent.missingRuntimes());
        if (!firewall) {
            missing.add(RuntimeStatus.PORT_FILTER);
            if (policy.serviceProtection().isPresent() && ServiceProtection.covers(role)) {
                missing.add(RuntimeStatus.FIREWALL);
            }
        }
        RuntimeStatus.CAPABILITIES.stream()
                .filter(name -> !agent.capabilities().contains(name))
                .forEach(missing::add);
        return missing;
    }

    private Offer render(
            long number,
            Claimant claimant,
            AgentId agentId,
            Resources resources,
            SortedMap<String, Scalar> limits,
            Optional<String> heldFor) {
        LiveAgent agent = state.agent(agentId).orElseThrow();
        var info = agent.info();
        return new Offer(
                state.live().offers().idOf(number),
                claimant.frameworkId(),
                agentId,
                info.hostname(),
                info.ip(),
                claimant.role(),
                resources,
                info.attributes(),
                info.domain(),
                state.decided().maintenance().windowOf(info),
                missingRuntimes(info, claimant.role()),
                agent.executors().isEmpty()
                        ? List.of()
                        : agent.executorsOf(claimant.frameworkId()).stream()
                                .map(executor -> executor.info().executorId())
                                .toList(),
                Optional.of(info.resources()),
                limits,
                heldFor,
                Devices.NONE,
                volumeSupport(agent),
                cachedModels(agent, claimant.role()),
                info.pluginRuntimes());
    }

    private static List<String> cachedModels(LiveAgent agent, Role role) {
        var all = agent.disk().map(DiskAccount::models).orElse(List.of());
        if (all.isEmpty()) {
            return all;
        }
        var prefix = ModelSource.cachePrefix(role);
        return all.stream().filter(id -> id.startsWith(prefix)).toList();
    }

    private static VolumeSupport volumeSupport(LiveAgent agent) {
        return agent.volumes().filter(AgentVolumes::clones).isPresent() ? VolumeSupport.CLONES : VolumeSupport.COPIES;
    }
}
