package io.moorage.engine.allocation;

import io.moorage.api.AgentInfo;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Claimant;
import io.moorage.api.allocation.Grant;
import io.moorage.api.allocation.OfferableAgent;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.rule.OfferRule.AgentTest;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.Decided;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * The bundled allocator behind the contract of those in zips: makes an index of the snapshot and has {@link DrfAllocator} plan. A master
 * never does that, for its own index is kept up change by change.
 */
public final class SnapshotDrf implements SnapshotAllocator {
    @Override
    public List<Grant> plan(AllocationSnapshot snapshot) {
        var index = new AllocationIndex(AllocationConfig.DEFAULT
                .withOffersMax(snapshot.frameworkOffersMax())
                .withFairShareExcluded(snapshot.excluded()));
        index.accounts().count(bundle(snapshot.total()), 1);
        var numbers = new int
                [snapshot.claimants().stream().mapToInt(Claimant::number).max().orElse(-1) + 1];
        snapshot.agents().forEach(agent -> index.accounts().count(agent.free(), 0));
        snapshot.claimants().forEach(claimant -> numbers[claimant.number()] = join(index, claimant));
        for (int slot = 0; slot < snapshot.agents().size(); slot++) {
            put(index, slot, snapshot.agents().get(slot), snapshot.claimants(), numbers);
        }
        snapshot.claimants().forEach(claimant -> bar(index, claimant, numbers, snapshot.agents()));
        decide(index, snapshot, numbers);
        var plan = new DrfAllocator().plan(index);
        var grants = new ArrayList<Grant>(plan.size());
        for (int row = 0; row < plan.size(); row++) {
            var claimant = index.claimants().claimant(plan.claimant(row));
            grants.add(new Grant(
                    index.agents().agentAt(plan.slot(row)),
                    claimant.frameworkId(),
                    claimant.role(),
                    plan.granted(row, index.agents())));
        }
        return grants;
    }

    private static Resources bundle(SortedMap<String, Scalar> amounts) {
        return Resources.of(amounts);
    }

    private static int join(AllocationIndex index, Claimant claimant) {
        index.accounts().count(bundle(claimant.held()), 0); // learns the names
        int number = index.claimants().findOrAdd(claimant.frameworkId(), claimant.role());
        index.claimants()
                .charge(
                        number,
                        index.dimensions().vector(bundle(claimant.held())),
                        Math.toIntExact(claimant.offersMade()));
        index.claimants().want(number, claimant.wants());
        index.minimums().want(number, Optional.of(claimant.minimum()));
        index.slices().want(number, claimant.slice());
        index.known().say(number, claimant.capabilities());
        index.held().add(number, claimant.offersHeld());
        return number;
    }

    private static void put(
            AllocationIndex index, int slot, OfferableAgent agent, List<Claimant> claimants, int[] numbers) {
        index.agents().put(slot, agent.id(), agent.free());
        index.eligibility().put(slot, named(agent));
        for (var refused : agent.refused()) {
            for (var claimant : claimants) {
                if (refused.claimants().contains(claimant)) {
                    index.filters().set(slot, numbers[claimant.number()], refused.bundle(), Instant.MAX);
                }
            }
        }
    }

    /** By its name rules tell it from all others. */
    private static AgentInfo named(OfferableAgent agent) {
        var info = agent.info();
        return new AgentInfo(
                agent.id().value(),
                info.ip(),
                info.port(),
                info.resources(),
                info.attributes(),
                info.version(),
                info.domain(),
                info.capabilities());
    }

    private static void bar(AllocationIndex index, Claimant claimant, int[] numbers, List<OfferableAgent> agents) {
        var from = new HashSet<String>();
        for (var agent : agents) {
            if (agent.barred().contains(claimant)) {
                from.add(agent.id().value());
            }
        }
        if (!from.isEmpty()) {
            index.eligibility().ask(numbers[claimant.number()], List.of(new NotOn(from)));
        }
    }

    private record NotOn(Set<String> hostnames) implements AgentTest {
        @Override
        public boolean passes(AgentInfo agent) {
            return !hostnames.contains(agent.hostname());
        }

        @Override
        public String reason(AgentInfo agent) {
            return "the agent is excluded";
        }

        @Override
        public boolean readsHostname() {
            return true;
        }
    }

    private static void decide(AllocationIndex index, AllocationSnapshot snapshot, int[] numbers) {
        var state = ClusterAppliers.begin(Decided.EMPTY);
        for (var role : snapshot.roles()) {
            state = ClusterAppliers.apply(state, new DurableChange.RoleQuotaSet(role.role(), role.quota()));
            state = ClusterAppliers.apply(state, new DurableChange.RoleWeightSet(role.role(), role.weight()));
        }
        var decided = state.decided().roles();
        index.quotas().follow(decided);
        index.shares().weigh(decided);
        index.shares().settle();
        // What roles have consumed is more than what is held where something is reserved, and less where something is
        // revocable.
        for (var role : snapshot.roles().reversed()) {
            var beside = index.dimensions().vector(bundle(role.consumed()));
            for (var claimant : snapshot.claimants()) {
                if (claimant.role().within(role.role())) {
                    var held = index.shares().held(index.claimants().leaf(numbers[claimant.number()]));
                    for (int dimension = 0; dimension < held.length; dimension++) {
                        beside[dimension] -= held[dimension];
                    }
                }
            }
            var known = new long[beside.length];
            index.accounts().reserved().addBeside(role.role(), known, 0);
            for (int dimension = 0; dimension < beside.length; dimension++) {
                beside[dimension] -= known[dimension];
            }
            if (!role.quota().equals(Quota.NONE)) {
                index.accounts().reserved().add(role.role(), beside);
            }
        }
    }
}
