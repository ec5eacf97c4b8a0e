package io.moorage.engine.sharing;

import io.moorage.api.FrameworkId;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.Demand;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.ResourceUse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The share of the cluster to which each role is entitled, and each framework within a role: weighted, hierarchical dominant
 * resource fairness, in which nobody gets more than it uses and waits for. Guarantees come first, and limits cap a share.
 */
public final class FairShares {
    private static final double TOLERANCE = 1e-6;
    private static final int BISECTIONS = 80;

    private final Axes axes;
    private final double[] total;
    private final Decided decided;
    private final Node root;
    private final Map<Role, Node> roles = new TreeMap<>(Role.BY_TREE);
    private final Map<Claimant, Node> leaves = new HashMap<>();

    /** A role, or a framework in a role. */
    private static final class Node {
        final List<Node> path = new ArrayList<>();
        final List<Node> children = new ArrayList<>();
        final double[] used;
        final double[] demanded;
        double[] claim;
        double weight = DecidedRole.WEIGHT;
        Quota quota = Quota.NONE;
        /** The fraction of the claim that is guaranteed. */
        double floor;

        double claimShare;
        double fair;

        Node(int width) {
            used = new double[width];
            demanded = new double[width];
            claim = new double[width];
        }

        double fractionAt(double level) {
            return claimShare == 0 ? 1 : Math.clamp(weight * level / claimShare, floor, 1);
        }
    }

    /** Computes the shares from every task of the state, so call it off the master's loop. */
    public static FairShares of(
            ClusterState state,
            AllocationConfig config,
            Map<FrameworkId, ? extends Map<String, Demand>> demands,
            Instant now) {
        return of(state, config, demands, now, LiveAgent::uses);
    }

    /** Does the same with a cheaper source of each agent's uses. */
    public static FairShares of(
            ClusterState state,
            AllocationConfig config,
            Map<FrameworkId, ? extends Map<String, Demand>> demands,
            Instant now,
            Function<LiveAgent, List<ResourceUse>> uses) {
        return new FairShares(state, config, demands, now, false, uses);
    }

    /**
     * Computes the shares of revocable tasks in what regular tasks leave idle, as fractions of the whole cluster. Guarantees do not
     * apply, and regular tasks reduce a limit.
     */
    public static FairShares ofRevocable(
            ClusterState state,
            AllocationConfig config,
            Map<FrameworkId, ? extends Map<String, Demand>> demands,
            Instant now) {
        return new FairShares(state, config, demands, now, true, LiveAgent::uses);
    }

    private FairShares(
            ClusterState state,
            AllocationConfig config,
            Map<FrameworkId, ? extends Map<String, Demand>> demands,
            Instant now,
            boolean revocable,
            Function<LiveAgent, List<ResourceUse>> uses) {
        var agents = state.offerableAgents();
        var ofCluster = state.decided().clusterResources().total();
        axes = new Axes(agents.stream().map(LiveAgent::info), ofCluster);
        decided = state.decided();
        total = Arrays.stream(axes.total()).asDoubleStream().toArray();
        root = new Node(total.length);
        var budget = revocable ? new double[total.length] : total.clone();
        var largest = axes.plain(ofCluster);
        for (var agent : agents) {
            var size = axes.regular(agent.info().resources());
            largest = Vectors.plus(largest, Vectors.minus(size, largest));
            if (revocable) {
                addRevocable(agent, budget);
                continue;
            }
            add(
                    budget,
                    axes.regular(
                            agent.unused().filter(kind -> !kind.reservations().isEmpty())),
                    -1);
            for (var use : uses.apply(agent)) {
                move(new Claimant(use.frameworkId(), use.role()), axes.regular(use.resources()), 1);
            }
        }
        for (var framework : demands.entrySet()) {
            for (var demand : framework.getValue().values()) {
                if (demand.revocable() == revocable && !demand.since().isAfter(now)) {
                    addDemand(new Claimant(framework.getKey(), demand.role()), demand, largest);
                }
            }
        }
        for (int i = 0; i < total.length; i++) {
            total[i] = config.fairShareExcluded().contains(axes.names().get(i)) ? Double.POSITIVE_INFINITY : total[i];
        }
        if (revocable) {
            leaveLimitsToRevocable(state);
        } else {
            decided.roles().values().stream()
                    .filter(role -> !role.quota().guarantees().isEmpty())
                    .forEach(role -> node(role.role()));
        }
        claim(root);
        divide(root, budget);
    }

    private void addRevocable(LiveAgent agent, double[] budget) {
        if (!agent.lendsIdleResources()) {
            return;
        }
        add(budget, axes.idle(agent), 1);
        for (var use : agent.used().anyRevocable() ? agent.uses() : List.<ResourceUse>of()) {
            if (use.resources().anyRevocable()) {
                move(new Claimant(use.frameworkId(), use.role()), axes.revocable(use.resources()), 1);
            }
        }
    }

