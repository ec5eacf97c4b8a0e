package io.moorage.batch.engine;

import io.moorage.api.Filters;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Offer;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import io.moorage.workload.demand.DemandReporter;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.launch.Backoff;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.launch.LaunchQueue;
import io.moorage.workload.launch.OfferDemand;
import io.moorage.workload.mount.KnownVolumes;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Launchable;
import io.moorage.workload.offer.OfferLedger;
import io.moorage.workload.offer.OfferLedgers;
import io.moorage.workload.offer.OfferMatcher;
import io.moorage.workload.offer.PlacementNeeds;
import io.moorage.workload.offer.WaitingWork;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.spec.TaskCandidate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The jobs that wait for offers, in {@link TaskClass#ORDER}. It reports them to the master as demand. */
final class JobQueue {
    /** The master makes an offer as soon as a reported gang fits, so ordinary offers are only a fallback. */
    private static final Filters ONLY_GANGS_WAIT = new Filters(Duration.ofMinutes(10));

    private final BatchState state;
    private final HomeRegion home;
    private final OfferMatcher<TaskCandidate> matcher;
    private final LaunchQueue<TaskClass> queue =
            new LaunchQueue<>(TaskClass.ORDER, tasks -> tasks.job().definition().role());
    private final OfferLedgers<TaskClass> ledgers = new OfferLedgers<>();
    private final OfferDemand demand;
    private final DemandReporter demands = new DemandReporter();
    private KnownVolumes volumes = new KnownVolumes();
    private final GangLaunches gangs;
    private final Alarms<Job> pausedGangs = new Alarms<>();

    /** Whether the framework was below its limit of live tasks at the end of the last turn. */
    private boolean room = true;

    /** Whether the last offers were not compared with every waiting array. */
    private boolean filtered;

    JobQueue(BatchState state, FrameworkInfo framework, HomeRegion home) {
        this.home = home;
        matcher = TaskPlacement.matcher(home);
        this.state = state;
        demand = new OfferDemand(framework, state.roles(), this::regularWaits);
        gangs = new GangLaunches(state, demands, home);
    }

    private boolean regularWaits(Role role) {
        return queue.readyKeys()
                .takeWhile(tasks -> !tasks.revocable())
                .anyMatch(tasks -> tasks.job().definition().role().equals(role));
    }

    /** Returns whether another job of the role waits that does not rank below this one. */
    boolean otherJobWaits(Job job) {
        var own = TaskClass.of(job);
        return queue.readyKeys()
                .takeWhile(tasks -> TaskClass.RANK.compare(tasks, own) <= 0)
                .map(TaskClass::job)
                .anyMatch(other -> !other.equals(job)
                        && other.definition().role().equals(job.definition().role()));
    }

    void on(Turn turn, SchedulerEvent event) {
        volumes = turn.volumes();
        demands.on(turn, event);
        gangs.placer().on(turn, event);
    }

    void subscribed() {
        demand.subscribed();
    }

    /** Takes note of a change of a job. */
    void update(Turn turn, Job job) {
        boolean blocked = job.ending()
                || state.isPaused(job.submissionId())
                || job.brokenGang()
                || job.readiness() != Workflow.Readiness.READY
                || !state.awaited(job).isEmpty();
        var notBefore = job.pause().map(Backoff::notBefore).orElse(turn.now());
        for (var tasks : TaskClass.all(job)) {
            queue.set(tasks, blocked ? 0 : tasks.launchable(), notBefore, false, turn.now());
            if (job.waiting(tasks.revocable()) > 0 && !job.removing() && !tasks.gang()) {
                ledgers.open(tasks, turn.now());
            } else {
                ledgers.close(tasks);
            }
        }
        boolean waits = TaskClass.all(job).stream().anyMatch(tasks -> queue.count(tasks) > 0);
        if (job.definition().gang()) {
            boolean paused = notBefore.isAfter(turn.now());
            pausedGangs.set(job, Optional.of(notBefore).filter(at -> waits && paused));
            gangs.set(turn, job, waits && !paused && room);
        } else if (waits) {
            demands.set(turn, job.id(), since -> JobDemand.ofArray(job, demands.agents(), home, since));
        } else {
            demands.remove(job.id());
        }
    }

    /** Removes a job before its definition is replaced, because the queue is sorted by that. */
    void remove(Turn turn, Job job) {
        for (var tasks : TaskClass.all(job)) {
            queue.remove(tasks);
            ledgers.close(tasks);
        }
        pausedGangs.set(job, Optional.empty());
        gangs.set(turn, job, false);
        demands.remove(job.id());
    }

    void offered(Turn turn, List<Offer> offers) {
        queue.ripen(turn.now());
        var ready = queue.ready();
        filtered = ready.size() > TaskPlacement.EXPLAINED_MAX;
        var rest = gangs.isEmpty() ? offers : offerToGangs(turn, ready, offers);
        if (ready.isEmpty()
                || ready.stream().anyMatch(entry -> !entry.key().gang())
                || rest.stream().anyMatch(offer -> offer.heldFor().isPresent())) {
            new TaskPlacement(state, ledgers, demands, home, turn, rest).run(ready);
        } else if (!rest.isEmpty()) {
            turn.call(new Decline(rest.stream().map(Offer::id).toList(), ONLY_GANGS_WAIT));
        }
    }

    /** A gang skips these offers if an array that is ahead of it can use one of them. */
    private List<Offer> offerToGangs(Turn turn, List<Launchable<TaskClass>> ready, List<Offer> offers) {
        var combined = AgentOffer.combine(
                offers.stream().filter(offer -> offer.heldFor().isEmpty()).toList(), turn.now(), turn.volumes());
        var first = new HashMap<Role, TaskClass>();
        var filter = new JobFilter(combined);
        for (var entry : ready) {
            var definition = entry.key().job().definition();
            if (!definition.gang() && !first.containsKey(definition.role()) && filter.mayFit(entry.key())) {
                var candidate = TaskPlacement.candidate(entry.key(), home, combined);
                if (combined.stream().anyMatch(offer -> TaskPlacement.fits(matcher, candidate, offer))) {
                    first.put(definition.role(), entry.key());
                } else {
                    filter.failed(entry.key());
                }
            }
        }
        return gangs.offered(turn, offers, gang -> {
            var tasks = TaskClass.of(state.job(gang.id()).orElseThrow());
            return TaskClass.ORDER.compare(tasks, first.getOrDefault(gang.role(), tasks)) <= 0;
        });
    }

    /** Revives or suppresses offers, reports demand, and returns the time at which to call this again. */
    Instant settle(Turn turn) {
        queue.ripen(turn.now());
        for (var job = pausedGangs.due(turn.now()); job.isPresent(); job = pausedGangs.due(turn.now())) {
            update(turn, job.get());
        }
        if (room != (state.liveCount() < state.liveMax())) {
            room = !room;
            queue.ready().stream()
                    .map(Launchable::key)
                    .filter(TaskClass::gang)
                    .forEach(gang -> update(turn, gang.job()));
        }
        gangs.placer().settle(turn, demand, room ? queue.readyRoles() : rolesInReserve(), queue.takeGrown());
        demands.settle(turn);
        return Steering.earlier(Steering.earlier(gangs.placer().wakeAt(), demand.nextRevival()), queue.nextReady());
    }

    private Set<Role> rolesInReserve() {
        var reserve = new LiveTaskReserve(state);
        return queue.readyRoles().stream().filter(reserve::admits).collect(Collectors.toSet());
    }

    Optional<OfferLedger> ledger(Job job) {
        return ledgers.of(TaskClass.of(job));
    }

    PlacementNeeds needs(Job job) {
        return gangs.placer()
                .explain(job.id())
                .map(WaitingWork::needs)
                .orElseGet(job.definition().spec()::placementNeeds);
    }

    /** Returns why the last offers did not suit a job. */
    List<String> rejections(Job job) {
        var obstacle = job.definition().spec().volumeObstacle(volumes);
        if (obstacle.isPresent() && job.waiting() > 0) {
            return List.of(obstacle.get());
        }
        if (filtered && ledger(job).filter(ledger -> ledger.processed() == 0).isPresent()) {
            return List.of(
                    "It is far back in the queue, and only the first %d waiting jobs record why offers do not fit."
                            .formatted(TaskPlacement.EXPLAINED_MAX));
        }
        return gangs.placer()
                .explain(job.id())
                .map(WaitingWork::sentences)
                .orElseGet(() -> Stream.concat(
                                job.evictionsOfWaiting().map(Evictions::sentence).stream(),
                                ledger(job).stream().flatMap(ledger -> ledger.sentences().stream()))
                        .toList());
    }
}
