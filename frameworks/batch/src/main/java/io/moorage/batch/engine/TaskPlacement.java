package io.moorage.batch.engine;

import io.moorage.api.Resources;
import io.moorage.api.Offer;
import io.moorage.api.TaskInfo;
import io.moorage.workload.Turn;
import io.moorage.workload.demand.DemandReporter;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Launchable;
import io.moorage.workload.offer.OfferLedgers;
import io.moorage.workload.offer.OfferMatcher;
import io.moorage.workload.offer.OfferRound;
import io.moorage.workload.offer.Placement;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.Verdict;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.spec.TaskBuilder;
import io.moorage.workload.spec.TaskCandidate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Launches the tasks of arrays on the offers of one event. */
final class TaskPlacement implements Placement<TaskClass, TaskClass, TaskCandidate> {
    private final HomeRegion home;

    private final Turn turn;
    private final Launches launches;
    private final DemandReporter demands;
    private final OfferRound<TaskClass, TaskClass, TaskCandidate> round;
    private final Map<TaskClass, TaskCandidate> candidates = new HashMap<>();
    private final Map<Job, Iterator<Integer>> overdue = new HashMap<>();

    TaskPlacement(
            BatchState state,
            OfferLedgers<TaskClass> ledgers,
            DemandReporter demands,
            HomeRegion home,
            Turn turn,
            List<Offer> offers) {
        this.home = home;
        this.demands = demands;
        this.turn = turn;
        launches = new Launches(state, turn);
        round = new OfferRound<>(matcher(home), ledgers, this, turn, offers, state.packing());
    }

    static OfferMatcher<TaskCandidate> matcher(HomeRegion home) {
        return home.matcher("attributes");
    }

    static TaskCandidate candidate(TaskClass tasks, HomeRegion home, List<AgentOffer> offers) {
        var job = tasks.job();
        return new TaskCandidate(
                tasks.spec(),
                Math.min(job.tasks(), job.definition().concurrency()),
                home.compared(tasks.spec(), offers),
                job.live().stream().map(LiveTask::location));
    }

    static boolean fits(OfferMatcher<TaskCandidate> matcher, TaskCandidate candidate, AgentOffer offer) {
        return offer.role().equals(candidate.spec().claim().role())
                && matcher.match(candidate, offer).verdict() instanceof Verdict.Yes;
    }

    /** Places tasks that are sorted by {@link TaskClass#RANK}, and responds to every offer. It skips gangs. */
    void run(List<Launchable<TaskClass>> wanted) {
        var level = new ArrayList<TaskClass>();
        for (var next : wanted) {
            if (!level.isEmpty() && TaskClass.RANK.compare(level.getFirst(), next.key()) != 0) {
                round.place(arrays(level));
                level.clear();
            }
            level.add(next.key());
        }
        round.place(arrays(level));
        round.run(evicted(wanted));
    }

    /** Returns the evicted tasks that have waited long enough for regular resources to use revocable ones again. */
    private List<Launchable<TaskClass>> evicted(List<Launchable<TaskClass>> wanted) {
        var launchable = new ArrayList<Launchable<TaskClass>>();
        for (var next : wanted) {
            var job = next.key().job();
            if (!next.key().revocable()
                    && !next.key().gang()
                    && job.definition().claim().revocable()) {
                var ordinals = job.overdue(turn.now());
                int count = Math.min(ordinals.size(), launches.allowed(next.key()));
                if (count > 0) {
                    overdue.put(job, ordinals.iterator());
                    launchable.add(new Launchable<>(new TaskClass(job, true), count));
                }
            }
        }
        return launchable;
    }

    /** Counts again, because a job's regular tasks may just have taken the slots of its revocable ones. */
    private List<Launchable<TaskClass>> arrays(List<TaskClass> level) {
        return level.stream()
                .filter(tasks -> !tasks.gang())
                .<Launchable<TaskClass>>mapMulti((tasks, next) -> {
                    int count = launches.allowed(tasks);
                    if (count > 0) {
                        next.accept(new Launchable<>(tasks, count));
                    }
                })
                .toList();
    }

    @Override
    public TaskClass kind(TaskClass tasks) {
        return tasks;
    }

    @Override
    public TaskCandidate work(TaskClass tasks) {
        return candidates.computeIfAbsent(tasks, same -> candidate(tasks, home, round.offers()));
    }

    @Override
    public Resources size(TaskCandidate candidate) {
        return candidate.spec().sizes().toResources();
    }

    @Override
    public RoleClaim claim(TaskCandidate candidate) {
        return candidate.spec().claim();
    }

    @Override
    public TaskInfo launch(TaskClass tasks, AgentOffer offer) {
        var job = tasks.job();
        demands.started(turn, job.id());
        var evicted = overdue.get(job);
        return launches.launch(
                job,
                evicted == null ? job.nextWaiting(tasks.revocable()) : evicted.next(),
                tasks.revocable(),
                offer.agentId(),
                work(tasks).place(offer),
                variables -> new TaskBuilder(job.definition().spec(), variables));
    }

    @Override
    public String demandId(TaskClass tasks) {
        return tasks.revocable() ? "" : tasks.job().id();
    }

    @Override
    public boolean hasRoom() {
        return launches.hasRoom();
    }
}
