package io.moorage.cron.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.HistoryEntry;
import io.moorage.cron.engine.Instance;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobName;
import io.moorage.framework.http.Routes;
import io.moorage.workload.Turn;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.kind.WorkloadKind;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import io.moorage.workload.spec.SharedFields;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Serves jobs as the workload kind {@code cron}. A stored job is ready; its runs do not change that. */
public final class CronKind implements WorkloadKind {
    private static final String RUNS = "runs";

    private final CronEngine engine;
    private final CronFormat format;
    private final WorkloadHistory history;

    public CronKind(CronEngine engine, BatchChecks checks, Duration retryAfter, WorkloadHistory history) {
        this.history = history;
        this.engine = engine;
        format = new CronFormat(engine, checks, retryAfter);
    }

    @Override
    public List<Action> actions() {
        return new CronActions(engine).all();
    }

    @Override
    public Optional<WorkloadHistory> workloadHistory() {
        return Optional.of(history);
    }

    @Override
    public Optional<KindFormat> format() {
        return Optional.of(format);
    }

    @Override
    public boolean storesNotifyField() {
        return true;
    }

    @Override
    public Optional<Notifier> workloadNotifier() {
        return Optional.of(engine.state().notifier());
    }

    @Override
    public Collection<String> ids() {
        return engine.state().jobs().stream().map(job -> job.name().value()).toList();
    }

    @Override
    public Optional<Workload> summary(Turn turn, String id) {
        return job(id).map(this::summarize);
    }

    @Override
    public Optional<Workload> listed(Turn turn, String id) {
        return job(id).map(job -> new CronReport(engine, job).addRow(summarize(job)));
    }

    @Override
    public Optional<ListEntry> listEntry(Turn turn, String id) {
        return job(id).map(job ->
                new JobListEntry(engine, job, turn.now()).build().stall(new CronStall(engine, job, turn.now())::find));
    }

    @Override
    public Optional<Workload> find(Turn turn, String id) {
        return job(id).map(job -> {
            var workload = new CronReport(engine, job)
                    .addDetails(summarize(job), turn)
                    .definition(JobJson.write(job))
                    .waiting(engine.waitingWork(job, turn.now()));
            var running = engine.state().instances(job.name());
            for (var run : running) {
                if (run.batchJob().isPresent()) {
                    workload.hint("Active run", "moor describe " + run.host());
                } else if (run.revocable() || run.run().evictions() > 0) {
                    workload.task(
                            RUNS,
                            run.taskId(),
                            run.agentId(),
                            state(run),
                            run.revocable(),
                            run.run().evictions());
                } else {
                    workload.task(RUNS, run.taskId(), run.agentId(), state(run));
                }
            }
            if (running.isEmpty()) {
                engine.state().history(job.name()).entries().stream()
                        .filter(HistoryEntry.Ended.class::isInstance)
                        .map(HistoryEntry.Ended.class::cast)
                        .max(Comparator.comparing(HistoryEntry.Ended::endedAt))
                        .ifPresent(run -> run.batchJob()
                                .ifPresentOrElse(
                                        batchJob -> workload.hint("Last run", "moor describe " + batchJob),
                                        () -> workload.task(RUNS, run.taskId(), run.agentId(), state(run))));
            }
            return workload;
        });
    }

    @Override
    public Optional<KindPage> kindPage(Turn turn) {
        return Optional.of(CronPage.list());
    }

    @Override
    public Optional<Page> page(Turn turn, String id) {
        return job(id).map(job -> new CronPage(engine, turn, job).build());
    }

    /** A run cannot be replaced, so this needs {@link Change#force}, and only kills it. */
    @Override
    public void replace(Change change, TaskId task) {
        if (!change.force()) {
            throw new RejectedException(
                    422, "Cannot replace a run of '%s'. Pass --force to kill the run.".formatted(change.id()));
        }
        requireDone(engine.commands().killTask(job(change.id()).orElseThrow().name(), task.value()));
    }

    @Override
    public Optional<ObjectNode> output(Turn turn, String command, String id) {
        if (command.equals("ps")) {
            var json = JsonText.object();
            engine.state()
                    .jobs(turn.caller())
                    .map(job -> SummaryJson.explained(job, engine.state()))
                    .forEach(json.putArray("cronJobs")::add);
            return Optional.of(json);
        }
        return job(id).filter(any -> command.matches("describe|run")).map(job -> JobJson.explained(job, engine, turn));
    }

    @Override
    public String readId(Cursor definition) {
        return definition.requiredText(
                definition.has("id") && !definition.has("name") ? "id" : "name", JobName.LENGTH_MAX);
    }

    @Override
    public Runnable prepare(Change change, Cursor definition) {
        var job = SharedFields.toChronos(SharedFields.takeAll(definition));
        SharedFields.validate(definition);
        JobAccess.volumeProblem(job).ifPresent(problem -> definition.invalidAt("container", "%s", problem));
        if (!definition.problems().all().isEmpty()) {
            return () -> {};
        }
        var turn = change.turn();
        var given = Routes.inKind(() -> new DefinitionRoutes(engine).admit(turn, job));
        engine.commands().preview(turn, given, Map.of()).orReject();
        return () -> requireDone(engine.commands().put(turn, given, Counters.read(job)));
    }

    @Override
    public void remove(Change change) {
        var access = new JobAccess(engine.state(), change.turn().caller());
        requireDone(engine.commands().delete(change.turn(), Routes.inKind(() -> access.deletable(change.id()))));
    }

    private static void requireDone(Optional<String> rejection) {
        if (rejection.isPresent()) {
            throw new RejectedException(400, rejection.get());
        }
    }

    private Workload summarize(Job job) {
        int running = engine.state().instances(job.name()).size();
        var workload = new Workload(
                        job.name().value(), job.definition().spec().claim().role())
                .component(
                        RUNS, running, running + engine.state().runs(job.name()).size())
                .state(Workload.State.READY);
        if (job.suspended()) {
            workload.paused();
        }
        return job.definition().claim().revocable()
                ? workload.revocable(engine.state().evictions(job.name()))
                : workload;
    }

    private Optional<Job> job(String id) {
        return JobName.parse(id).toOptional().flatMap(engine.state()::job);
    }

    private static TaskState state(Instance run) {
        if (run.unreachableSince().isPresent()) {
            return TaskState.TASK_UNREACHABLE;
        }
        return run.startedAt().isPresent() ? TaskState.TASK_RUNNING : TaskState.TASK_STAGING;
    }

    private static TaskState state(HistoryEntry.Ended run) {
        return switch (run.outcome()) {
            case SUCCEEDED -> TaskState.TASK_FINISHED;
            case FAILED -> TaskState.TASK_FAILED;
            case KILLED, TIMED_OUT -> TaskState.TASK_KILLED;
            case LOST -> TaskState.TASK_LOST;
        };
    }
}
