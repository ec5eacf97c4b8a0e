package io.moorage.service.engine;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.InverseOffer;
import io.moorage.api.Offer;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.LeavingAgents;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The agents that instances must leave, because of scheduled maintenance or a drain. */
final class Evacuations {
    /** How long a replacement may find no agent before its predecessor stops delaying a drain. */
    static final Duration PLACEMENT_WAIT = Duration.ofSeconds(5);
    /** The time that discovery gets to drop an instance before a drain's deadline, in addition to the shutdown delay. */
    static final Duration WITHDRAWAL = Duration.ofSeconds(2);
    /** Drains are not stored, so a restarted plugin must be asked again soon. */
    private static final Filters ASK_AGAIN = new Filters(Duration.ofSeconds(2));

    /** The master reports drains just after the end of recovery. */
    private static final Duration REPORTED_WITHIN = Duration.ofSeconds(1);

    private final ServiceState state;
    private final LeavingAgents maintenance = new LeavingAgents();
    private final Map<AgentId, Instant> drains = new HashMap<>();
    /** Until when the instances of each draining agent wait for a new machine. */
    private final Map<AgentId, Instant> awaitMachineUntil = new HashMap<>();
    /** Whether each agent that the master asked about was being left when its apps were last planned. */
    private final Map<AgentId, Boolean> planned = new HashMap<>();

    /** The apps whose surplus at the plugin's start may be the replacements of moving instances. */
    private final Map<AppId, App> possiblyMoving = new HashMap<>();

    Evacuations(ServiceState state) {
        this.state = state;
    }

    void subscribed() {
        state.apps().stream()
                .filter(app -> !app.definition().everyAgent())
                .filter(app -> state.instances(app.id()).stream()
                                .filter(one -> app.matches(one) && !one.stopping() && !one.unreachable())
                                .count()
                        > app.definition().instances())
                .forEach(app -> possiblyMoving.put(app.id(), app));
    }

    /** Returns when it is known which of an app's instances are moving, so that the right ones are stopped. */
    Instant knownFrom(AppId id, Optional<Instant> recoveredAt, Instant now) {
        var from = recoveredAt.map(at -> at.plus(REPORTED_WITHIN)).orElse(Instant.MAX);
        if (!from.isAfter(now)) {
            possiblyMoving.clear();
        }
        var atStart = possiblyMoving.get(id);
        return atStart != null && state.app(id).map(App::version).equals(Optional.of(atStart.version())) ? from : now;
    }

    void asked(Turn turn, List<InverseOffer> offers, Predicate<Instance> awaitsOwner) {
        for (var offer : offers) {
            if (offer.drainDeadline().isPresent()) {
                drains.put(offer.agentId(), offer.drainDeadline().get());
                offer.awaitMachineUntil().ifPresent(until -> awaitMachineUntil.put(offer.agentId(), until));
                // Declining lets the agent proceed, and limit the grace periods of the kills.
                boolean done = vacated(offer.agentId())
                        && state.tracker().on(offer.agentId()).stream().noneMatch(awaitsOwner);
                turn.call(
                        done
                                ? new SchedulerCall.DeclineInverseOffers(List.of(offer.id()), ASK_AGAIN)
                                : new SchedulerCall.AcceptInverseOffers(List.of(offer.id()), ASK_AGAIN));
            } else {
                maintenance.asked(turn, List.of(offer));
            }
            replan(offer.agentId(), turn.now());
        }
    }

    void offered(List<Offer> offers, Instant now) {
        maintenance.offered(offers);
        offers.forEach(offer -> drains.remove(offer.agentId()));
        review(now);
    }

    /** Replans the apps on agents whose state has changed. */
    void review(Instant now) {
        planned.keySet().retainAll(state.tracker().agents());
        drains.keySet().retainAll(planned.keySet());
        awaitMachineUntil.keySet().retainAll(drains.keySet());
        planned.entrySet().stream()
                .filter(agent -> agent.getValue() != leaving(agent.getKey(), now))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(agent -> replan(agent, now));
    }

    private void replan(AgentId agent, Instant now) {
        planned.put(agent, leaving(agent, now));
        state.tracker().on(agent).forEach(instance -> state.touch(instance.appId()));
    }

    boolean leaving(AgentId agent, Instant now) {
        return drains.containsKey(agent) || maintenance.leaving(agent, now);
    }

    /** The master moves an instance with named volumes, together with them. */
    boolean draining(Instance instance) {
        return drains.containsKey(instance.agentId())
                && !stays(instance)
                && instance.namedVolumes().isEmpty();
    }

    /** Returns whether the instance's draining agent would stop it now. */
    boolean stopsWithAgent(Instance instance) {
        return drains.containsKey(instance.agentId()) && stays(instance) && vacated(instance.agentId());
    }

    private boolean vacated(AgentId agent) {
        return state.tracker().on(agent).stream().allMatch(one -> one.serving().killed() || stays(one));
    }

    /** The agent itself stops such an instance, after its other tasks. */
    private boolean stays(Instance instance) {
        return state.app(instance.appId())
                .filter(app -> app.definition().everyAgent())
                .isPresent();
    }

    /** Returns when an instance stops at the latest, if its agent is draining. */
    Optional<Instant> latestStop(Instance instance) {
        return drains.containsKey(instance.agentId())
                ? Optional.of(stopAt(instance, Optional.empty()))
                : Optional.empty();
    }

    /** Returns when an instance on a draining agent stops even without a replacement. */
    Instant stopAt(Instance instance, Optional<Instant> unplacedSince) {
        var latest = drains.getOrDefault(instance.agentId(), Instant.MAX)
                .minus(WITHDRAWAL)
                .minusSeconds(instance.serving().shutdownDelaySeconds());
        var earliest = awaitMachineUntil.getOrDefault(instance.agentId(), Instant.MIN);
        return unplacedSince
                .map(since -> since.plus(PLACEMENT_WAIT))
                .map(at -> at.isAfter(earliest) ? at : earliest)
                .filter(latest::isAfter)
                .orElse(latest);
    }

    Optional<Instant> nextChange(Instant now) {
        return maintenance.nextChange(now);
    }
}
