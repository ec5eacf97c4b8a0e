package io.moorage.workload.gang;

import io.moorage.api.Experimental;
import io.moorage.api.FrameworkId;
import io.moorage.api.Offer;
import io.moorage.api.Role;
import io.moorage.api.demand.Demand;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import io.moorage.workload.demand.DemandReporter;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.launch.OfferDemand;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.offer.WaitingWork;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.volume.PersistentVolumes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * All-or-nothing placement. In each role, one gang at a time may hold offers while it collects enough of them, for at
 * most {@link #HOLD_MAX}. A gang that would not fit the known agents even if they were idle, or that exceeds its
 * role's quota limit, holds nothing. Nor does a gang with a revocable member, which is placed after the other gangs.
 *
 * <p>After {@link #reportTo}, the master collects the resources instead, and offers them in one event. It
 * also drops the whole launch if one of its offers has ended meanwhile.
 *
 * <p>Pass every event to {@link #on} and offers to {@link #offered}. End each turn with {@link #settle}, and set a timer
 * for {@link #wakeAt}. Waiting gangs are not stored, so submit them again after a restart.
 *
 * <p>Members are spread over the agents if possible, and packed otherwise. After a hold, the placer pauses for twice
 * its length, so that a blocked gang leaves the resources to others.
 */
@Experimental
public final class GangPlacer {
    public static final Duration HOLD_MAX = Duration.ofSeconds(8);

    private final GangLauncher launcher;
    private final PersistentVolumes volumes;
    private final boolean storesVolumes;
    private final SortedMap<Role, GangQueue> queues = new TreeMap<>(Role.BY_TREE);
    private Optional<FrameworkId> frameworkId = Optional.empty();
    private Optional<DemandReporter> reporter = Optional.empty();
    private HomeRegion home = HomeRegion.NONE;

    /** Creates a placer for members without volumes. */
    public GangPlacer(GangLauncher launcher) {
        this(launcher, new PersistentVolumes("", new StateStore(Map.of()), new RoleUse()), false);
    }

    /** Creates a placer that also passes events and offers to the volumes, and requests the offers that they need. */
    public GangPlacer(GangLauncher launcher, PersistentVolumes volumes) {
        this(launcher, volumes, true);
    }

    private GangPlacer(GangLauncher launcher, PersistentVolumes volumes, boolean storesVolumes) {
        this.launcher = launcher;
        this.volumes = volumes;
        this.storesVolumes = storesVolumes;
    }

    /**
     * Reports waiting gangs as demand, under their IDs. Call it before the first submission, and settle the reporter
     * after the placer. Only gangs with requirements that the master cannot check then hold offers and set timers.
     */
    public void reportTo(DemandReporter demands) {
        if (!queues.isEmpty()) {
            throw new IllegalStateException("Call reportTo before the first gang is submitted.");
        }
        reporter = Optional.of(demands);
    }

    /**
     * Keeps each gang in one region, which is the masters' unless all members set {@code remoteRegions}, or in several with {@code spanRegions}.
     * A region-aware
     * framework calls it before the first submission.
     */
    public void keepInOneRegion(HomeRegion masters) {
        if (!queues.isEmpty()) {
            throw new IllegalStateException("Call keepInOneRegion before the first gang is submitted.");
        }
        home = masters;
    }

    /** Queues a gang until it is launched or cancelled. It replaces a waiting gang with the same ID, and takes its position. */
    public void submit(Turn turn, Gang gang) {
        submit(turn, gang, UnaryOperator.identity());
    }

    /**
     * Queues a gang whose demand has further properties.
     *
     * @param details adds them, for example with {@link Demand#withTimeLimit} or {@link Demand#replacing}
     */
    public void submit(Turn turn, Gang gang, UnaryOperator<Demand> details) {
        if (!storesVolumes
                && gang.members().stream().anyMatch(member -> member.volumes().isPresent())) {
            throw new IllegalArgumentException(
                    "Gang '%s' has volumes. Create the placer with PersistentVolumes.".formatted(gang.id()));
        }
        gang.members().forEach(member -> member.volumes().ifPresent(volumes.detached()::adopt));
        var queue = queues.computeIfAbsent(gang.role(), role -> new GangQueue(volumes, launcher, reporter, home));
        if (!queue.contains(gang.id())) {
            cancel(turn, gang.id()); // It may be waiting in another role.
        }
        queue.submit(turn, gang, details);
    }

    /**
     * Sets how often a waiting gang of regular members was evicted as a revocable one. From {@link Evictions#MAX} on, it
     * is launched on revocable resources if it finds no regular ones within {@link Evictions#regularWait}. Its members
     * must have no volumes, and the framework must ask for revocable offers in its role.
     */
    public void evicted(Turn turn, String id, int evictions) {
        queues.values().forEach(queue -> queue.evicted(turn, id, evictions));
    }

    /** Removes a gang if it is waiting, and releases its offers. */
    public void cancel(Turn turn, String id) {
        queues.values().forEach(queue -> queue.remove(turn, id));
    }

    /** Observes an event. */
    public void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed subscribed) {
            frameworkId = Optional.of(subscribed.frameworkId());
        }
        if (storesVolumes) {
            volumes.on(turn, event);
        }
        queues.values().forEach(queue -> queue.on(turn, event));
    }

    /** Launches the gangs that fit. Returns the offers that are neither used nor held, which the caller must use or decline. */
    public List<Offer> offered(Turn turn, List<Offer> offers) {
        return offered(turn, offers, gang -> true);
    }

    /** Does the same, but gangs that are not eligible use only the offers that the master held for them. */
    public List<Offer> offered(Turn turn, List<Offer> offers, Predicate<Gang> eligible) {
        var rest = new ArrayList<Offer>();
        var byQueue = new LinkedHashMap<GangQueue, List<Offer>>();
        for (var offer : storesVolumes ? volumes.cleanUp(turn, offers) : offers) {
            var queue = queues.get(offer.role());
            (queue == null ? rest : byQueue.computeIfAbsent(queue, absent -> new ArrayList<>())).add(offer);
        }
        int room = Gang.MEMBERS_MAX;
        for (var entry : byQueue.entrySet()) {
            room = entry.getKey().offered(turn, entry.getValue(), eligible, room, rest);
        }
        return rest;
    }

    /**
     * Releases expired holds and settles the demand for offers. Call it at the end of every turn while subscribed, in
     * place of {@link OfferDemand#settle}.
     *
     * @param ready the roles in which the framework's other work waits for offers
     * @param grown the roles in which that work has grown
     */
    public void settle(Turn turn, OfferDemand demand, Set<Role> ready, Set<Role> grown) {
        queues.values().removeIf(GangQueue::isEmpty);
        var allReady = new HashSet<>(ready);
        allReady.addAll(queues.keySet());
        var allGrown = new HashSet<>(grown);
        queues.forEach((role, queue) -> {
            if (queue.settle(turn)) {
                allGrown.add(role);
            }
        });
        volumes.settle(turn, demand, allReady, allGrown);
    }

    /** Returns when {@link #settle} next needs a turn, or {@link Instant#MAX} for never. */
    public Instant wakeAt() {
        return queues.values().stream()
                .map(GangQueue::wakeAt)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    /** Explains why a gang is waiting, or returns empty if it is not. */
    public Optional<WaitingWork> explain(String id) {
        return queues.values().stream()
                .flatMap(queue -> queue.explain(id, frameworkId).stream())
                .findFirst();
    }

    /** Returns whether a waiting gang of the role has a regular member. */
    public boolean regularWaits(Role role) {
        var queue = queues.get(role);
        return queue != null && queue.regularWaits();
    }
}
