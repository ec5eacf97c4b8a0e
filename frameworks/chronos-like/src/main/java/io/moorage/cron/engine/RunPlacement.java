package io.moorage.cron.engine;

import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.cron.model.Behavior;
import io.moorage.cron.model.FormatVariable;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobDefinition.Demand;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.RunVariable;
import io.moorage.cron.model.Trigger;
import io.moorage.cron.model.UrlCommand;
import io.moorage.framework.model.SandboxCommand;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Launchable;
import io.moorage.workload.offer.OfferRound;
import io.moorage.workload.offer.Placement;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.spec.TaskBuilder;
import io.moorage.workload.spec.TaskCandidate;
import io.moorage.workload.spec.TaskCommand;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Launches runs on the offers of one event. */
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
        var task = new TaskBuilder(job.spec(), environment(job, run))
                .submitted(
                        run.due(),
                        job.trigger() instanceof Trigger.Dependent dependent
                                ? dependent.parents().stream()
                                        .map(JobName::value)
                                        .toList()
                                : List.of(),
                        job.policy().completionMax())
                .overrideEnv(run.input().parameters())
                .command(command(job).append(run.input().arguments()))
                .build(run.taskId(), job.name().value(), offer.agentId());
        return state.images().pin(state.job(run.job()).orElseThrow(), task);
    }

    private static TaskCommand command(JobDefinition job) {
        var given = job.spec().command();
        if (job.behavior().start() == Behavior.Start.DOWNLOADS_URL) {
            return UrlCommand.resolve(given);
        }
        return given.shell() && SandboxCommand.entersSandbox(job.spec())
                ? TaskCommand.ofShell(SandboxCommand.inSandbox(job.spec(), given.line()))
                : given;
    }

    private static String value(FormatVariable variable, Run run) {
        return switch (variable) {
            case MOORAGE_RUN_TIME -> Long.toString(run.due().toEpochMilli());
            case MOORAGE_JOB -> run.job().value();
            case MOORAGE_INDEX -> "0";
            case MOORAGE_COUNT, PYTHONUNBUFFERED -> "1";
            case MOORAGE_TRY -> Integer.toString(run.attempt() + 1);
            case MOORAGE_TASK_ID -> run.taskId().value();
        };
    }

    /** The variables that Chronos gave each task, and those of the format. */
    private static SortedMap<String, String> environment(JobDefinition job, Run run) {
        var environment = new TreeMap<String, String>();
        var sizes = job.spec().sizes();
        for (var variable : RunVariable.values()) {
            Optional<?> value = switch (variable) {
                case LOWER_CASE_TASK_ID, MESOS_TASK_ID ->
                    Optional.of(run.taskId().value());
                case CHRONOS_JOB_NAME -> Optional.of(job.name().value());
                case CHRONOS_JOB_OWNER -> Optional.of(job.labels().owner());
                case CHRONOS_JOB_RUN_TIME -> Optional.of(run.due().toEpochMilli());
                case CHRONOS_JOB_RUN_ATTEMPT -> Optional.of(run.attempt());
                case CHRONOS_RESOURCE_CPU -> Optional.of(sizes.cpus());
                case CHRONOS_RESOURCE_MEM -> Optional.of(sizes.mem());
                case CHRONOS_RESOURCE_DISK -> Optional.of(sizes.disk());
                case MOORAGE_ROOT_RUN_TIME -> run.origin().rootTime().map(Instant::toEpochMilli);
            };
            value.ifPresent(set -> environment.put(variable.key(), set.toString()));
        }
        if (job.behavior().jobVariables()) {
            Stream.of(FormatVariable.values())
                    .forEach(variable -> environment.put(variable.name(), value(variable, run)));
        }
        return environment;
    }
}
