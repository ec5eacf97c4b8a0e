package io.moorage.batch.engine;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Offer;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.batch.model.JobLimits;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Backoff;
import io.moorage.workload.launch.LaunchQueue;
import io.moorage.workload.launch.OfferDemand;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Launchable;
import io.moorage.workload.offer.OfferLedger;
import io.moorage.workload.offer.OfferLedgers;
import io.moorage.workload.offer.PlacementNeeds;
import io.moorage.workload.offer.WaitingWork;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The jobs that wait for offers, in the order of {@link TaskClass#RANK}. */
final class JobQueue {
    private static final Duration REVIVE_AFTER = Duration.ofSeconds(5);

    private final BatchState state;
    private final LaunchQueue<TaskClass> queue = new LaunchQueue<>(
            TaskClass.RANK.thenComparing(tasks -> tasks.job().id()),
            tasks -> tasks.job().definition().role());
    private final OfferLedgers<TaskClass> ledgers = new OfferLedgers<>();
    private final OfferDemand demand;
    private final GangLaunches gangs;
    private final PriorityHolds holds;
    /** When to clear the filters again, for gangs that were left out of the last offers. */
    private Optional<Instant> reviveAt = Optional.empty();

    JobQueue(BatchState state, FrameworkInfo framework) {
        this.state = state;
        demand = new OfferDemand(framework, state.roles(), this::regularWaits);
        gangs = new GangLaunches(state);
        holds = new PriorityHolds(state);
    }

    private boolean regularWaits(Role role) {
        return queue.readyKeys()
                .takeWhile(tasks -> !tasks.revocable())
                .anyMatch(tasks -> tasks.job().definition().role().equals(role));
    }

    void on(Turn turn, SchedulerEvent event) {
        gangs.placer().on(turn, event);
    }

    void subscribed() {
        demand.subscribed();
    }

    /** Takes note of a change of a job. */
    void update(Turn turn, Job job) {
        boolean blocked = job.removing()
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
        if (job.definition().gang() && queue.count(TaskClass.of(job)) == 0) {
            gangs.set(turn, job, false);
        }
    }

    void offered(Turn turn, List<Offer> offers) {
        queue.ripen(turn.now());
        var ready = queue.ready();
        boolean anyGang = ready.stream().anyMatch(entry -> entry.key().gang());

        if (!anyGang) {
            holds.clear();
        }
        var rest = anyGang ? offerToGangs(turn, ready, offers) : offers;
        new TaskPlacement(state, ledgers, turn, rest).run(ready, holds);
    }

    /** A gang skips these offers if an array of a higher rank can use one of them. */
    private List<Offer> offerToGangs(Turn turn, List<Launchable<TaskClass>> ready, List<Offer> offers) {
        var combined = AgentOffer.combine(offers, turn.now());
        holds.observe(combined, turn.now());
        var highest = new HashMap<Role, TaskClass>();
        for (var entry : ready) {
            var definition = entry.key().job().definition();
            if (definition.gang()) {
                gangs.set(
                        turn,
                        entry.key().job(),
                        TaskClass.RANK.compare(entry.key(), highest.getOrDefault(definition.role(), entry.key())) <= 0);
            } else if (!highest.containsKey(definition.role())) {
                var candidate = TaskPlacement.candidate(entry.key(), combined);
                if (combined.stream().anyMatch(offer -> TaskPlacement.fits(candidate, offer))) {
                    highest.put(definition.role(), entry.key());
                }
            }
        }
        reviveAt = Optional.of(reviveAt.orElse(turn.now().plus(REVIVE_AFTER)));
        return gangs.offered(turn, offers);
    }

    /** Revives or suppresses offers, and returns the time at which to call this again. */
    Instant settle(Turn turn) {
        queue.ripen(turn.now());
        var grown = queue.takeGrown();
        if (reviveAt.isPresent() && !turn.now().isBefore(reviveAt.get())) {
            reviveAt = Optional.empty();
            grown = queue.readyRoles();
        }
        boolean room = state.liveCount() < JobLimits.LIVE_MAX;
        if (!room) {
            gangs.clear(turn);
        }
        if (gangs.isEmpty()) {
            demand.settle(turn, room ? queue.readyRoles() : Set.of(), grown);
        } else {
            gangs.placer().settle(turn, demand, queue.readyRoles(), grown);
        }
        var wakeAt =
                Steering.earlier(gangs.isEmpty() ? Instant.MAX : gangs.placer().wakeAt(), reviveAt);
        return Steering.earlier(Steering.earlier(wakeAt, demand.nextRevival()), queue.nextReady());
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
        return gangs.placer()
                .explain(job.id())
                .map(WaitingWork::sentences)
                .or(() -> ledger(job).map(OfferLedger::sentences))
                .orElse(List.of());
    }
}
