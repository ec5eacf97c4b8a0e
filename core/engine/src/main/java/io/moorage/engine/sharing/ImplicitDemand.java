package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferTerms;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.engine.allocation.QuotaBounds;
import io.moorage.engine.preemption.RolePriorities;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The demand of frameworks that report none: what their role lacks of its guarantee while they want offers.
 *
 * @param owed what the role's tasks and reservations lack
 * @param unoffered the part of that which its outstanding offers do not cover
 * @param wanting its frameworks, and those of the roles below it, that want offers
 */
record ImplicitDemand(Role role, Resources owed, Resources unoffered, List<Wanting> wanting) {
    /** A framework in one of its roles. */
    record Wanting(FrameworkInfo framework, FrameworkId id, Role role) {}

    /** Returns the demands of all starved roles, the highest priority first. */
    static List<ImplicitDemand> all(ClusterState state, Predicate<FrameworkId> reportsDemand) {
        var roles = state.decided().roles();
        var names = roles.values().stream()
                .flatMap(role -> role.quota().guarantees().keySet().stream())
                .distinct()
                .toList();
        var used = new QuotaBounds(state, names, new long[names.size()]);
        var offered = new QuotaBounds(used);
        for (var offer : state.live().offers().all()) {
            offered.take(
                    offer.role(),
                    names.stream()
                            .mapToLong(Holdings.counted(offer.resources())::thousandths)
                            .toArray());
        }
        var priorities = new RolePriorities(roles);
        return roles.keySet().stream()
                .filter(role -> Arrays.stream(used.owedTo(role)).anyMatch(amount -> amount > 0))
                .sorted(Comparator.comparingInt(
                                (Role role) -> -priorities.of(role).value())
                        .thenComparing(Role.BY_TREE))
                .map(role -> new ImplicitDemand(
                        role,
                        Axes.resources(names, used.owedTo(role)),
                        Axes.resources(names, offered.owedTo(role)),
                        wanting(state, role, reportsDemand)))
                .filter(demand -> !demand.wanting().isEmpty())
                .toList();
    }

    private static List<Wanting> wanting(ClusterState state, Role role, Predicate<FrameworkId> reportsDemand) {
        return state.live().frameworks().values().stream()
                .filter(framework -> framework.connected() && !reportsDemand.test(framework.id()))
                .sorted(Comparator.comparing(framework -> framework.id().value()))
                .flatMap(framework -> framework.info().roles().stream()
                        .filter(own ->
                                own.within(role) && !framework.suppressed().contains(own))
                        .filter(own -> !framework
                                .info()
                                .offerTerms(own)
                                .revocable()
                                .equals(Optional.of(OfferTerms.Revocable.IDLE_ONLY)))
                        .map(own -> new Wanting(framework.info(), framework.id(), own)))
                .toList();
    }

    /** Returns the size of one task, if all frameworks have named a slice. That of the first counts, without its ports. */
    Optional<Resources> taskSize() {
        var slices = wanting.stream()
                .map(one -> one.framework().offerTerms(one.role()).slice())
                .toList();
        return slices.getFirst()
                .filter(first -> slices.stream().allMatch(Optional::isPresent))
                .map(first -> {
                    var amounts = new TreeMap<>(first.size());
                    amounts.remove(Resources.PORTS);
                    return Resources.of(amounts);
                })
                .filter(size -> !size.isEmpty());
    }

    /** Returns how many tasks of this size it takes to reach the guarantee. */
    int tasks(Resources size) {
        return (int) unoffered.byName().keySet().stream()
                .filter(name -> size.thousandths(name) > 0)
                .mapToLong(name ->
                        Math.min(Integer.MAX_VALUE, Math.ceilDiv(unoffered.thousandths(name), size.thousandths(name))))
                .max()
                .orElse(0);
    }

    /** Returns the planner's work for some tasks on the permitted agents that one of the frameworks may be offered. */
    Work work(ClusterSnapshot cluster, Predicate<AgentId> permitted, Resources size, int count) {
        var demand = Demand.of("guarantee", role, Shape.of(size, count), cluster.now);
        var work = new Work(cluster, new Waiting(wanting.getFirst().id(), demand, 0, cluster.now), 0);
        var tests = wanting.stream()
                .map(one -> cluster.suitability
                        .rules()
                        .forClaimant(cluster.view.decided(), one.id(), one.role())
                        .tests(one.framework(), one.role()))
                .toList();
        work.guaranteeOn = Optional.of(agent -> permitted.test(agent.id())
                && tests.stream().anyMatch(own -> own.stream().allMatch(test -> test.passes(agent.info()))));
        return work;
    }
}
