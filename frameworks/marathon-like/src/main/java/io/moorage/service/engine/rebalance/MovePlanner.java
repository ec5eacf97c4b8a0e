package io.moorage.service.engine.rebalance;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.service.engine.launch.Candidate;
import io.moorage.service.engine.launch.PortAssignment;
import io.moorage.service.engine.launch.RegionDecider;
import io.moorage.service.engine.rebalance.MovePlan.Reason;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Decider;
import io.moorage.workload.offer.OfferMatcher;
import io.moorage.workload.offer.Verdict;
import io.moorage.workload.spec.TaskCandidate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plans the moves of several apps into the same free room. A move either takes an instance from a rented machine to an owned one, or
 * makes the spread strictly more even without putting another instance on a rented machine. So moves end, and none is ever undone.
 */
public final class MovePlanner {
    /** The comparisons of instances with agents in one turn. */
    private static final int COMPARISONS_MAX = 500_000;

    private final Map<Role, Map<AgentId, AgentOffer>> room;
    private final RegionDecider region;
    private final OfferMatcher<Candidate> matcher;
    private int comparisons;

    /**
     * An app to plan.
     *
     * @param agents the active agents that match it, with or without room
     * @param obstacle why none of its instances can move
     * @param machines the only rented machines to leave; if empty, all are left and the spread is evened too
     */
    public record Service(
            AppDefinition app,
            List<Instance> instances,
            List<ClusterAgent> agents,
            Optional<Reason> obstacle,
            Set<String> machines) {}

    public MovePlanner(OfferSurvey survey, RegionDecider region, List<Decider<Candidate>> deciders) {
        room = survey.result();
        this.region = region;
        matcher = new OfferMatcher<>(deciders);
    }

    /** Returns the ID of the instance's machine if that is rented. */
    public static Optional<String> machine(Instance instance) {
        return Optional.ofNullable(instance.place().attributes().get(MachineAttributes.MACHINE));
    }

    /** Returns whether the last plan may be incomplete, and no further one should be made in this turn. */
    public boolean exhausted() {
        return comparisons > COMPARISONS_MAX;
    }

    public MovePlan plan(Service service, int movesMax) {
        var layout = new Layout(service.app, service.instances);
        var groups = service.agents.stream()
                .map(agent -> AgentOffer.attribute(agent, layout.spreadAttribute()))
                .distinct()
                .toList();
        comparisons += service.agents.size();
        var moves = new ArrayList<MovePlan.Move>();
        var stays = new ArrayList<MovePlan.Stay>();
        var remaining = service.instances.stream()
                .filter(one -> service.machines.isEmpty()
                        || machine(one).filter(service.machines::contains).isPresent())
                .collect(Collectors.toCollection(ArrayList::new));
        Predicate<Instance> misplaced =
                one -> machine(one).isPresent() || groups.stream().anyMatch(group -> layout.improves(one, group));
        // Rented machines are emptied one by one, so that scarce room frees whole machines.
        var order = Comparator.comparing((Instance one) -> machine(one).isEmpty())
                .thenComparing(one -> machine(one).orElse(""))
                .thenComparingInt(one -> -layout.groupSize(layout.group(one)))
                .thenComparingInt(one -> -layout.size(
                        AgentOffer.HOSTNAME, Optional.of(one.place().host())))
                .thenComparing(one -> one.taskId().value());
        while (moves.size() < movesMax && !exhausted()) {
            comparisons += remaining.size() * groups.size();
            var next = remaining.stream().filter(misplaced).min(order);
            if (next.isEmpty()) {
                break;
            }
            var instance = next.get();
            var misses = new ArrayList<Verdict.No>();
            var target = service.obstacle.isPresent()
                    ? Optional.<AgentOffer>empty()
                    : findTarget(service, layout, instance, misses);
            if (target.isPresent()) {
                moves.add(new MovePlan.Move(
                        instance,
                        target.get().agentId(),
                        target.get().host(),
                        benefit(layout, instance, target.get())));
                layout.move(instance, target.get());
                take(service.app, target.get());
                remaining.remove(instance);
            } else {
                var reason = service.obstacle.orElseGet(() -> cause(service, instance, misses));
                Predicate<Instance> alike = one -> one.agentId().equals(instance.agentId());
                remaining.stream().filter(alike).forEach(one -> stays.add(new MovePlan.Stay(one, reason)));
                remaining.removeIf(alike);
            }
        }
        return new MovePlan(
                moves,
                stays.stream().filter(stay -> misplaced.test(stay.instance())).toList());
    }

