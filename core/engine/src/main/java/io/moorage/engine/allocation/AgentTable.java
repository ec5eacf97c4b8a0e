package io.moorage.engine.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.engine.state.ClusterState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Agents by slot, with what is free of each. What changed of an agent is only noted, and counted once when a cycle needs it. An agent
 * is due while it was not looked at since something of it became free or somebody stopped refusing it. Bundles are compared by
 * reference, which is cheap, and enough: a whole agent is offered as the very bundle that is free of it, unless some of it is reserved.
 */
@SuppressWarnings("ReferenceEquality")
final class AgentTable {
    private static final long[] NO_OFFERS = {};

    private final Dimensions dimensions;
    private final Minimums minimums;
    private final Divisions divisions;
    private final AgentOrder order = new AgentOrder();
    private final Map<AgentId, Integer> slots = new HashMap<>();
    private final Map<Integer, Resources> forHolds = new HashMap<>();
    private @Nullable AgentId[] ids = new AgentId[16];
    private Resources[] unused = bundles(16);
    private Resources[] free = bundles(16);
    private Resources[] measured = bundles(16);
    private @Nullable Division[] unusedKinds = new Division[16];
    private @Nullable Division[] freeKinds = new Division[16];
    private long[] vectors = new long[0];
    private int width;
    private long[][] offers = numbers(16);
    private final BitSet connected = new BitSet();
    private final BitSet withheld = new BitSet();
    private final BitSet some = new BitSet();
    private final BitSet special = new BitSet();
    private final BitSet worthwhile = new BitSet();
    private final BitSet measuredWorthwhile = new BitSet();
    private final BitSet stale = new BitSet();
    private final BitSet tasksChanged = new BitSet();
    private final BitSet recounted = new BitSet();
    private final BitSet due = new BitSet();
    private final BitSet kept = new BitSet();
    private final BitSet changed = new BitSet();
    private final BitSet limited = new BitSet();
    private boolean roomGrew;
    private boolean allDue;
    private int[] expected = {};

    AgentTable(Dimensions dimensions, Minimums minimums) {
        this.dimensions = dimensions;
        this.minimums = minimums;
        divisions = new Divisions(dimensions);
    }

    private static Resources[] bundles(int length) {
        var none = new Resources[length];
        Arrays.fill(none, Resources.NONE);
        return none;
    }

    private static long[][] numbers(int length) {
        var none = new long[length][];
        Arrays.fill(none, NO_OFFERS);
        return none;
    }

    /** -1 if it is not here. */
    int slot(AgentId id) {
        return slots.getOrDefault(id, -1);
    }

    /** The next offers are of agents in these slots, as far as anyone knows. */
    void expect(int[] slots) {
        expected = slots;
    }

    /** The slot of the agent of that row, found without a search if it is where it is expected. */
    int slot(AgentId id, int row) {
        int slot = row < expected.length ? expected[row] : 0;
        return slot < ids.length && ids[slot] == id ? slot : slot(id);
    }

    AgentId agentAt(int slot) {
        var id = ids[slot];
        if (id == null) {
            throw new IllegalStateException("No agent is in slot %d.".formatted(slot));
        }
        return id;
    }

    void connect(AgentId id, int slot) {
        if (slot >= ids.length) {
            int before = ids.length;
            int length = Math.max(slot + 1, before * 2);
            ids = Arrays.copyOf(ids, length);
            unused = Arrays.copyOf(unused, length);
            free = Arrays.copyOf(free, length);
            measured = Arrays.copyOf(measured, length);
            offers = Arrays.copyOf(offers, length);
            unusedKinds = Arrays.copyOf(unusedKinds, length);
            freeKinds = Arrays.copyOf(freeKinds, length);
            Arrays.fill(unused, before, length, Resources.NONE);
            Arrays.fill(free, before, length, Resources.NONE);
            Arrays.fill(measured, before, length, Resources.NONE);
            Arrays.fill(offers, before, length, NO_OFFERS);
            vectors = Arrays.copyOf(vectors, length * width);
        }
        ids[slot] = id;
        slots.put(id, slot);
        connected.set(slot);
        tasksChanged(slot);
        due.set(slot);
    }

