package io.moorage.workload.gang;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSubmission;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.Demand;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerCall.RequireOffers;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Entropy;
import io.moorage.workload.Turn;
import io.moorage.workload.demand.DemandReporter;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.WaitingWork;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.volume.PersistentVolumes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The waiting gangs of one role. Those that the master cannot place take turns at holding offers. */
final class GangQueue {
    /** Clearing all filters at once brings the free agents in one event, so a gang can fit without a hold. */
    private static final Duration REVIVE_EVERY = Duration.ofSeconds(5);

    private final GangPlanner planner;
    private final HomeRegion home;
    private final PersistentVolumes volumes;
    private final GangLauncher launcher;
    private final KnownAgents agents;
    private final OfferHold hold = new OfferHold();
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();
    private final SortedSet<Waiting> ordered = new TreeSet<>(Comparator.comparing((Waiting entry) -> entry.revocable)
            .thenComparingLong(entry -> -(long) entry.gang.priority())
            .thenComparingLong(entry -> entry.number));

    /** The gangs that cannot rely on the master to collect their resources. */
    private final Set<Waiting> collecting = new LinkedHashSet<>();

    private final Optional<DemandReporter> reporter;
    private long submitted;
    private Instant reviveAt = Instant.MIN;
    /** The role's limits as of its latest offer. */
    private Map<String, Scalar> quotaLimits = Map.of();

    private static final class Waiting {
        final long number;
        Gang gang;
        boolean revocable;
        Resources total = Resources.NONE;
        UnaryOperator<Demand> details = UnaryOperator.identity();
        Instant lastHold;
        int holds;
        int evictions;
        /** From when revocable resources are accepted in place of regular ones. */
        Optional<Instant> fallbackAt = Optional.empty();

        boolean rejectedHeldOffers;
        Optional<Supplier<GangPlan>> lastPlan = Optional.empty();

        Waiting(Gang gang, long number, Instant now) {
            this.gang = gang;
            this.number = number;
            lastHold = now;
        }
    }

