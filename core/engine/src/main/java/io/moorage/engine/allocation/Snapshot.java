package io.moorage.engine.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.Devices;
import io.moorage.api.FrameworkId;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Claimant;
import io.moorage.api.allocation.ClaimantSet;
import io.moorage.api.allocation.OfferableAgent;
import io.moorage.api.allocation.RoleStanding;
import io.moorage.api.demand.Shape;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedRole;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A settled index at one moment. Taking it notes references alone, so that the loop is held for a short time however large the cluster
 * is; the values that an allocator reads are made of them by whoever wants them, on any thread and at any time.
 */
public final class Snapshot {
    private final long number;
    private final ClusterState state;
    private final List<FreeAgent> agents = new ArrayList<>();
    private final RefusedBundles refused;
    private final List<Supplier<Claimant>> claimants = new ArrayList<>();
    private final List<String> names;
    private final List<RoleStanding> roles;
    private final long[] total;
    private final Set<String> excluded;
    private final int frameworkOffersMax;
    private final List<Shape> typical;

    private record FreeAgent(
            int slot, AgentId id, Resources free, ClaimantSet barred, Optional<DeviceTable.Entry> devices) {}

    Snapshot(
            AllocationIndex index,
            ClusterState state,
            long number,
            Function<io.moorage.engine.change.Claimant, List<Shape>> waiting) {
        this.number = number;
        this.state = state;
        names = index.dimensions().names();
        var barred = new IdentityHashMap<long[], ClaimantSet>();
        index.agents()
                .forEachFree(slot -> agents.add(new FreeAgent(
                        slot,
                        index.agents().agentAt(slot),
                        index.agents().free(slot),
                        barred.computeIfAbsent(index.barred(slot), ClaimantSet::ofWords),
                        index.devices().of(slot))));
        typical = index.devices().typical();
        refused = index.filters().refused();
        for (int claimant = 0; claimant < index.claimants().numbers(); claimant++) {
            if (index.claimants().known(claimant)) {
                boolean wants = index.claimants().wants(claimant);
                claimants.add(claimant(
                        index, claimant, wants ? waiting.apply(index.claimants().claimant(claimant)) : List.of()));
            }
        }
        roles = roles(index);
        total = index.accounts().total().clone();
        excluded = index.accounts().excluded();
        frameworkOffersMax = index.held().frameworkMax();
    }

    public long number() {
        return number;
    }

    /** As an allocator gets it; made anew each time. */
    public AllocationSnapshot values() {
        return new AllocationSnapshot(
                number,
                agents.stream().map(this::agent).toList(),
                claimants.stream().map(Supplier::get).toList(),
                roles,
                amounts(total),
                excluded,
                frameworkOffersMax,
                typical);
    }

    /** The offers that the framework had not answered in that role. */
    public List<MadeOffer> unanswered(FrameworkId frameworkId, Role role) {
        return state.live().offers().of(frameworkId).stream()
                .filter(offer -> offer.role().equals(role))
                .toList();
    }

    private OfferableAgent agent(FreeAgent agent) {
        var info = agent.devices()
                .map(DeviceTable.Entry::info)
                .orElseGet(() -> state.agent(agent.id()).orElseThrow().info());
        return new OfferableAgent(
                agent.id(),
                info,
                agent.free(),
                agent.barred(),
                refused.of(agent.slot()),
                agent.devices().map(DeviceTable.Entry::devices).orElse(Devices.NONE));
    }

    private Supplier<Claimant> claimant(AllocationIndex index, int number, List<Shape> waiting) {
        var claimant = index.claimants().claimant(number);
        int leaf = index.claimants().leaf(number);
        boolean wants = index.claimants().wants(number);
        var held = index.shares().held(leaf);
        long offersMade = index.shares().offers(leaf);
        int offersHeld = index.held().of(number);
        var slice = index.slices().slice(number);
        var minimum = index.minimums().stated(number);
        var capabilities = index.known().of(number);

        return () -> new Claimant(
                number,
                claimant.frameworkId(),
                claimant.role(),
                wants,
                amounts(held),
                offersMade,
                offersHeld,
                slice,
                minimum,
                capabilities,
                waiting);
    }

    private List<RoleStanding> roles(AllocationIndex index) {
        var consumed = new TreeMap<Role, SortedMap<String, Scalar>>(Role.BY_TREE);
        var ledger = new QuotaLedger(index);
        for (int number = 0; number < index.quotas().size(); number++) {
            var amounts = new long[names.size()];
            for (int dimension = 0; dimension < amounts.length; dimension++) {
                amounts[dimension] = ledger.consumed(number, dimension);
            }
            consumed.put(index.quotas().role(number), amounts(amounts));
        }
        return index.quotas().decided().values().stream()
                .filter(role ->
                        role.weight() != DecidedRole.WEIGHT || !role.quota().equals(Quota.NONE))
                .map(role -> new RoleStanding(
                        role.role(), role.weight(), role.quota(), consumed.getOrDefault(role.role(), new TreeMap<>())))
                .sorted((one, other) -> Role.BY_TREE.compare(one.role(), other.role()))
                .toList();
    }

    private SortedMap<String, Scalar> amounts(long[] vector) {
        var amounts = new TreeMap<String, Scalar>();
        for (int dimension = 0; dimension < vector.length; dimension++) {
            if (vector[dimension] != 0) {
                amounts.put(names.get(dimension), new Scalar(vector[dimension]));
            }
        }
        return amounts;
    }
}
