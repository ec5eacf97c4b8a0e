package io.moorage.engine.allocation;

import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.resource.CountedResources;
import io.moorage.engine.state.ClusterResources;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.Capabilities;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the free cluster resources to the offers of any allocator's plan, one task at a time and in the order of the
 * shares. A framework that reports its demand gets what its tasks need. Any other gets all that its quota allows in one
 * offer, on another agent each time. Gangs are left to the planner's direct offers, which are made together.
 */
public final class ClusterResourceCycle {
    private static final long[] NOBODY = {};

    /** The limit on the different tasks that are considered for one claimant, oldest first. */
    private static final int NEEDS_MAX = 64;

    /** The limit on the tasks that one cycle serves. The next cycle continues. */
    private static final int TASKS_MAX = 2_000;

    private final AllocationIndex index;
    private final ClusterState state;
    private final ClusterResourceOffers offers;
    private final ClusterResources declared;
    private final QuotaLedger quota;
    private final Turns turns;
    private final Map<Integer, ArrayDeque<Need>> needs = new HashMap<>();
    private Resources free;

    /** Equal waiting tasks, with what each needs of the cluster and of its agent. */
    private record Need(Resources ofCluster, Resources ofAgent, int count) {}

    /** A row of the plan, and what the tasks that were served so far leave of it. */
    private static final class Row {
        final int number;
        Resources room;
        boolean served;

        Row(int number, Resources room) {
            this.number = number;
            this.room = room;
        }
    }

    private ClusterResourceCycle(AllocationIndex index, ClusterState state, Resources free) {
        this.index = index;
        this.state = state;
        this.free = free;
        offers = index.clusterResources();
        declared = state.decided().clusterResources();
        turns = new Turns(index.claimants(), index.shares());
        quota = new QuotaLedger(index);
        quota.addFree(index.dimensions().vector(free));
    }

    /**
     * Lifts one claimant's filters on one agent, if it declined that agent without the cluster resources that it could
     * now get. Call it on a settled index, before the allocator plans.
     */
    public static void liftFilter(AllocationIndex index, ClusterState state) {
        index.clusterResources()
                .due(of(index, state).map(ClusterResourceCycle::liftOne).orElse(false));
    }

    /** Adds cluster resources to the plan of a settled index. */
    public static void addTo(Plan plan, AllocationIndex index, ClusterState state) {
        if (plan.size() > 0) {
            of(index, state).ifPresent(cycle -> cycle.addTo(plan));
        }
    }

    private static Optional<ClusterResourceCycle> of(AllocationIndex index, ClusterState state) {
        var free = index.clusterResources().free(state);
        return free.isEmpty() || index.claimants().wantingCount() == 0
                ? Optional.empty()
                : Optional.of(new ClusterResourceCycle(index, state, free));
    }

    private boolean liftOne() {
        var slots = new ArrayList<Integer>();
        index.agents().forEachFree(slots::add);
        for (int leaf = turns.next(NOBODY); leaf >= 0; leaf = turns.next(NOBODY)) {
            int claimant = turns.claimantOf(leaf);
            var name = index.claimants().claimant(claimant);
            // The offer for one need erases the refusal of another, so only the pause keeps them from alternating at
            // once.
            boolean rests = offers.leftUnused(name)
                    && needs(claimant).stream().map(Need::ofCluster).distinct().count() > 1;
            for (var need : rests ? List.<Need>of() : needs(claimant)) {
                var slot = slots.stream()
                        .filter(one -> index.filters().refuses(one, claimant, Resources.NONE)
                                && !index.filters().refuses(one, claimant, need.ofCluster())
                                && !Bits.holds(index.barred(one), claimant)
                                && isCapable(one)
                                && room(index.usable(claimant, index.agents().free(one)))
                                        .contains(need.ofAgent()))
                        .min(inTurn(claimant));
                if (slot.isPresent()) {
                    index.filters().lift(slot.get(), claimant);
                    index.agents().due(slot.get());
                    offers.liftedFor(name, need.ofCluster());
                    return true;
                }
            }
            turns.leave(leaf);
        }
        return false;
    }

    private void addTo(Plan plan) {
        var rows = new HashMap<Integer, List<Row>>();
        for (int row = 0; row < plan.size(); row++) {
            var room = room(plan.granted(row, index.agents()));
            if (!room.scalars().isEmpty() && isCapable(plan.slot(row))) {
                rows.computeIfAbsent(plan.claimant(row), claimant -> new ArrayList<>())
                        .add(new Row(row, room));
            }
        }
        int served = 0;
        for (int leaf = turns.next(NOBODY); leaf >= 0 && !free.isEmpty() && served < TASKS_MAX; ) {
            int claimant = turns.claimantOf(leaf);
            var own = rows.get(claimant);
            if (own == null || needs(claimant).isEmpty()) {
                turns.leave(leaf);
            } else if (serveNext(plan, claimant, own)) {
                served++;
            }
            leaf = turns.next(NOBODY);
        }
    }

