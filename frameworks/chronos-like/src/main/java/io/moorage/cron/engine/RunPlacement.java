package io.moorage.cron.engine;

import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobDefinition.Demand;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.RunVariable;
import io.moorage.cron.model.Trigger;
import io.moorage.cron.model.UrlCommand;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Launchable;
import io.moorage.workload.offer.OfferRound;
import io.moorage.workload.offer.Placement;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.spec.TaskBuilder;
import io.moorage.workload.spec.TaskCandidate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Launches the runs of Chronos' jobs on the offers of one event. */
final class RunPlacement implements Placement<Run, Demand, TaskCandidate> {

    private final CronState state;
    private final RunDemand reports;
    private final Turn turn;
    private final OfferRound<Run, Demand, TaskCandidate> round;
    /** Jobs with equal demands are placed alike, so they share a candidate. */
    private final Map<Demand, TaskCandidate> candidates = new HashMap<>();
    /** Each run is asked about several times in a row. */
    private Optional<Run> asked = Optional.empty();

    private Optional<JobDefinition> definition = Optional.empty();

    private boolean fallingBack;

    RunPlacement(CronState state, RunDemand reports, Turn turn, List<Offer> offers) {
        this.reports = reports;
        this.state = state;
        this.turn = turn;
        round = new OfferRound<>(
                reports.home().matcher("attributes"), state.ledgers(), this, turn, offers, state.packing());
    }

    /** Launches the runs that fit, and returns whether the round reached its limit. */
    boolean run(List<Launchable<Run>> wanted) {
        round.place(wanted);
        var overdue = wanted.stream().filter(next -> overdue(next.key())).toList();
        fallingBack = true;
        round.run(overdue);
        return round.full();
    }

    /** Returns whether an evicted run has waited long enough for regular resources to use revocable ones again. */
    private boolean overdue(Run run) {
        return run.evictions() >= Evictions.MAX
                && job(run).claim().revocable()
                && state.queue().count(run) > 0
                && !turn.now().isBefore(run.notBefore().plus(Evictions.regularWait(run.evictions())));
    }

    @Override
    public Demand kind(Run run) {
        return job(run).demand(fallingBack ? 0 : run.evictions());
    }

    @Override
    public TaskCandidate work(Run run) {
        return candidates.computeIfAbsent(kind(run), demand -> {
            var active = state.instances(run.job());
            return new TaskCandidate(
                    job(run).spec().withRevocable(demand.claim().revocable()),
                    active.size() + state.runs(run.job()).size(),
                    reports.home().compared(job(run).spec(), round.offers()),
                    active.stream().map(Instance::location));
        });
    }

    private JobDefinition job(Run run) {
        if (asked.isEmpty() || asked.get() != run) {
            asked = Optional.of(run);
            definition = state.job(run.job()).map(Job::definition);
        }
        return definition.orElseThrow();
    }

    @Override
    public String demandId(Run run) {
        return kind(run).claim().revocable() ? "" : run.job().value();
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
    public TaskInfo launch(Run run, AgentOffer offer) {
        var location = work(run).place(offer);
        state.remove(run);
        reports.started(turn, run);
        state.put(new Instance(
                run.taskId(),
                run,
                offer.agentId(),
                offer.host(),
                location,
                turn.now(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                kind(run).claim().revocable()));
        new Notifications(state).launched(turn, run);
        var job = job(run);
        return new TaskBuilder(job.spec(), environment(job, run))
                .submitted(
                        run.due(),
                        job.trigger() instanceof Trigger.Dependent dependent
                                ? dependent.parents().stream()
                                        .map(JobName::value)
                                        .toList()
                                : List.of(),
                        job.policy().completionMax())
                .overrideEnv(run.input().parameters())
                .command(UrlCommand.resolve(job.spec().command())
                        .append(run.input().arguments()))
                .build(run.taskId(), job.name().value(), offer.agentId());
    }

    /** The variables that Chronos gave each task. */
    private static SortedMap<String, String> environment(JobDefinition job, Run run) {
        var environment = RunVariable.ofJob(job, run.due());
        environment.put(RunVariable.LOWER_CASE_TASK_ID.key(), run.taskId().value());
        environment.put(RunVariable.MESOS_TASK_ID.key(), run.taskId().value());
        environment.put(RunVariable.CHRONOS_JOB_RUN_ATTEMPT.key(), Integer.toString(run.attempt()));
        run.origin()
                .rootTime()
                .ifPresent(at ->
                        environment.put(RunVariable.MOORAGE_ROOT_RUN_TIME.key(), Long.toString(at.toEpochMilli())));
        return environment;
    }
}