    void disconnect(int slot) {
        connected.clear(slot);
        stale.set(slot);
    }

    /** Whether operators want that nothing of it is offered. */
    void withhold(int slot, boolean wanted) {
        withheld.set(slot, wanted);
        stale.set(slot);
    }

    void remove(AgentId id, int slot) {
        slots.remove(id);
        order.remove(slot);
        forHolds.remove(slot);
        ids[slot] = null;
        recounted.set(slot);
        unused(slot, Resources.NONE);
        free(slot, Resources.NONE);
        offers[slot] = NO_OFFERS;
        connected.clear(slot);
        withheld.clear(slot);
        worthwhile.clear(slot);
        stale.clear(slot);
        tasksChanged.clear(slot);
        due.clear(slot);
        kept.clear(slot);
    }

    /** Sets the plain resources that holds keep out of ordinary offers. */
    void hold(int slot, Resources amounts) {
        if (amounts.isEmpty()) {
            forHolds.remove(slot);
        } else {
            forHolds.put(slot, amounts);
        }
        stale.set(slot);
    }

    Resources held(int slot) {
        return forHolds.getOrDefault(slot, Resources.NONE);
    }

    Resources withoutHolds(int slot, Resources some) {
        return forHolds.containsKey(slot) ? some.minusUpTo(held(slot)).offerable() : some;
    }

    /** Returns the scalars that would be free without holds; of a settled table. */
    Resources freeButWithheld(ClusterState state) {
        return Resources.sum(forHolds.keySet().stream()
                .map(slot ->
                        left(slot, unused[slot], state).intersect(held(slot)).scalars())
                .toList());
    }

    void tasksChanged(int slot) {
        tasksChanged.set(slot);
        recounted.set(slot);
        stale.set(slot);
    }

    /** Passes the slots whose tasks have changed since the last call, each with its agent unless that was removed. */
    void takeRecounted(BiConsumer<Integer, Optional<AgentId>> consumer) {
        recounted.stream().forEach(slot -> consumer.accept(slot, Optional.ofNullable(ids[slot])));
        recounted.clear();
    }

    /** An offer was made of it. */
    void offered(int slot, long number, Resources resources, OfferedSum sum) {
        var known = offers[slot];
        if (known.length == 0) {
            offers[slot] = new long[] {number};
        } else {
            offers[slot] = Arrays.copyOf(known, known.length + 1);
            offers[slot][known.length] = number;
        }
        var kinds = freeKinds[slot];
        if (kinds != null) {
            var part = kinds.part(resources);
            sum.add(part);
            free(slot, part.rest());
        } else if (!resources.special().isEmpty()) {
            // A direct offer can take reservations from an offer that was rescinded in the same turn.
            sum.add(divisions.of(resources).part(resources));
            free(slot, free[slot].offerableBeside(resources));
        } else if (resources == measured[slot] && width == dimensions.count()) {
            sum.add(vectors, slot * width);
            free(slot, free[slot] == resources ? Resources.NONE : free[slot].offerableBeside(resources));
        } else {
            sum.add(dimensions.vector(resources), 0);
            free(slot, free[slot].offerableBeside(resources));
        }
        if (!free[slot].isEmpty()) {
            stale.set(slot);
        }
    }

    void offerEnded(int slot, long number) {
        offers[slot] = offers[slot].length == 1 && offers[slot][0] == number
                ? NO_OFFERS
                : Arrays.stream(offers[slot]).filter(known -> known != number).toArray();
        stale.set(slot);
    }

    long[] offers(int slot) {
        return offers[slot];
    }

    void due(int slot) {
        due.set(slot);
    }

    void allDue() {
        allDue = true;
    }

    /** Somebody may take more than before of what quotas keep. */
    void roomGrew() {
        roomGrew = true;
    }

    boolean anyDue() {
        return anyWanted() || !stale.isEmpty() || (roomGrew && !kept.isEmpty());
    }

    /** Whether one is due for who wants it now, not only for what became free of it. */
    boolean anyWanted() {
        return allDue || !due.isEmpty();
    }