    private void leaveLimitsToRevocable(ClusterState state) {
        if (roles.values().stream().allMatch(node -> node.quota.equals(Quota.NONE))) {
            return;
        }
        var regular = Holdings.of(state);
        roles.forEach((role, node) -> {
            var held = regular.usedWithin(role).plus(regular.reservedWithin(role));
            var left = new TreeMap<>(node.quota.limits());
            left.replaceAll((name, limit) -> new Scalar(Math.max(0, limit.thousandths() - held.thousandths(name))));
            node.quota = new Quota(new TreeMap<>(), left);
        });
    }

    private void addDemand(Claimant claimant, Demand demand, long[] largest) {
        for (var shape : demand.shapes()) {
            var size = axes.plain(shape.resources().flattened());
            if (Vectors.covers(largest, size) && axes.knows(shape.resources())) {
                leaf(claimant).path.forEach(node -> add(node.demanded, size, shape.count()));
            }
        }
    }

    private Node node(Role role) {
        var known = roles.get(role);
        if (known != null) {
            return known;
        }
        int end = role.value().lastIndexOf('/');
        var node = child(end < 0 ? root : node(new Role(role.value().substring(0, end))));
        var settings = decided.roles().get(role);
        if (settings != null) {
            node.weight = settings.weight();
            node.quota = settings.quota();
        }
        roles.put(role, node);
        return node;
    }

    private Node leaf(Claimant claimant) {
        return leaves.computeIfAbsent(claimant, key -> child(node(key.role())));
    }

    private Node child(Node parent) {
        var node = new Node(total.length);
        node.path.addAll(parent.path);
        node.path.add(node);
        parent.children.add(node);
        return node;
    }

    private void claim(Node node) {
        node.children.forEach(this::claim);
        double allowed = 1;
        for (int i = 0; i < total.length; i++) {
            node.claim[i] = node.children.isEmpty() ? node.used[i] + node.demanded[i] : 0;
            for (var child : node.children) {
                node.claim[i] += child.claim[i];
            }
            long limit = node.quota.limit(axes.names().get(i));
            allowed = node.claim[i] > limit ? Math.min(allowed, limit / node.claim[i]) : allowed;
        }
        for (int i = 0; i < total.length; i++) {
            // An unused guarantee is kept free, so others cannot count on it.
            long guarantee = node.quota.guarantee(axes.names().get(i));
            node.claim[i] = Math.max(node.claim[i] * allowed, (double) guarantee);
            node.floor = guarantee == 0 ? node.floor : Math.max(node.floor, guarantee / node.claim[i]);
        }
        node.claimShare = dominant(node.claim);
    }

    /** Raises the children's weighted shares together. A child stops when its claim is met or one of its resources runs out. */
    private void divide(Node parent, double[] budget) {
        var rest = budget.clone();
        var rising = new ArrayList<>(parent.children);
        while (!rising.isEmpty()) {
            double level = highestLevel(rising, rest);
            var taken = takenAt(rising, level);
            var stopped = rising.stream()
                    .filter(node -> needsExhausted(node, taken, rest))
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            if (stopped.isEmpty()) {
                stopped.addAll(rising);
            }
            rising.removeAll(stopped);
            for (var node : stopped) {
                var part = takenAt(List.of(node), level);
                Arrays.setAll(rest, i -> Math.max(0, rest[i] - part[i]));
                node.fair = dominant(part);
                divide(node, part);
            }
        }
    }

    private double highestLevel(List<Node> nodes, double[] budget) {
        double high = nodes.stream()
                .mapToDouble(node -> node.claimShare / node.weight)
                .max()
                .orElse(0);
        if (fits(takenAt(nodes, high), budget)) {
            return high;
        }
        double low = 0;
        for (int step = 0; step < BISECTIONS; step++) {
            double middle = (low + high) / 2;
            boolean fits = fits(takenAt(nodes, middle), budget);
            low = fits ? middle : low;
            high = fits ? high : middle;
        }
        return low;
    }

    private double[] takenAt(List<Node> nodes, double level) {
        var taken = new double[total.length];
        for (var node : nodes) {
            double fraction = node.fractionAt(level);
            for (int i = 0; i < taken.length; i++) {
                taken[i] += node.claim[i] * fraction;
            }
        }
        return taken;
    }

    private static boolean fits(double[] taken, double[] budget) {
        return IntStream.range(0, taken.length).allMatch(i -> taken[i] <= budget[i] * (1 + TOLERANCE * TOLERANCE));
    }

    private static boolean needsExhausted(Node node, double[] taken, double[] budget) {
        return IntStream.range(0, taken.length)
                .anyMatch(i -> node.claim[i] > 0 && taken[i] >= budget[i] * (1 - TOLERANCE));
    }