    GangQueue(PersistentVolumes volumes, GangLauncher launcher, Optional<DemandReporter> reporter, HomeRegion home) {
        this.home = home;
        this.volumes = volumes;
        this.launcher = launcher;
        this.reporter = reporter;
        planner = new GangPlanner(volumes, home);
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

    void submit(Turn turn, Gang gang, UnaryOperator<Demand> details) {
        var known = waiting.get(gang.id());
        var entry = known == null ? new Waiting(gang, submitted++, turn.now()) : known;
        entry.details = details;
        if (known == null || !known.gang.equals(gang)) {
            ordered.remove(entry);
            entry.gang = gang;
            entry.revocable = gang.revocable();
            entry.total = gang.total();
            entry.lastPlan = Optional.empty();
            waiting.put(gang.id(), entry);
            ordered.add(entry);
            if (hold.heldBy(gang.id())) {
                hold.release(turn);
            }
            reviveAt = turn.now();
        }
        report(turn, entry);
    }

    void evicted(Turn turn, String id, int evictions) {
        var entry = waiting.get(id);
        if (entry != null && entry.evictions != evictions) {
            entry.evictions = evictions;
            entry.fallbackAt = Optional.of(turn.now().plus(Evictions.regularWait(evictions)))
                    .filter(at -> evictions >= Evictions.MAX);
            reviveAt = turn.now();
        }
    }

    private void report(Turn turn, Waiting entry) {
        var gang = entry.gang;
        var shapes = reporter.map(demands -> new GangShapes(gang, volumes, demands.agents(), home));
        if (!entry.rejectedHeldOffers && shapes.filter(GangShapes::exact).isPresent()) {
            collecting.remove(entry);
        } else {
            collecting.add(entry);
        }
        reporter.ifPresent(demands -> demands.set(
                turn,
                gang.id(),
                since -> shapes.orElseThrow()
                        .shapes(agents)
                        .map(all -> entry.details.apply(Demand.gang(gang.id(), gang.role(), all, since)
                                .withPriority(gang.priority())
                                .withSpanRegions(gang.spansRegions())))));
    }

    void remove(Turn turn, String id) {
        var entry = waiting.remove(id);
        if (entry != null) {
            ordered.remove(entry);
            collecting.remove(entry);
            reporter.ifPresent(demands -> demands.remove(id));
        }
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
    int offered(Turn turn, List<Offer> given, Predicate<Gang> eligible, int room, List<Offer> rest) {
        var fresh = new ArrayList<Offer>();
        var direct = new LinkedHashMap<String, List<Offer>>();
        for (var offer : given) {
            agents.observe(offer, turn);
            quotaLimits = offer.quotaLimits();
            offer.heldFor()
                    .map(id -> contains(id) ? direct.computeIfAbsent(id, absent -> new ArrayList<>()) : rest)
                    .orElse(fresh)
                    .add(offer);
        }
        int left = room;
        for (var entry : direct.entrySet()) {
            left -= launchOnHeld(turn, entry.getKey(), entry.getValue(), left);
        }
        return fresh.isEmpty() ? left : offeredToAll(turn, fresh, eligible, left, rest);
    }

    /** Responds to the offers that the master held for a gang, and returns the number of members launched. */
    private int launchOnHeld(Turn turn, String id, List<Offer> offers, int room) {
        var combined = AgentOffer.combine(offers, turn.now(), turn.volumes());
        var entry = waiting.get(id);
        if (entry != null && hasRoom(turn, entry.gang, room)) {
            var plan = planner.plan(entry.gang, combined, turn.entropy());
            if (plan.complete()) {
                launch(turn, entry.gang, plan, combined);
            } else {
                // The master's placement is not one that the planner finds, so the gang must look for itself.
                entry.lastPlan = Optional.of(() -> plan);
                entry.rejectedHeldOffers = true;
                collecting.add(entry);
                reviveAt = turn.now();
            }
        }
        requireOffers(turn, combined);
        for (var offer : combined) {
            turn.call(
                    offer.launches().isEmpty()
                            ? new Decline(offer.ids(), Filters.NONE)
                            : new Accept(offer.ids(), offer.operations(), Filters.NONE));
        }
        return combined.stream().mapToInt(offer -> offer.launches().size()).sum();
    }

    /**
     * An offer can end before the master sees the batch, and the members on the other agents must not start then. A
     * framework that reports no demand may predate this call.
     */
    private void requireOffers(Turn turn, List<AgentOffer> offers) {
        var used = offers.stream().filter(offer -> !offer.launches().isEmpty()).toList();
        if (reporter.isPresent() && used.size() > 1) {
            turn.call(new RequireOffers(
                    used.stream().flatMap(offer -> offer.ids().stream()).toList()));
        }
    }

    /** Requests the offers again if this batch is full. */
    private boolean hasRoom(Turn turn, Gang gang, int room) {
        boolean fits = gang.members().size() <= room && launcher.hasRoom();
        if (!fits) {
            reviveAt = turn.now();
        }
        return fits;
    }

    private int offeredToAll(Turn turn, List<Offer> fresh, Predicate<Gang> eligible, int room, List<Offer> rest) {
        var all = Stream.concat(hold.takeOffers().stream(), fresh.stream()).toList();
        var combined = AgentOffer.combine(all, turn.now(), turn.volumes());
        var available = new ArrayList<>(combined);
        var held = new HashSet<AgentId>();
        int left = place(turn, available, eligible, held, room);
        var used = new HashSet<AgentId>();
        requireOffers(turn, combined);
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

    private int place(Turn turn, List<AgentOffer> available, Predicate<Gang> eligible, Set<AgentId> held, int room) {
        var nextHolder = hold.active() ? Optional.<Waiting>empty() : nextHolder(turn.now(), eligible);
        var failed = new HashMap<List<?>, GangPlan>();
        var free = free(available);
        int left = room;
        for (var entry : List.copyOf(ordered)) {
            var gang = entry.gang;
            if (!collecting.contains(entry) && !free.contains(entry.total)) {
                // Most gangs of a long queue end here. Their plan is needed only for an explanation.
                entry.lastPlan = Optional.of(() -> planner.plan(gang, available, new Entropy(0)));
                continue;
            }
            if (!contains(gang.id()) || !eligible.test(gang)) {
                continue; // The launcher may have cancelled it.
            }
            var shape = GangPlanner.shape(gang);
            var plan = Optional.ofNullable(failed.get(shape))
                    .orElseGet(() -> planner.plan(gang, available, turn.entropy()));
            if (!plan.complete()) {
                failed.put(shape, plan);
                entry.lastPlan = Optional.of(() -> plan);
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
            } else if (hasRoom(turn, gang, left)) {
                left -= gang.members().size();
                launch(turn, gang, plan, available);
                Collections.rotate(available, -gang.members().size());
                free = free(available);
            } else {
                break;
            }
        }
        return placeEvicted(turn, available, left);
    }

    /** Launches the evicted gangs that have waited long enough for regular resources on revocable ones. */
    private int placeEvicted(Turn turn, List<AgentOffer> available, int room) {
        var overdue = ordered.stream()
                .filter(entry ->
                        entry.fallbackAt.filter(at -> !turn.now().isBefore(at)).isPresent())
                .toList();
        int left = room;
        for (var entry : overdue) {
            var gang = entry.gang.asRevocable();
            var plan = planner.plan(gang, available, turn.entropy());
            if (contains(gang.id()) && plan.complete() && hasRoom(turn, gang, left)) {
                left -= gang.members().size();
                launch(turn, gang, plan, available);
            }
        }
        return left;
    }

    private static Resources free(List<AgentOffer> offers) {
        return Resources.sum(offers.stream()
                .map(offer -> offer.remaining().flattened().scalars())
                .toList());
    }

    /** A gang's first hold is short and may start during a pause, so that a blocked gang does not delay a new one. */
    private Optional<Waiting> nextHolder(Instant now, Predicate<Gang> eligible) {
        return collecting.stream()
                .filter(entry -> eligible.test(entry.gang))
                .filter(entry -> entry.gang.members().size() > 1 && (entry.holds == 0 || !hold.paused(now)))
                // An offer also contains regular resources, which revocable work must not keep from others.
                .filter(entry -> !entry.gang.revocable())
                .sorted(Comparator.comparing(entry -> entry.lastHold))
                .filter(entry -> entry.gang.exceededLimit(quotaLimits).isEmpty())
                .filter(entry -> agents.plan(entry.gang).complete())
                .findFirst();
    }

    /** Adds what the task history keeps of a gang. */
    private static List<TaskInfo> recorded(Optional<Instant> since, List<TaskInfo> tasks) {
        return tasks.stream()
                .map(task -> {
                    var known = TaskSubmission.of(task);
                    var gang = Optional.of(tasks.getFirst().taskId().value()).filter(any -> tasks.size() > 1);
                    return task.toBuilder()
                            .submission(Optional.of(known.at()
                                    .or(() -> since)
                                    .map(known::withAt)
                                    .orElse(known)
                                    .withGang(gang)))
                            .build();
                })
                .toList();
    }

    private void launch(Turn turn, Gang gang, GangPlan plan, List<AgentOffer> offers) {
        var since = reporter.map(demands -> demands.waitingSince(turn, gang.id()));
        remove(turn, gang.id());
        var tasks = recorded(
                since,
                launcher.launch(
                        turn,
                        gang,
                        plan.placed().stream()
                                .sorted(Comparator.comparingInt(Assignment::rank))
                                .toList()));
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
        if (turn.now().isBefore(reviveAt) && turn.volumes().changedRoles().isEmpty()) {
            return false;
        }
        agents.expire(turn.now());
        if (reporter.isPresent()) {
            // Their shapes depend on volumes and on the known agents.
            List.copyOf(collecting).forEach(entry -> report(turn, entry));
        }
        boolean needsOffers = !collecting.isEmpty() || ordered.stream().anyMatch(entry -> entry.fallbackAt.isPresent());
        reviveAt = needsOffers ? turn.now().plus(REVIVE_EVERY) : Instant.MAX;
        return true;
    }

    Instant wakeAt() {
        return hold.until().isBefore(reviveAt) ? hold.until() : reviveAt;
    }

    Optional<WaitingWork> explain(String id, Optional<FrameworkId> frameworkId) {
        return Optional.ofNullable(waiting.get(id))
                .map(entry -> new GangExplanation(volumes, agents, quotaLimits)
                        .of(
                                entry.gang,
                                entry.lastPlan.map(Supplier::get).filter(plan -> !plan.complete()),
                                entry.fallbackAt.map(at -> Evictions.sentence(entry.evictions)),
                                frameworkId));
    }
}
