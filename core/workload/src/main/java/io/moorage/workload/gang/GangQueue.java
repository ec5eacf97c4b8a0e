package io.moorage.workload.gang;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.PlacementNeeds;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.offer.WaitingWork;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeBinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The waiting gangs of one role. They take turns at holding offers. */
final class GangQueue {
    /** Clearing all filters at once brings the free agents in one event, so a gang can fit without a hold. */
    private static final Duration REVIVE_EVERY = Duration.ofSeconds(5);

    private final GangPlanner planner;
    private final PersistentVolumes volumes;
    private final GangLauncher launcher;
    private final KnownAgents agents;
    private final OfferHold hold = new OfferHold();
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();
    private Instant reviveAt = Instant.MIN;
    /** The role's limits as of its latest offer. */
    private Map<String, Scalar> quotaLimits = Map.of();

    private static final class Waiting {
        Gang gang;
        Instant lastHold;
        int holds;
        Optional<GangPlan> lastPlan = Optional.empty();

        Waiting(Gang gang, Instant now) {
            this.gang = gang;
            lastHold = now;
        }
    }

    GangQueue(PersistentVolumes volumes, GangLauncher launcher) {
        this.volumes = volumes;
        this.launcher = launcher;
        planner = new GangPlanner(volumes);
        agents = new KnownAgents(planner);
    }