    /** Counts what is free of the agents of which something changed. */
    void settle(ClusterState state) {
        for (int slot = stale.nextSetBit(0); slot >= 0; slot = stale.nextSetBit(slot + 1)) {
            settle(slot, state);
        }
        changed.or(stale);
        stale.clear();
        tasksChanged.clear();
        if (roomGrew) {
            due.or(kept);
            changed.or(limited);
            limited.clear();
            roomGrew = false;
        }
        changed.or(allDue ? connected : due);
    }

    /** Returns the agents on offer that changed since the last call; for the revocable half of a cycle. */
    BitSet takeChanged() {
        var taken = (BitSet) changed.clone();
        changed.clear();
        taken.and(connected);
        taken.andNot(withheld);
        return taken;
    }

    boolean anyChanged() {
        return !changed.isEmpty() || (roomGrew && !limited.isEmpty());
    }

    /** Notes that a limit withheld revocable resources of the agent. */
    void revisitWhenRoomGrows(int slot) {
        limited.set(slot);
    }

    private void settle(int slot, ClusterState state) {
        if (tasksChanged.get(slot)) {
            var agent = state.agent(agentAt(slot)).orElseThrow();
            order.update(agent);
            var counted = agent.unused();
            if (!counted.equals(unused[slot])) {
                unused(slot, counted);
            }
        }
        var before = free[slot];
        var kinds = unusedKinds[slot];
        if (kinds == null) {
            free(slot, left(slot, unused[slot], state));
        } else {
            free(slot, left(slot, kinds, state));
        }
        if (!forHolds.isEmpty() && forHolds.containsKey(slot)) {
            var open = withoutHolds(slot, free[slot]);
            if (open.special().isEmpty()) {
                free(slot, open);
            } else {
                free(slot, divisions.of(open));
            }
        }
        var left = free[slot];
        // What an offer leaves of an agent was looked at when the offer was made.
        if (left != before && (before.isEmpty() || !before.contains(left))) {
            due.set(slot);
        }
        measure(slot, left);
    }

    private void unused(int slot, Resources some) {
        var kinds = some.special().isEmpty() ? null : divisions.of(some.offerable());
        unusedKinds[slot] = kinds;
        unused[slot] = kinds == null ? some : kinds.all();
    }

    private void free(int slot, Division kinds) {
        boolean isSpecial = !kinds.all().special().isEmpty();
        free(slot, kinds.all());
        freeKinds[slot] = isSpecial ? kinds : null;
        special.set(slot, isSpecial);
    }

    /** Plain ones; looked at only if they are new, as a cycle has no time to fetch them all from memory. */
    private void free(int slot, Resources left) {
        free[slot] = left;
        freeKinds[slot] = null;
        special.clear(slot);
        boolean any = left != Resources.NONE && (left == measured[slot] || !left.isEmpty());
        some.set(slot, any);
        if (!any) {
            worthwhile.clear(slot);
        }
    }

    private Resources left(int slot, Resources ofTasks, ClusterState state) {
        var left = offered(slot) ? ofTasks : Resources.NONE;
        for (long number : offers[slot]) {
            var held = state.live().offers().resources(number);
            left = left == held ? Resources.NONE : left.offerableBeside(held);
        }
        return left;
    }

    private Division left(int slot, Division ofTasks, ClusterState state) {
        var left = offered(slot) ? ofTasks : divisions.nothing();
        for (long number : offers[slot]) {
            left = left.part(state.live().offers().resources(number)).rest();
        }
        return left;
    }

    private boolean offered(int slot) {
        return connected.get(slot) && !withheld.get(slot);
    }

    /** How what is free there is divided. */
    Division division(int slot) {
        var kinds = freeKinds[slot];
        return kinds == null ? new Division(dimensions, free[slot]) : kinds;
    }

    /** What {@link #settle} would find free, or did. */
    Resources settled(int slot, ClusterState state) {
        if (!stale.get(slot)) {
            return free[slot];
        }
        boolean changed = tasksChanged.get(slot);
        var ofTasks = changed ? state.agent(agentAt(slot)).orElseThrow().unused() : unused[slot];
        return withoutHolds(slot, left(slot, ofTasks.offerable(), state));
    }

