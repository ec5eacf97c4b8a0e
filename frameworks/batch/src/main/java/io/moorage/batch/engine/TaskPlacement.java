package io.moorage.batch.engine;

import io.moorage.api.Offer;
import io.moorage.api.TaskInfo;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Decider;
import io.moorage.workload.offer.Launchable;
import io.moorage.workload.offer.OfferLedgers;
import io.moorage.workload.offer.OfferMatcher;
import io.moorage.workload.offer.OfferRound;
import io.moorage.workload.offer.Placement;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.Verdict;
import io.moorage.workload.spec.TaskBuilder;
import io.moorage.workload.spec.TaskCandidate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Launches the tasks of arrays on the offers of one event. */
final class TaskPlacement implements Placement<Job, String, TaskCandidate> {
    private static final List<Decider<TaskCandidate>> DECIDERS =
            TaskCandidate.deciders("attributes", Function.identity());
    private static final OfferMatcher<TaskCandidate> MATCHER = new OfferMatcher<>(DECIDERS);

    private final Turn turn;
    private final Launches launches;
    private final OfferRound<Job, String, TaskCandidate> round;
    private final Map<String, TaskCandidate> candidates = new HashMap<>();
    private final Map<PriorityHolds.Place, Job> held = new HashMap<>();

    TaskPlacement(BatchState state, OfferLedgers<String> ledgers, Turn turn, List<Offer> offers) {
        this.turn = turn;
        launches = new Launches(state, turn);
        var deciders = new ArrayList<>(DECIDERS);
        deciders.add((candidate, offer) -> checkHold(offer));
        round = new OfferRound<>(new OfferMatcher<>(deciders), ledgers, this, turn, offers);
    }

    static TaskCandidate candidate(Job job, List<AgentOffer> offers) {
        return new TaskCandidate(
                job.definition().spec(),
                Math.min(job.tasks(), job.definition().concurrency()),
                offers,
                job.live().stream().map(LiveTask::location));
    }

    static boolean fits(TaskCandidate candidate, AgentOffer offer) {
        return offer.role().equals(candidate.spec().claim().role())
                && MATCHER.match(candidate, offer).verdict() instanceof Verdict.Yes;
    }

    /** Places jobs that are sorted by falling priority, and responds to every offer. Gangs only take part by holding agents. */
    void run(List<Launchable<Job>> wanted, PriorityHolds holds) {
        var level = new ArrayList<Launchable<Job>>();
        for (var next : wanted) {
            if (!level.isEmpty()
                    && level.getFirst().key().definition().priority()
                            != next.key().definition().priority()) {
                round.place(arrays(level));
                var unplaced = level.stream()
                        .map(Launchable::key)
                        .filter(job -> job.waiting() > 0 && job.freeSlots() > 0)
                        .toList();
                holds.observe(round.offers(), turn.now());
                holds.of(unplaced, round.offers(), turn.now()).forEach(held::putIfAbsent);
                level.clear();
            }
            level.add(next);
        }
        round.run(arrays(level));
    }

    private static List<Launchable<Job>> arrays(List<Launchable<Job>> jobs) {
        return jobs.stream().filter(job -> !job.key().definition().gang()).toList();
    }

    private Verdict checkHold(AgentOffer offer) {
        var holder = held.isEmpty() ? null : held.get(PriorityHolds.Place.of(offer));
        return holder == null
                ? Verdict.YES
                : new Verdict.Wait("agent %s is kept for job '%s', which has a higher priority"
                        .formatted(offer.label(), holder.id()));
    }

    @Override
    public String kind(Job job) {
        return job.id();
    }

    @Override
    public TaskCandidate work(Job job) {
        return candidates.computeIfAbsent(job.id(), id -> candidate(job, round.offers()));
    }

    @Override
    public RoleClaim claim(TaskCandidate candidate) {
        return candidate.spec().claim();
    }

    @Override
    public TaskInfo launch(Job job, AgentOffer offer) {
        return launches.launch(
                job,
                job.nextWaiting(),
                offer.agentId(),
                work(job).place(offer),
                variables -> new TaskBuilder(job.definition().spec(), variables));
    }

    @Override
    public boolean hasRoom() {
        return launches.hasRoom();
    }
}