    private double dominant(double[] amounts) {
        double most = 0;
        for (int i = 0; i < amounts.length; i++) {
            most = Math.max(most, amounts[i] / total[i]);
        }
        return most;
    }

    private static void add(double[] sum, long[] amounts, int times) {
        for (int i = 0; i < amounts.length; i++) {
            sum[i] += (double) amounts[i] * times;
        }
    }

    /** Returns the roles that use, wait for or are guaranteed anything, with their ancestors, in tree order. */
    public List<Role> roles() {
        return List.copyOf(roles.keySet());
    }

    /** Returns the dominant share that the tasks of the role and its descendants hold, from 0 to 1. */
    public double used(Role role) {
        return Optional.ofNullable(roles.get(role))
                .map(node -> dominant(node.used))
                .orElse(0.0);
    }

    /** Returns the dominant share that their waiting tasks need, which can exceed 1. */
    public double demanded(Role role) {
        return Optional.ofNullable(roles.get(role))
                .map(node -> dominant(node.demanded))
                .orElse(0.0);
    }

    /** Returns the dominant share to which they are entitled, from 0 to 1. */
    public double fair(Role role) {
        return Optional.ofNullable(roles.get(role)).map(node -> node.fair).orElse(0.0);
    }

    /** Returns whether one more task would put the role above its share. */
    public boolean exceededBy(Role role, Resources task) {
        var node = roles.get(role);
        return node != null && ratio(node, axes.regular(task)) > 1 + TOLERANCE;
    }

    /** Changes what a claimant uses, without changing the entitlements. */
    void move(Claimant claimant, long[] amounts, int sign) {
        leaf(claimant).path.forEach(node -> add(node.used, amounts, sign));
    }

    double used(Claimant claimant) {
        return dominant(leaf(claimant).used);
    }

    /** Returns use divided by entitlement. */
    double ratio(Role role) {
        return ratio(node(role), axes.zero());
    }

    private double ratio(Node node, long[] more) {
        var used = node.used.clone();
        add(used, more, 1);
        return node.fair == 0 ? Double.POSITIVE_INFINITY : dominant(used) / node.fair;
    }

    /** Returns whether the claimant would be above its share with these amounts. */
    boolean aboveWith(Claimant claimant, long[] more) {
        return ratio(leaf(claimant), more) > 1 + TOLERANCE;
    }

    boolean below(Role role) {
        return below(node(role));
    }

    boolean below(Claimant claimant) {
        return below(leaf(claimant));
    }

    private boolean below(Node node) {
        return dominant(node.used) < node.fair * (1 - TOLERANCE);
    }

    private boolean above(Node node) {
        return dominant(node.used) > node.fair * (1 + TOLERANCE);
    }

    /** Returns whether the role would be below its share without these amounts. */
    boolean belowWithout(Role role, long[] less) {
        var node = node(role);
        var used = node.used.clone();
        add(used, less, -1);
        return dominant(used) < node.fair * (1 - TOLERANCE);
    }

    /**
     * Returns whether the victim should lose a task so that the receiver can gain the amounts. The receiver must end up less far
     * above its share than the victim is now, so the move is never reversed.
     */
    boolean mayTake(Claimant receiver, long[] gain, Claimant victim) {
        var to = leaf(receiver).path;
        var from = leaf(victim).path;
        if (!below(to.getLast()) || !above(from.getLast())) {
            return false;
        }
        int split = split(to, from);
        return below(to.get(split))
                && above(from.get(split))
                && ratio(to.get(split), gain) < ratio(from.get(split), axes.zero()) * (1 - TOLERANCE);
    }

    /** Returns whether the victim, without the amounts, still has more of its share than the receiver has now. */
    boolean staysAhead(Claimant victim, long[] loss, Claimant receiver) {
        var to = leaf(receiver).path;
        var from = leaf(victim).path;
        int split = split(to, from);
        return ratio(from.get(split), Vectors.times(loss, -1)) > ratio(to.get(split), axes.zero()) + TOLERANCE;
    }

    /** Returns whether the claimant's role and its ancestors stay within their limits with these amounts. */
    boolean withinLimits(Claimant claimant, long[] more) {
        return leaf(claimant).path.stream()
                .allMatch(node -> IntStream.range(0, more.length)
                        .allMatch(i -> more[i] == 0
                                || node.used[i] + more[i]
                                        <= node.quota.limit(axes.names().get(i))));
    }

    /** Returns the level of the tree at which the paths of two claimants part. */
    private static int split(List<Node> one, List<Node> other) {
        int split = 0;
        while (one.get(split).equals(other.get(split))) {
            split++;
        }
        return split;
    }
}
