package io.moorage.engine.allocation;

import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The second half of an offer cycle, which adds revocable resources to the plan of any allocator. Each changed agent's
 * idle resources go to the claimant with the smallest share of revocable resources.
 */
final class RevocableCycle {
    private static final long[] NOBODY = {};

    /** The most parts into which one agent is divided when claimants outnumber agents. */
    private static final int PARTS_MAX = 4;

    private final AllocationIndex index;
    private final ClusterState state;
    private final Plan plan;
    private final ShareTree shares;
    private final HeldOffers held;
    private final RevocableLimits limits;
    private final Map<Integer, List<Integer>> rowsBySlot = new HashMap<>();
    private final List<MadeOffer> outdated = new ArrayList<>();

    RevocableCycle(AllocationIndex index, ClusterState state, Plan plan) {
        this.index = index;
        this.state = state;
        this.plan = plan;
        shares = index.revocable().shares().copy();
        held = index.held().copy();
        limits = new RevocableLimits(index);
        for (int row = 0; row < plan.size(); row++) {
            rowsBySlot
                    .computeIfAbsent(plan.slot(row), slot -> new ArrayList<>(1))
                    .add(row);
            held.add(plan.claimant(row), 1);
            limits.count(plan.claimant(row), plan.granted(row, index.agents()), 1);
        }
    }

    /** Extends the plan, and returns the outstanding offers whose revocable resources no longer exist. */
    List<MadeOffer> run(BitSet slots) {
        int agents = slots.cardinality();
        int parts = Math.clamp(Math.ceilDiv(index.revocable().wanted().size(), Math.max(1, agents)), 1, PARTS_MAX);
        slots.stream()
                .forEach(slot -> state.agent(index.agents().agentAt(slot))
                        .filter(LiveAgent::lendsIdleResources)
                        .ifPresent(agent -> new AgentPlan(agent).make(parts)));
        return outdated;
    }

    /** The decisions about one agent. */
    private final class AgentPlan {
        private final LiveAgent agent;
        private final int slot;
        private final IdleResources idle;
        private Resources spare;

        AgentPlan(LiveAgent agent) {
            this.agent = agent;
            slot = agent.slot();
            idle = new IdleResources(index, agent);
            spare = index.agents().free(slot);
            rows().forEach(row -> spare = spare.minusUpTo(plan.granted(row, index.agents())));
        }

        void make(int partsMax) {
            if (!subtractOutstanding()) {
                return;
            }
            var willing = willing(partsMax);
            if (willing.size() > 1) {
                divide(willing).forEach(this::grant);
            }
            for (var next = willing(1); !next.isEmpty(); next = willing(1)) {
                grant(next.getFirst(), available(next.getFirst()));
            }
            // As with regular resources, a claimant that lets offers time out is served last.
            int silent =
                    shares.first(NOBODY, leaf -> isSilent(shares.claimantOf(leaf)) && accepts(shares.claimantOf(leaf)));
            if (silent >= 0) {
                grant(shares.claimantOf(silent), available(shares.claimantOf(silent)));
            }
        }

        /** Returns false if an offer must be rescinded first. Its end causes another cycle. */
        private boolean subtractOutstanding() {
            int before = outdated.size();
            for (var offer : index.offersOf(state, agent.id())) {
                if (offer.resources().anyRevocable()) {
                    int claimant = index.claimants().find(offer.frameworkId(), offer.role());
                    var amounts = offer.resources().revocable().scalars();
                    if (idle.leftFor(claimant).contains(amounts)) {
                        idle.take(claimant, amounts);
                    } else {
                        outdated.add(offer);
                    }
                }
            }
            return outdated.size() == before;
        }

        /** Returns the first claimants in fair order that would accept what is left. */
        private List<Integer> willing(int countMax) {
            var found = new ArrayList<Integer>(countMax);
            shares.first(NOBODY, leaf -> {
                int claimant = shares.claimantOf(leaf);
                if (index.claimants().wants(claimant) && accepts(claimant)) {
                    found.add(claimant);
                }
                return found.size() == countMax;
            });
            return found;
        }

