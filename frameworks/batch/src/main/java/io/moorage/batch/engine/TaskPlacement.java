package io.moorage.batch.engine;

import io.moorage.api.Offer;
import io.moorage.api.Resources;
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
import io.moorage.workload.spec.BuildField;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.spec.TaskBuilder;
import io.moorage.workload.spec.TaskCandidate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Launches the tasks of arrays on the offers of one event. */
final class TaskPlacement implements Placement<TaskClass, TaskClass, TaskCandidate> {
    /** So many arrays are compared with every offer, which explains why they wait. Later ones must pass a {@link JobFilter}. */
    static final int EXPLAINED_MAX = 1_000;

    private static final int FILTERED_AT_ONCE = 50;

    private final HomeRegion home;

    private final Turn turn;
    private final Launches launches;
    private final DemandReporter demands;
    private final OfferRound<TaskClass, TaskClass, TaskCandidate> round;
    private final Map<TaskClass, TaskCandidate> candidates = new HashMap<>();
    private final Map<Job, Iterator<Integer>> overdue = new HashMap<>();
    private final JobFilter filter;
    private final Set<String> held;
    private int compared;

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
        filter = new JobFilter(round.offers());
        held = offers.stream().flatMap(offer -> offer.heldFor().stream()).collect(Collectors.toSet());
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
            var tasks = next.key();
            if (!level.isEmpty()
                    && (TaskClass.RANK.compare(level.getFirst(), tasks) != 0
                            || (compared >= EXPLAINED_MAX && level.size() >= FILTERED_AT_ONCE))) {
                place(level);
                level.clear();
            }
            if (!tasks.gang()
                    && (compared < EXPLAINED_MAX || held.contains(tasks.job().id()) || filter.mayFit(tasks))) {
                level.add(tasks);
                compared++;
            }
        }
        place(level);
        round.run(evicted(wanted));
    }

    private void place(List<TaskClass> level) {
        round.place(arrays(level));
        if (compared >= EXPLAINED_MAX) {
            level.stream().filter(tasks -> tasks.launchable() > 0).forEach(filter::failed);
        }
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
    public List<String> models(TaskCandidate candidate) {
        return candidate.spec().modelIds();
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
    public Optional<String> affinity(TaskCandidate candidate) {
        return Optional.of(candidate.spec())
                .filter(BuildField::isBuild)
                .map(spec -> "layers of " + spec.claim().role().value());
    }

    @Override
    public TaskInfo launch(TaskClass tasks, AgentOffer offer) {
        var job = tasks.job();
        demands.started(turn, job.id());
        filter.launched();
        var evicted = overdue.get(job);
        var location = new HashMap<>(work(tasks).place(offer));
        if (job.definition().scheduled()) {
            // A schedule's history names the host of each run.
            location.put(AgentOffer.HOSTNAME, offer.host());
        }
        return launches.launch(
                job,
                evicted == null ? job.nextWaiting(tasks.revocable()) : evicted.next(),
                tasks.revocable(),
                offer.agentId(),
                Map.copyOf(location),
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