    /** A bundle that comes back is measured already: an agent is offered and declined many times before its tasks change. */
    private void measure(int slot, Resources left) {
        if (!some.get(slot)) {
            worthwhile.clear(slot);
            return;
        }
        if (left != measured[slot]) {
            widen();
            Arrays.fill(vectors, slot * width, (slot + 1) * width, 0);
            dimensions.add(left, 1, vectors, slot * width);
            measured[slot] = left;
            measuredWorthwhile.set(slot, minimums.reachedForSome(vectors, slot * width));
        }
        worthwhile.set(slot, measuredWorthwhile.get(slot));
    }

    /** What is worth an offer is not what it was. */
    void measureAgain() {
        for (int slot = 0; slot < free.length; slot++) {
            if (!free[slot].isEmpty()) {
                measured[slot] = Resources.NONE;
                measure(slot, free[slot]);
            }
        }
    }

    private void widen() {
        if (width != dimensions.count()) {
            vectors = dimensions.widened(vectors, width);
            width = dimensions.count();
            vectors = Arrays.copyOf(vectors, ids.length * width);
        }
    }

    /** Those to look at, in the order of offers. */
    void forEachDue(IntConsumer consumer) {
        order.forEach(worthwhile, slot -> {
            if (allDue || due.get(slot)) {
                consumer.accept(slot);
            }
        });
    }

    /** Those with offers that are out, by slot: all, or the ones where somebody stopped refusing some or could be offered more. */
    void forEachOffered(boolean all, IntConsumer consumer) {
        for (int slot = all ? 0 : due.nextSetBit(0);
                slot >= 0 && slot < offers.length;
                slot = all ? slot + 1 : due.nextSetBit(slot + 1)) {
            if (offers[slot].length > 0) {
                consumer.accept(slot);
            }
        }
    }

    /** Those of which something is free, in the order of offers. */
    void forEachFree(IntConsumer consumer) {
        order.forEach(some, consumer);
    }

    boolean anyToLookAt() {
        return allDue ? !worthwhile.isEmpty() : worthwhile.intersects(due);
    }

    /** An agent of which nothing is known but what is free. */
    void put(int slot, AgentId id, Resources left) {
        connect(id, slot);
        tasksChanged.clear(slot);
        stale.clear(slot);
        unused(slot, left);
        var kinds = unusedKinds[slot];
        if (kinds == null) {
            free(slot, left);
        } else {
            free(slot, kinds);
        }
        measure(slot, free[slot]);
    }

    /** All that were due have been looked at. */
    void lookedAt() {
        due.clear();
        allDue = false;
    }

    /** Of those that are due, remembers the ones of which quotas or bounds keep something from some who want it. */
    void keep(IntPredicate keptFromSome) {
        forEachDue(slot -> kept.set(slot, !free[slot].isEmpty() && keptFromSome.test(slot)));
    }

    void keepNone() {
        kept.clear();
    }

    /** Whether some of what is free there is not plain: reserved, revocable, shared or on a disk of its own. */
    boolean special(int slot) {
        return special.get(slot);
    }

    boolean anySpecialDue() {
        if (special.isEmpty()) {
            return false;
        }
        var any = new boolean[1];
        forEachDue(slot -> any[0] |= special.get(slot));
        return any[0];
    }

    /** What counts against quotas of all that is free, in thousandths by dimension. */
    long[] freeInAll() {
        widen(); // an agent may have brought a resource of which nothing is free
        var sum = new long[width];
        for (int slot = some.nextSetBit(0); slot >= 0; slot = some.nextSetBit(slot + 1)) {
            var kinds = freeKinds[slot];
            var counted = kinds == null ? vectors : kinds.whole().counted();
            int from = kinds == null ? slot * width : 0;
            for (int dimension = 0; dimension < width; dimension++) {
                sum[dimension] += counted[from + dimension];
            }
        }
        return sum;
    }

    Resources free(int slot) {
        return free[slot];
    }

    /** What is free of each that is due, in thousandths by dimension. */
    long[] vectors() {
        widen();
        return vectors;
    }

    /** Where the agent's vector begins. */
    int vector(int slot) {
        return slot * dimensions.count();
    }
}