        /**
         * Gives equal parts to the claimants that are furthest behind, so that the first does not fill the agent. Returns
         * nothing if one of them has declined so little before: then its tasks need more than a part.
         */
        private Map<Integer, Resources> divide(List<Integer> willing) {
            var whole = willing.stream()
                    .map(idle::leftFor)
                    .reduce(Resources::intersect)
                    .orElseThrow();
            var part = divided(whole, willing.size());
            var trial = shares.copy();
            var parts = new LinkedHashMap<Integer, Resources>();
            for (int i = 0; i < willing.size(); i++) {
                int leaf = trial.first(NOBODY, candidate -> willing.contains(trial.claimantOf(candidate)));
                trial.charge(leaf, index.dimensions().vector(part), 0, 0);
                parts.merge(trial.claimantOf(leaf), part, Resources::plus);
            }
            boolean useful = parts.size() > 1
                    && parts.entrySet().stream()
                            .allMatch(entry -> isWorthOffering(entry.getKey(), entry.getValue())
                                    && !index.filters()
                                            .refuses(
                                                    slot,
                                                    entry.getKey(),
                                                    entry.getValue().asRevocable()));
            return useful ? parts : Map.of();
        }

        private boolean isSilent(int claimant) {
            return index.silent().contains(claimant) && index.held().of(claimant) == 0;
        }

        /** A filter does not apply beside a regular offer, so that a task that needs both kinds gets them together. */
        private boolean accepts(int claimant) {
            if (Bits.holds(index.eligibility().barred(slot), claimant)) {
                return false;
            }
            boolean hasRow = rowOf(claimant) >= 0;
            if (!hasRow && held.full(claimant)) {
                index.agents().revisitWhenRoomGrows(slot);
                return false;
            }
            var amounts = available(claimant);
            return isWorthOffering(claimant, amounts)
                    && (hasRow
                            || !index.filters()
                                    .refuses(
                                            slot,
                                            claimant,
                                            amounts.asRevocable().plus(ports())));
        }

        private boolean isWorthOffering(int claimant, Resources amounts) {
            return !amounts.isEmpty() && index.minimums().reached(claimant, amounts);
        }

        private Resources available(int claimant) {
            return withinLimits(claimant, idle.leftFor(claimant));
        }

        private Resources withinLimits(int claimant, Resources amounts) {
            int row = rowOf(claimant);
            var allowed = limits.cut(claimant, amounts, row < 0 ? Resources.NONE : plan.granted(row, index.agents()));
            if (!allowed.equals(amounts)) {
                index.agents().revisitWhenRoomGrows(slot);
            }
            return allowed;
        }

        private void grant(int claimant, Resources wanted) {
            var amounts = withinLimits(claimant, wanted);
            int row = rowOf(claimant);
            if (amounts.isEmpty() || (row < 0 && held.full(claimant))) {
                return;
            }
            var revocable = amounts.asRevocable();
            if (row >= 0) {
                plan.replace(row, plan.granted(row, index.agents()).plus(revocable));
            } else {
                var ports = ports();
                spare = spare.minusUpTo(ports);
                rowsBySlot.computeIfAbsent(slot, key -> new ArrayList<>(1)).add(plan.size());
                plan.grant(slot, claimant, revocable.plus(ports));
                held.add(claimant, 1);
            }
            idle.take(claimant, amounts);
            limits.count(claimant, revocable, 1);
            shares.charge(index.revocable().leaf(claimant), index.dimensions().vector(amounts), 0, 0);
        }

        /** Returns the upper half of the ports that nobody is offered. The rest stay available to regular tasks. */
        private Resources ports() {
            var upper = new ArrayList<Value.Range>();
            long missing = spare.ports().count() / 2;
            for (var range : spare.ports().ranges().reversed()) {
                long count = Math.min(missing, range.end() - range.begin() + 1);
                if (count > 0) {
                    upper.add(new Value.Range(range.end() - count + 1, range.end()));
                }
                missing -= count;
            }
            return Resources.NONE.with(Resources.PORTS, new Value.Ranges(upper));
        }

        private List<Integer> rows() {
            return rowsBySlot.getOrDefault(slot, List.of());
        }

        private int rowOf(int claimant) {
            return rows().stream()
                    .filter(row -> plan.claimant(row) == claimant)
                    .findFirst()
                    .orElse(-1);
        }
    }

    /** Divides CPUs, memory and disk. Other resources are often whole units, and go with the remainder. */
    private static Resources divided(Resources amounts, int parts) {
        var part = new TreeMap<String, Value>();
        for (var name : List.of(Resources.CPUS, Resources.MEM, Resources.DISK)) {
            part.put(name, new Value.Scalar(amounts.thousandths(name) / parts));
        }
        return new Resources(part);
    }
}
