package io.moorage.binpacking;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Claimant;
import io.moorage.api.allocation.RoleStanding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * An ordering of claimants by dominant resource fairness (Ghodsi et al., NSDI 2011). Two claimants are compared at the
 * point where their paths in the role tree diverge: by dominant share divided by weight, then by number of offers
 * received, then by name. Smaller values come first.
 */
final class ShareOrder implements Comparator<Claimant> {
    private final AllocationSnapshot snapshot;
    private final Map<Role, Double> weights = new HashMap<>();
    private final Map<String, Node> nodes = new HashMap<>();
    private final Map<Claimant, List<Node>> ways = new HashMap<>();

    /** A node of the share tree: a role, the group of frameworks directly in a role, or one framework. */
    private final class Node {
        private final String name;
        private final double weight;
        private final Map<String, Long> held = new TreeMap<>();
        private long offers;

        Node(String name, double weight) {
            this.name = name;
            this.weight = weight;
        }

        double share() {
            double dominant = 0;
            for (var amount : held.entrySet()) {
                dominant = Math.max(dominant, part(amount.getKey(), amount.getValue()));
            }
            return dominant / weight;
        }
    }

    ShareOrder(AllocationSnapshot snapshot) {
        this.snapshot = snapshot;
        for (RoleStanding role : snapshot.roles()) {
            weights.put(role.role(), role.weight());
        }
        for (var claimant : snapshot.claimants()) {
            var way = way(claimant);
            ways.put(claimant, way);
            for (var node : way) {
                claimant.held().forEach((name, amount) -> node.held.merge(name, amount.thousandths(), Long::sum));
                node.offers += claimant.offersMade();
            }
        }
    }

    private List<Node> way(Claimant claimant) {
        var way = new ArrayList<Node>();
        var role = claimant.role().value();
        for (int slash = role.indexOf('/'); slash >= 0; slash = role.indexOf('/', slash + 1)) {
            way.add(role(role.substring(0, slash)));
        }
        way.add(role(role));
        way.add(node(role + "/."));
        way.add(node(role + "/./" + claimant.frameworkId().value()));
        return way;
    }

    private Node role(String path) {
        return nodes.computeIfAbsent(path, name -> new Node(name, weights.getOrDefault(new Role(name), 1.0)));
    }

    private Node node(String path) {
        return nodes.computeIfAbsent(path, name -> new Node(name, 1));
    }

    private double part(String name, long thousandths) {
        var all = snapshot.total().get(name);
        return all == null || all.thousandths() == 0 || snapshot.excluded().contains(name)
                ? 0
                : (double) thousandths / all.thousandths();
    }

    /** Returns the dominant share: the largest fraction of the cluster's total for any of the resources. */
    double dominant(Resources some) {
        double dominant = 0;
        for (var amount : some.flattened().byName().entrySet()) {
            if (amount.getValue() instanceof Scalar scalar) {
                dominant = Math.max(dominant, part(amount.getKey(), scalar.thousandths()));
            }
        }
        return dominant;
    }

    @Override
    public int compare(Claimant one, Claimant other) {
        var way = Objects.requireNonNull(ways.get(one));
        var otherWay = Objects.requireNonNull(ways.get(other));
        int level = 0;
        while (way.get(level) == otherWay.get(level)) {
            if (++level == way.size()) {
                return 0;
            }
        }
        var side = way.get(level);
        var otherSide = otherWay.get(level);
        int byShare = Double.compare(side.share(), otherSide.share());
        int byOffers = byShare == 0 ? Long.compare(side.offers, otherSide.offers) : byShare;
        return byOffers == 0 ? side.name.compareTo(otherSide.name) : byOffers;
    }
}