    private Optional<AgentOffer> findTarget(
            Service service, Layout layout, Instance instance, List<Verdict.No> misses) {
        var app = service.app;
        var offers = room.getOrDefault(app.roles().role(), Map.of()).values().stream()
                .filter(offer -> region.allows(app.spec(), offer))
                .toList();
        comparisons += offers.size();
        var candidate = new Candidate(
                app, new TaskCandidate(app.spec(), app.instances(), offers, layout.without(instance)), List.of());
        var better = offers.stream()
                .filter(offer -> isBetter(service, layout, instance, offer))
                .sorted(Comparator.comparing(AgentOffer::rented)
                        .thenComparingInt(offer -> layout.groupSize(offer.attribute(layout.spreadAttribute())))
                        .thenComparingInt(offer -> layout.size(AgentOffer.HOSTNAME, Optional.of(offer.host())))
                        .thenComparing(offer -> offer.agentId().value()))
                .toList();
        for (var offer : better) {
            var verdict = layout.keepsGroupsEven(instance, offer)
                    ? matcher.match(candidate, offer).verdict()
                    : new Verdict.No(
                            Verdict.Reason.CONSTRAINT,
                            "agent %s would make the groups of GROUP_BY uneven".formatted(offer.label()));
            if (verdict instanceof Verdict.Yes) {
                return Optional.of(offer);
            }
            if (verdict instanceof Verdict.No miss) {
                misses.add(miss);
            }
        }
        return Optional.empty();
    }

    private static boolean isBetter(Service service, Layout layout, Instance instance, AgentOffer offer) {
        boolean rented = machine(instance).isPresent();
        boolean spreads =
                service.machines.isEmpty() && layout.improves(instance, offer.attribute(layout.spreadAttribute()));
        return offer.rented() ? rented && spreads : rented || spreads;
    }

    /** Every role is offered the same unreserved resources. */
    private void take(AppDefinition app, AgentOffer target) {
        var needed = app.spec()
                .sizes()
                .toResources()
                .plus(Resources.NONE.with(Resources.PORTS, PortAssignment.fixed(app.networking())));
        room.forEach((role, offers) -> offers.computeIfPresent(target.agentId(), (id, offer) -> {
            if (role.equals(target.role())) {
                return offer.afterLaunch(needed, app.spec().claim());
            }
            return offer.remaining().contains(needed)
                    ? offer.withRemaining(offer.remaining().minus(needed))
                    : null;
        }));
    }

    private static Reason benefit(Layout layout, Instance instance, AgentOffer target) {
        if (machine(instance).isPresent() && !target.rented()) {
            return new Reason("rented", "It runs on a rented machine.");
        }
        var from = layout.group(instance);
        var to = target.attribute(layout.spreadAttribute());
        return new Reason(
                "spread",
                "'%s' has %d instances, and '%s' has %d."
                        .formatted(from.orElse(""), layout.groupSize(from), to.orElse(""), layout.groupSize(to)));
    }

    private static Reason cause(Service service, Instance instance, List<Verdict.No> misses) {
        if (machine(instance).isPresent()
                && service.agents.stream()
                        .allMatch(agent -> agent.attributes().containsKey(MachineAttributes.MACHINE))) {
            return new Reason("constraint", "Only rented machines meet its constraints.");
        }
        return misses.stream()
                .min(Comparator.comparing((Verdict.No miss) -> miss.reason() == Verdict.Reason.CONSTRAINT)
                        .thenComparingDouble(Verdict.No::missing))
                .map(miss -> miss.reason() == Verdict.Reason.CONSTRAINT
                        ? new Reason("constraint", "No better agent is allowed: %s.".formatted(miss.sentence()))
                        : new Reason("no-room", "No better agent has room: %s.".formatted(miss.sentence())))
                .orElse(new Reason(
                        "no-room",
                        "Better agents are full or rented, or its role's quota has no room for a replacement."));
    }
}