    /** Serves one task of the claimant's next need, which then goes to the back of the line. */
    private boolean serveNext(Plan plan, int claimant, List<Row> rows) {
        var need = needs(claimant).remove();
        var amounts = need.ofCluster();
        if (!allowed(claimant).contains(amounts)) {
            return false;
        }
        Predicate<Row> declined = row -> index.filters().refuses(plan.slot(row.number), claimant, amounts);
        Predicate<Row> fits = row -> row.room.contains(need.ofAgent());
        // An offer that is too small is the last resort. Its filter then covers the amounts, and is not lifted again.
        var chosen = rows.stream()
                .filter(fits.or(declined.negate().and(row -> !row.served)))
                .min(Comparator.comparing((Row row) -> !fits.test(row))
                        .thenComparing(declined::test)
                        .thenComparing(row -> plan.slot(row.number), inTurn(claimant)));
        chosen.ifPresent(row -> {
            if (need.count() > 1 && fits.test(row)) {
                needs(claimant).add(new Need(amounts, need.ofAgent(), need.count() - 1));
            }
            row.room = row.room.minusUpTo(need.ofAgent());
            row.served = true;
            plan.replace(row.number, plan.granted(row.number, index.agents()).plus(amounts));
            offers.lastSlot(index.claimants().claimant(claimant), plan.slot(row.number));
            charge(claimant, amounts);
        });
        return chosen.isPresent();
    }

    private void charge(int claimant, Resources amounts) {
        int leaf = index.claimants().leaf(claimant);
        var vector = index.dimensions().vector(amounts);
        free = free.minus(amounts);
        quota.take(quota.of(leaf), vector, 0);
        turns.charge(leaf, vector, 0, 0);
    }

    private ArrayDeque<Need> needs(int number) {
        return needs.computeIfAbsent(number, same -> {
            var claimant = index.claimants().claimant(number);
            var allowed = allowed(number);
            return offers.demandsOf(claimant)
                    .map(demands -> demands.filter(demand -> !demand.together())
                            .sorted(Comparator.comparingLong((Demand demand) -> -(long) demand.priority())
                                    .thenComparing(Demand::since)
                                    .thenComparing(Demand::id))
                            .flatMap(demand -> demand.shapes().stream()))
                    .map(shapes -> unserved(shapes.toList(), offers.offeredTo(claimant)))
                    .orElseGet(() -> Stream.of(new Need(allowed, Resources.NONE, 1)))
                    .filter(need -> !need.ofCluster().isEmpty() && allowed.contains(need.ofCluster()))
                    .limit(NEEDS_MAX)
                    .filter(need -> !offers.isPaused(index, claimant, need.ofCluster()))
                    .sorted(Comparator.comparing(need -> !need.ofCluster().equals(offers.liftedFor(claimant))))
                    .collect(Collectors.toCollection(ArrayDeque::new));
        });
    }

    /** Returns the tasks that need cluster resources, except for those that outstanding offers already cover. */
    private Stream<Need> unserved(List<Shape> shapes, Resources offered) {
        var unserved = new ArrayList<Need>();
        var rest = offered;
        for (var shape : shapes) {
            var each = declared.within(shape.resources());
            int count = each.isEmpty() ? 0 : shape.count();
            for (; count > 0 && rest.contains(each); count--) {
                rest = rest.minus(each);
            }
            if (count > 0) {
                unserved.add(new Need(each, declared.without(shape.resources().scalars()), count));
            }
        }
        return unserved.stream();
    }

    /** Returns the free amounts that the limits of the claimant's role and the guarantees of others leave to it. */
    private Resources allowed(int claimant) {
        int role = quota.of(index.claimants().leaf(claimant));
        var amounts = new TreeMap<>(free.byName());
        amounts.replaceAll((name, amount) -> new Scalar(Math.min(
                free.thousandths(name), quota.bound(role, index.dimensions().of(name)))));
        return new Resources(amounts);
    }

    /** Orders slots so that those after the claimant's last one come first. */
    private Comparator<Integer> inTurn(int claimant) {
        int last = offers.lastSlot(index.claimants().claimant(claimant));
        return Comparator.comparing((Integer slot) -> slot <= last).thenComparing(Comparator.naturalOrder());
    }

    private static Resources room(Resources some) {
        return CountedResources.asAmounts(some.nonRevocable());
    }

    private boolean isCapable(int slot) {
        return state.agent(index.agents().agentAt(slot))
                .filter(agent -> agent.info().capabilities().contains(Capabilities.CLUSTER_RESOURCES))
                .isPresent();
    }
}
