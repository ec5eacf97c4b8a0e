package io.moorage.engine.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.Sorters;
import io.moorage.engine.Sorters.Sorter;
import io.moorage.engine.state.DecidedRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * What each node of a {@link RoleTree} holds, and among the children of each node the order of dominant resource fairness
 * (Ghodsi et al., NSDI 2011, section 3; Bhattacharya et al., Hierarchical Scheduling for Diverse Datacenter Workloads, SoCC
 * 2013): the smaller dominant share, divided by the role's weight, first, then who was offered less often, then by name. Who wants nothing keeps counting in the shares above it,
 * but is in no order.
 *
 * <p>Columns by node. An order is kept up when a share changes; only a new total or a new node has all sorted anew, once, by
 * {@link #settle}.
 */
final class ShareTree {
    private static final int ROOT = RoleTree.ROOT;
    private static final int NONE = RoleTree.NONE;

    /** From so many on it is worth asking whether all of a role are refused before asking each. */
    private static final int MANY = 16;

    private final Dimensions dimensions;
    private final RoleTree roles;
    private final Map<String, Double> weights;
    private final SharedVolumes shared;
    private long[] total;
    private int width;
    private boolean[] present;
    private long[] allocated;
    private double[] share;
    private double[] weight;
    private long[] offers;
    private @Nullable SortedNodes[] orders;
    private long[] @Nullable [] claimants = {};
    private boolean settled = true;
    private Sorters sorters = Sorters.DRF;
    private long seed;
    private long @Nullable [] turns;
    private double @Nullable [] tickets;

    ShareTree(Dimensions dimensions) {
        this.dimensions = dimensions;
        roles = new RoleTree();
        weights = new HashMap<>();
        shared = new SharedVolumes();
        total = new long[0];
        present = new boolean[16];
        allocated = new long[0];
        share = new double[16];
        weight = new double[16];
        offers = new long[16];
        orders = new SortedNodes[16];
        begin(ROOT);
    }

    /** For planning: what a plan charges here is seen by nobody else. Nodes are neither added nor removed in it. */
    private ShareTree(ShareTree other) {
        dimensions = other.dimensions;
        roles = other.roles;
        weights = other.weights;
        shared = other.shared;
        total = other.total;
        width = other.width;
        weight = other.weight;
        present = other.present.clone();
        allocated = other.allocated.clone();
        share = other.share.clone();
        offers = other.offers.clone();
        int nodes = roles.nodes();
        orders = new SortedNodes[nodes];
        sorters = other.sorters;
        seed = other.seed;
        for (int node = 0; node < roles.nodes(); node++) {
            var order = other.orders[node];
            orders[node] = order == null ? null : order.copy();
        }
        if (sorters.random()) {
            turns = new long[nodes];
            tickets = new double[nodes];
            for (int node = 1; node < roles.nodes(); node++) {
                draw(node, tickets, 0);
            }
            sort();
        }
    }

    private void draw(int node, double[] tickets, long turn) {
        if (roles.parent(node) != NONE) {
            tickets[node] += Tickets.wait(seed, roles.path(node), turn) / weight[node];
        }
    }

    /** Whose turn it is in copies made from now on. */
    void sorted(Sorters by, long planSeed) {
        sorters = by;
        seed = planSeed;
    }

    private boolean drawn(int node) {
        return (roles.isRole(node) ? sorters.roles() : sorters.frameworks()) == Sorter.RANDOM;
    }

    /** @throws IllegalStateException unless it is settled */
    ShareTree copy() {
        if (!settled) {
            throw new IllegalStateException("Settle the tree before planning on it.");
        }
        return new ShareTree(this);
    }

    /** A leaf below the role; it wants nothing yet. */
    int addClaimant(int claimant, String role, String name) {
        return roles.addClaimant(claimant, role, name, this::begin);
    }

    /** A new node holds nothing. */
    private void begin(int node) {
        if (node >= share.length) {
            grow(node * 2);
        }
        if (allocated.length < (node + 1) * width) {
            allocated = Arrays.copyOf(allocated, Math.max((node + 1) * width, share.length * width));
        }
        present[node] = false;
        share[node] = 0;
        weight[node] = roles.isRole(node) ? weightOf(roles.path(node)) : DecidedRole.WEIGHT;
        offers[node] = 0;
        orders[node] = roles.isRole(node) ? new SortedNodes() : null;
        Arrays.fill(allocated, node * width, (node + 1) * width, 0);
    }

    private void grow(int capacity) {
        present = Arrays.copyOf(present, capacity);
        share = Arrays.copyOf(share, capacity);
        weight = Arrays.copyOf(weight, capacity);
        offers = Arrays.copyOf(offers, capacity);
        orders = Arrays.copyOf(orders, capacity);
    }

    /** The claimant's leaf and every role that is empty without it; what it held counts nowhere any more. */
    void removeClaimant(int leaf) {
        want(leaf, false);
        var less = held(leaf);
        Arrays.setAll(less, dimension -> -less[dimension]);
        charge(leaf, less, 0, 0);
        roles.remove(leaf, node -> orders[node] = null);
    }

    /** Whether the claimant is to be in the order. */
    void want(int leaf, boolean wants) {
        if (present[leaf] == wants) {
            return;
        }
        if (wants) {
            claimants = new long[0][];
        }
        for (int node = leaf; node != ROOT; node = roles.parent(node)) {
            var order = orderAbove(node);
            boolean was = present[node];
            boolean is = node == leaf ? wants : order(node).size() > 0;
            if (was == is) {
                return;
            }
            present[node] = is;
            if (is) {
                order.insert(this, node);
            } else {
                order.remove(this, node);
            }
        }
    }

    boolean wants(int leaf) {
        return present[leaf];
    }

    private SortedNodes orderAbove(int node) {
        return order(roles.parent(node));
    }

    private SortedNodes order(int role) {
        var order = orders[role];
        if (order == null) {
            throw new IllegalStateException("Node %d is not a role.".formatted(role));
        }
        return order;
    }

    /** The leaf and every role above it hold that vector more. */
    void charge(int leaf, long[] vector, int offset, int offersMade) {
        for (int node = leaf; node != ROOT; node = roles.parent(node)) {
            var order = orderAbove(node);
            int place = settled && present[node] ? order.place(this, node) : NONE;
            for (int dimension = 0; dimension < width; dimension++) {
                allocated[node * width + dimension] += vector[offset + dimension];
            }
            offers[node] += offersMade;
            if (tickets != null && turns != null) {
                for (int turn = 0; turn < offersMade; turn++) {
                    draw(node, tickets, ++turns[node]);
                }
            }
            if (settled) {
                share[node] = shareOf(node);
            }
            if (place != NONE) {
                order.move(this, place);
            }
        }
    }

    /** The leaf and every role above it hold the shared volumes among these once more, or with a negative sign once less. */
    void share(int leaf, AgentId agentId, Resources some, int sign) {
        if (!SharedVolumes.any(some)) {
            return;
        }
        for (int node = leaf; node != ROOT; node = roles.parent(node)) {
            var order = orderAbove(node);
            int place = settled && present[node] ? order.place(this, node) : NONE;
            shared.hold(node, agentId, some, sign);
            if (settled) {
                share[node] = shareOf(node);
            }
            if (place != NONE) {
                order.move(this, place);
            }
        }
    }

    private double shareOf(int node) {
        double dominant = 0;
        for (int dimension = 0; dimension < width; dimension++) {
            long all = total[dimension];
            if (all > 0) {
                dominant = Math.max(dominant, (double) allocated[node * width + dimension] / all);
            }
        }
        return (shared.isEmpty() ? dominant : Math.max(dominant, shareOfDisk(node))) / weight[node];
    }

    private double shareOfDisk(int node) {
        int disk = dimensions.of(Resources.DISK);
        return disk < 0 || total[disk] == 0
                ? 0
                : (double) (allocated[node * width + disk] + shared.thousandths(node)) / total[disk];
    }

    /** How much roles count beside their siblings; who is not named counts 1. */
    void weigh(Map<Role, DecidedRole> decided) {
        weights.clear();
        decided.values().forEach(role -> weights.put(role.role().value(), role.weight()));
        for (int node = 1; node < roles.nodes(); node++) {
            if (roles.isRole(node)) {
                weight[node] = weightOf(roles.path(node));
            }
        }
        settled = false;
    }

    private double weightOf(String path) {
        return weights.getOrDefault(path, DecidedRole.WEIGHT);
    }

    /** What the shares are shares of. */
    void total(long[] amounts) {
        if (!Arrays.equals(total, amounts)) {
            total = amounts.clone();
            settled = false;
        }
    }

    /** There is a resource that was never seen before. */
    void widen() {
        allocated = dimensions.widened(allocated, width);
        width = dimensions.count();
        allocated = Arrays.copyOf(allocated, share.length * width);
        total = Arrays.copyOf(total, width);
    }

    /** Sorts what a new total has put out of order. */
    void settle() {
        if (settled) {
            return;
        }
        for (int node = 1; node < roles.nodes(); node++) {
            share[node] = shareOf(node);
        }
        sort();
        settled = true;
    }

    private void sort() {
        for (int node = 0; node < roles.nodes(); node++) {
            var order = orders[node];
            if (order != null) {
                order.sort(this);
            }
        }
    }

    boolean settled() {
        return settled;
    }

    int compare(int one, int other) {
        if (tickets != null && drawn(one)) {
            int byTicket = Double.compare(tickets[one], tickets[other]);
            return byTicket != 0 ? byTicket : roles.compareNames(one, other);
        }
        int byShare = Double.compare(share[one], share[other]);
        if (byShare != 0) {
            return byShare;
        }
        int byOffers = Long.compare(offers[one], offers[other]);
        return byOffers != 0 ? byOffers : roles.compareNames(one, other);
    }

    /** The leaf whose turn it is among all that want; -1 if nobody does. */
    int first() {
        int node = ROOT;
        while (true) {
            var order = orders[node];
            if (order == null) {
                return node;
            }
            if (order.size() == 0) {
                return NONE;
            }
            node = order.get(0);
        }
    }

    /** The leaf whose turn it is among those whose bit is not set and that are accepted; -1 if there is none. */
    int first(long[] blocked, IntPredicate accepts) {
        return first(ROOT, blocked, accepts);
    }

    private int first(int node, long[] blocked, IntPredicate accepts) {
        var order = orders[node];
        if (order == null) {
            return Bits.holds(blocked, roles.claimantOf(node)) || !accepts.test(node) ? NONE : node;
        }
        if (order.size() >= MANY && !roles.isRole(order.get(0)) && Bits.isWithin(claimants(node, order), blocked)) {
            return NONE;
        }
        for (int place = 0; place < order.size(); place++) {
            int found = first(order.get(place), blocked, accepts);
            if (found != NONE) {
                return found;
            }
        }
        return NONE;
    }

    /** All that want something just below a role, and maybe some that do not any more. */
    private long[] claimants(int role, SortedNodes order) {
        if (claimants.length < share.length) {
            claimants = new long[share.length][];
        }
        var known = claimants[role];
        if (known == null) {
            known = new long[1];
            for (int place = 0; place < order.size(); place++) {
                known = Bits.with(known, roles.claimantOf(order.get(place)));
            }
            claimants[role] = known;
        }
        return known;
    }

    /** Which of two leaves has its turn before the other: decided where their ways to the root part. */
    boolean before(int one, int other) {
        return compare(roles.rival(one, other), roles.rival(other, one)) < 0;
    }

    /** Adds what a node holds to a vector. */
    void addHeld(int node, long[] into, int offset) {
        for (int dimension = 0; dimension < width; dimension++) {
            into[offset + dimension] += allocated[node * width + dimension];
        }
    }

    RoleTree roles() {
        return roles;
    }

    int claimantOf(int leaf) {
        return roles.claimantOf(leaf);
    }

    double share(int node) {
        return share[node];
    }

    /** How often somebody there was offered something. */
    long offers(int node) {
        return offers[node];
    }

    SharedVolumes shared() {
        return shared;
    }

    /** What a leaf holds, in thousandths by dimension; without what is shared. */
    long[] held(int leaf) {
        return Arrays.copyOfRange(allocated, leaf * width, (leaf + 1) * width);
    }

    /** Sentences about what does not hold: orders that are out of order, roles that do not hold the sum of what is below them. */
    List<String> problems() {
        var problems = new ArrayList<String>();
        var sums = new long[roles.nodes() * width];
        for (int node = 1; node < roles.nodes(); node++) {
            if (roles.parent(node) != NONE) {
                for (int dimension = 0; dimension < width; dimension++) {
                    sums[roles.parent(node) * width + dimension] += allocated[node * width + dimension];
                }
            }
        }
        for (int node = 1; node < roles.nodes(); node++) {
            var order = orders[node];
            if (roles.parent(node) == NONE) {
                continue;
            }
            if (weight[node] != (order == null ? DecidedRole.WEIGHT : weightOf(roles.path(node)))) {
                problems.add("'%s' has the weight %s.".formatted(roles.path(node), weight[node]));
            }
            if (settled && Double.compare(share[node], shareOf(node)) != 0) {
                problems.add(
                        "'%s' has the share %s, but holds %s.".formatted(roles.path(node), share[node], shareOf(node)));
            }
            if (order == null) {
                continue;
            }
            if (!Arrays.equals(sums, node * width, (node + 1) * width, allocated, node * width, (node + 1) * width)) {
                problems.add("'%s' does not hold what those below it hold.".formatted(roles.path(node)));
            }
            for (int place = 1; settled && place < order.size(); place++) {
                if (compare(order.get(place - 1), order.get(place)) >= 0) {
                    problems.add("'%s' has those below it out of order.".formatted(roles.path(node)));
                }
            }
        }
        return problems;
    }
}