    boolean regularWaits() {
        return waiting.values().stream()
                .flatMap(entry -> entry.gang.members().stream())
                .anyMatch(member -> !member.spec().claim().revocable());
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    boolean contains(String id) {
        return waiting.containsKey(id);
    }

    void submit(Turn turn, Gang gang) {
        var known = waiting.get(gang.id());
        if (known == null) {
            waiting.put(gang.id(), new Waiting(gang, turn.now()));
        } else if (known.gang.equals(gang)) {
            return;
        } else {
            known.gang = gang;
            known.lastPlan = Optional.empty();
            if (hold.heldBy(gang.id())) {
                hold.release(turn);
            }
        }
        reviveAt = turn.now();
    }

    void remove(Turn turn, String id) {
        waiting.remove(id);
        if (hold.heldBy(id)) {
            hold.release(turn);
        }
    }

    void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Rescind rescind) {
            hold.rescind(rescind.offerId());
        } else if (event instanceof SchedulerEvent.Failure failure) {
            agents.remove(failure.agentId());
        } else if (event instanceof SchedulerEvent.Subscribed) {
            hold.release(turn);
        }
    }

    /** Launches up to {@code room} members, adds the offers that it neither uses nor holds to {@code rest}, and returns the room left. */
    int offered(Turn turn, List<Offer> fresh, int room, List<Offer> rest) {
        for (var offer : fresh) {
            agents.observe(offer, turn.now());
            quotaLimits = offer.quotaLimits();
        }
        var all = Stream.concat(hold.takeOffers().stream(), fresh.stream()).toList();
        var combined = AgentOffer.combine(all, turn.now());
        var available = new ArrayList<>(combined);
        var held = new HashSet<AgentId>();
        int left = place(turn, available, held, room);
        var used = new HashSet<AgentId>();
        for (var offer : combined) {
            if (!offer.launches().isEmpty()) {
                turn.call(new Accept(offer.ids(), offer.operations(), Filters.NONE));
                used.add(offer.agentId());
            }
        }
        for (var offer : all) {
            if (used.contains(offer.agentId())) {
                continue;
            }
            if (hold.active() && held.contains(offer.agentId())) {
                hold.add(offer);
            } else {
                rest.add(offer);
            }
        }
        return left;
    }

    private int place(Turn turn, List<AgentOffer> available, Set<AgentId> held, int room) {
        var nextHolder = hold.active() ? Optional.<Waiting>empty() : nextHolder(turn.now());
        var failed = new HashMap<List<?>, GangPlan>();
        int left = room;
        for (var entry : waiting.values().stream()
                .sorted(Comparator.comparing((Waiting next) -> next.gang.revocable())
                        .thenComparingLong(next -> -(long) next.gang.priority()))
                .toList()) {
            var gang = entry.gang;
            if (!contains(gang.id())) {
                continue; // The launcher cancelled it.
            }
            var shape = GangPlanner.shape(gang);
            var plan = Optional.ofNullable(failed.get(shape))
                    .orElseGet(() -> planner.plan(gang, available, turn.entropy()));
            if (!plan.complete()) {
                failed.put(shape, plan);
                entry.lastPlan = Optional.of(plan);
                if (nextHolder.equals(Optional.of(entry))) {
                    hold.begin(turn, gang.id(), entry.holds++);
                    entry.lastHold = turn.now();
                    reviveAt = turn.now();
                }
                if (hold.heldBy(gang.id())) {
                    Stream.concat(
                                    plan.agents(),
                                    agents.planPreferring(gang, available).agents())
                            .forEach(held::add);
                    available.removeIf(offer -> held.contains(offer.agentId()));
                }
            } else if (gang.members().size() <= left) {
                left -= gang.members().size();
                launch(turn, gang, plan, available);
                Collections.rotate(available, -gang.members().size());
            } else {
                reviveAt = turn.now();
                break;
            }
        }
        return left;
    }

    /** A gang's first hold is short and may start during a pause, so that a blocked gang does not delay a new one. */
    private Optional<Waiting> nextHolder(Instant now) {
        return waiting.values().stream()
                .filter(entry -> entry.gang.members().size() > 1 && (entry.holds == 0 || !hold.paused(now)))
                // An offer also contains regular resources, which revocable work must not keep from others.
                .filter(entry -> !entry.gang.revocable())
                .sorted(Comparator.comparing(entry -> entry.lastHold))
                .filter(entry -> entry.gang.exceededLimit(quotaLimits).isEmpty())
                .filter(entry -> agents.plan(entry.gang).complete())
                .findFirst();
    }

    private void launch(Turn turn, Gang gang, GangPlan plan, List<AgentOffer> offers) {
        remove(turn, gang.id());
        var tasks = launcher.launch(
                turn,
                gang,
                plan.placed().stream()
                        .sorted(Comparator.comparingInt(Assignment::rank))
                        .toList());
        if (tasks.size() != gang.members().size()) {
            throw new IllegalStateException("Gang '%s' has %d members, but its launcher returned %d tasks."
                    .formatted(gang.id(), gang.members().size(), tasks.size()));
        }
        for (var assignment : plan.placed()) {
            var offer = offers.stream()
                    .filter(one -> one.agentId().equals(assignment.agentId()))
                    .findFirst()
                    .orElseThrow();
            var task = tasks.get(assignment.rank()).with(assignment.resources());
            var member = assignment.member();
            offer.launch(
                    member.volumes()
                            .map(request -> volumes.attach(turn, request, offer, task))
                            .orElse(task),
                    member.spec().claim());
        }
    }

    /** Handles the deadlines, and returns whether the role's filters should be cleared. */
    boolean settle(Turn turn) {
        hold.expire(turn);
        if (turn.now().isBefore(reviveAt)) {
            return false;
        }
        reviveAt = turn.now().plus(REVIVE_EVERY);
        agents.expire(turn.now());
        return true;
    }

    Instant wakeAt() {
        return hold.until().isBefore(reviveAt) ? hold.until() : reviveAt;
    }

    Optional<WaitingWork> explain(String id, Optional<FrameworkId> frameworkId) {
        return Optional.ofNullable(waiting.get(id)).map(entry -> {
            var members = entry.gang.members();
            var plan = entry.lastPlan.map(last -> agents.plan(entry.gang).complete() ? last : agents.plan(entry.gang));
            var spec =
                    plan.flatMap(GangPlan::unplaced).orElse(members.getFirst()).spec();
            var message = limitMessage(entry.gang)
                    .or(() -> plan.map(failed -> message(entry.gang, failed)))
                    .orElse("Waiting for offers.");
            return new WaitingWork(
                    id,
                    frameworkId,
                    members.size(),
                    spec.claim(),
                    spec.sizes(),
                    Optional.empty(),
                    List.of(message),
                    spec.secrets().names(),
                    new PlacementNeeds(
                            spec.placementNeeds().constraints(), volumeAgents(entry.gang), together(entry.gang)));
        });
    }

    private List<AgentId> volumeAgents(Gang gang) {
        return gang.members().stream()
                .flatMap(member -> member.volumes().flatMap(request -> volumes.find(request.key())).stream())
                .map(VolumeBinding::agentId)
                .toList();
    }

    private static Optional<Sizes> together(Gang gang) {
        var total = gang.total();
        var others = new TreeMap<String, Scalar>();
        gang.members().stream()
                .flatMap(member -> member.spec().sizes().others().keySet().stream())
                .forEach(name -> others.put(name, new Scalar(total.thousandths(name))));
        return Optional.of(new Sizes(
                        total.units(Resources.CPUS), total.units(Resources.MEM), total.units(Resources.DISK), others))
                .filter(sum -> !sum.equals(gang.members().getFirst().spec().sizes()));
    }

    private Optional<String> limitMessage(Gang gang) {
        var subject = gang.members().size() == 1
                ? "Cannot place '%s': it needs"
                        .formatted(gang.members().getFirst().name())
                : "Cannot start the %d members together: they need"
                        .formatted(gang.members().size());
        return gang.exceededLimit(quotaLimits)
                .map(name -> "%s %s %s, but the quota limit for role '%s' is %s. Raise the limit or request less."
                        .formatted(
                                subject,
                                new Scalar(gang.total().thousandths(name)),
                                name,
                                gang.role().value(),
                                quotaLimits.get(name)));
    }

    private String message(Gang gang, GangPlan plan) {
        var cause =
                "Cannot place '%s': %s.".formatted(plan.unplaced().orElseThrow().name(), plan.cause());
        if (gang.members().size() == 1) {
            return cause;
        }
        var scope = agents.plan(gang).complete()
                ? gang.revocable() ? "the free and reclaimed resources" : "the free resources"
                : "the %d known agent%s even when idle".formatted(agents.size(), agents.size() == 1 ? "" : "s");
        return "The %d members must start together, but do not fit %s (%d placed). %s"
                .formatted(gang.members().size(), scope, plan.placed().size(), cause);
    }
}
