package io.moorage.batch.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.batch.engine.LiveTask;
import io.moorage.batch.engine.Outcome;
import io.moorage.batch.model.JobWriter;
import io.moorage.batch.model.Step;
import io.moorage.batch.slot.SlotScript;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.kind.WorkloadKind;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import io.moorage.workload.spec.SharedFields;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Serves jobs as the workload kind {@code batch}. A task counts as ready once it has succeeded. */
public final class BatchKind implements WorkloadKind {
    private static final String TASKS = "tasks";
    private static final int TASKS_SHOWN_MAX = 100;

    private final BatchEngine engine;
    private final WorkloadHistory history;

    public BatchKind(BatchEngine engine, WorkloadHistory history) {
        this.history = history;
        this.engine = engine;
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
    public List<Action> actions() {
        return new BatchActions(engine).all();
    }

    @Override
    public Optional<WorkloadHistory> workloadHistory() {
        return Optional.of(history);
    }

    @Override
    public void replace(Change change, TaskId task) {
        new BatchActions(engine).replace(change, task);
    }

    @Override
    public Optional<KindFormat> format() {
        return Optional.of(new BatchFormat(engine));
    }

    @Override
    public Collection<String> ids() {
        return engine.state().jobs().stream().map(Job::submissionId).distinct().toList();
    }

    @Override
    public Optional<Workload> summary(Turn turn, String id) {
        var jobs = engine.state().members(id);
        return jobs.isEmpty() ? Optional.empty() : Optional.of(summarize(id, jobs));
    }

    @Override
    public Optional<ListEntry> listEntry(Turn turn, String id) {
        var jobs = engine.state().members(id);
        if (engine.state().isPaused(id)) {
            return WorkloadKind.super.listEntry(turn, id);
        }
        return jobs.isEmpty()
                ? Optional.empty()
                : Optional.of(new BatchListEntry(engine, jobs, turn.now())
                        .build(id)
                        .stall(new BatchStall(engine, jobs)::find));
    }

    @Override
    public Optional<Workload> listed(Turn turn, String id) {
        return summary(turn, id)
                .filter(any -> isListed(id))
                .map(workload -> new BatchReport(turn, id, engine.state().members(id))
                        .addRow(workload, engine.state().isPaused(id)));
    }

    /** A schedule of one task has the whole result of a finished run in its own history. */
    private boolean isListed(String id) {
        return engine.state().members(id).stream()
                .anyMatch(job -> !job.over() || !job.definition().scheduledAlone());
    }

    @Override
    public Optional<Workload> find(Turn turn, String id) {
        var jobs = engine.state().members(id);
        if (jobs.isEmpty()) {
            return engine.state().stored().get(turn.caller(), id).toOptional().map(BatchReport::ofStored);
        }
        var workload = new BatchReport(turn, id, jobs).addDetails(summarize(id, jobs), engine);
        engine.state().ports().describe(id, workload);
        jobs.forEach(job -> addTasks(workload.waiting(engine.waitingWork(job)), job));
        if (jobs.stream().anyMatch(job -> job.definition().reuse())) {
            jobs.forEach(job -> addLogs(workload, job));
        }
        if (jobs.stream()
                .anyMatch(job -> job.tasks() > TASKS_SHOWN_MAX && !job.live().isEmpty())) {
            workload.moreTasks(() -> jobs.forEach(job -> addOtherLiveTasks(workload, job)));
        }
        return Optional.of(workload.definition(engine.state()
                        .workflow(id)
                        .map(WorkflowJson::definition)
                        .orElseGet(() -> JobWriter.write(jobs.getFirst().definition())))
                .hint("All results", "moor batch results " + id));
    }

    @Override
    public Optional<ObjectNode> output(Turn turn, String command, String id) {
        var state = engine.state();
        if (command.equals("ps")) {
            var json = JsonText.object();
            state.jobs(turn.caller())
                    .map(Job::submissionId)
                    .distinct()
                    .filter(this::isListed)
                    .map(one -> JobRoutes.summary(turn, one, state.members(one)))
                    .forEach(json.putArray("jobs")::add);
            return Optional.of(json);
        }
        if (id.isEmpty() || !command.matches("describe|run")) {
            return Optional.empty();
        }
        return state.members(id).isEmpty()
                ? state.stored().get(turn.caller(), id).toOptional().map(StoredRoutes::whole)
                : Optional.of(new JobRoutes(engine).whole(turn, id));
    }

    /** With {@code reuse}, the output of each index is in files of its own. */
    private static void addLogs(Workload workload, Job job) {
        for (int ordinal = 0; ordinal < Math.min(job.tasks(), TASKS_SHOWN_MAX); ordinal++) {
            var taskId = job.lastTaskId(ordinal);
            var agentId = job.lastAgentId(ordinal);
            int index = job.definition().work().range().index(ordinal);
            if (taskId.isPresent() && agentId.isPresent()) {
                workload.log(taskId.get(), agentId.get(), job.definition().reuse() ? SlotScript.filePrefix(index) : "");
            }
        }
    }

    private static void addOtherLiveTasks(Workload workload, Job job) {
        var others = job.definition().reuse()
                ? job.live().stream().skip(TASKS_SHOWN_MAX)
                : job.live().stream().filter(task -> task.ordinal() >= TASKS_SHOWN_MAX);
        others.forEach(task -> workload.task(component(job), task.taskId(), task.agentId(), state(task)));
    }

    private static void addTasks(Workload workload, Job job) {
        if (job.definition().reuse()) {
            job.live().stream()
                    .limit(TASKS_SHOWN_MAX)
                    .forEach(slot -> workload.task(component(job), slot.taskId(), slot.agentId(), state(slot)));
            return;
        }
        for (int ordinal = 0; ordinal < Math.min(job.tasks(), TASKS_SHOWN_MAX); ordinal++) {
            var taskId = job.lastTaskId(ordinal);
            var agentId = job.lastAgentId(ordinal);
            if (taskId.isPresent() && agentId.isPresent()) {
                var ended =
                        job.kind(ordinal) == Outcome.Kind.SUCCEEDED ? TaskState.TASK_FINISHED : TaskState.TASK_FAILED;
                boolean evicted = job.kind(ordinal) == Outcome.Kind.NONE && job.evictions(ordinal) > 0;
                var state = job.live(ordinal).map(BatchKind::state).orElse(evicted ? TaskState.TASK_KILLED : ended);
                if (job.definition().claim().revocable()) {
                    workload.task(
                            component(job),
                            taskId.get(),
                            agentId.get(),
                            state,
                            job.revocable(ordinal),
                            job.evictions(ordinal));
                } else {
                    workload.task(component(job), taskId.get(), agentId.get(), state);
                }
            }
        }
    }

    @Override
    public Optional<KindPage> kindPage(Turn turn) {
        return Optional.of(new StoredPage(engine, turn).addTo(BatchPage.list()));
    }

    @Override
    public Optional<Page> page(Turn turn, String id) {
        var jobs = engine.state().members(id);
        return jobs.isEmpty()
                ? engine.state().stored().get(turn.caller(), id).toOptional().map(new StoredPage(engine, turn)::build)
                : Optional.of(new BatchPage(engine, turn, id, jobs).build());
    }

    @Override
    public String readId(Cursor definition) {
        return definition.requiredText("id", Cursor.NAME_LENGTH_MAX);
    }

    @Override
    public Runnable prepare(Change change, Cursor definition) {
        var job = SharedFields.takeAll(definition);
        submit(change, job.deepCopy(), false);
        return () -> submit(change, job, true);
    }

    /** Corrects the workflow that has the ID, or creates a job or workflow. Unless {@code keep} is set, it only validates. */
    private void submit(Change change, JsonNode job, boolean keep) {
        var commands = engine.commands();
        if (engine.state().workflow(change.id()).isPresent()) {
            commands.correct(change.turn(), change.id(), job, keep).orReject();
        } else {
            commands.create(change.turn(), change.turn().caller(), job, keep).orReject();
        }
    }

    @Override
    public void remove(Change change) {
        if (engine.state().members(change.id()).isEmpty()) {
            engine.state().stored().remove(change.turn().caller(), change.id()).orReject();
        } else {
            Result.unless(engine.commands().remove(change.turn(), change.id()), change::id)
                    .orReject();
        }
    }

    private static String component(Job job) {
        return job.definition().step().map(Step::name).orElse(TASKS);
    }

    private Workload summarize(String id, List<Job> jobs) {
        int failed = jobs.stream().mapToInt(Job::failed).sum();
        var workload = new Workload(id, jobs.getFirst().definition().role());
        jobs.forEach(job ->
                workload.component(component(job), job.count(Outcome.Kind.SUCCEEDED), job.tasks() - job.skipped()));
        if (jobs.stream().anyMatch(job -> job.definition().claim().revocable())) {
            workload.revocable(jobs.stream().mapToInt(Job::evictions).sum());
        }
        workload.state(state(jobs, failed)).message(failed == 0 ? "" : failed + " failed");
        return engine.state().isPaused(id) ? workload.paused().message("Paused. " + BatchActions.PAUSED) : workload;
    }

    private static Workload.State state(List<Job> jobs, int failed) {
        if (jobs.getFirst().removing()) {
            return Workload.State.STOPPING;
        }
        if (jobs.stream().allMatch(Job::over)) {
            return failed == 0 ? Workload.State.SUCCEEDED : Workload.State.FAILED;
        }
        return jobs.stream().allMatch(job -> job.live().isEmpty()) ? Workload.State.WAITING : Workload.State.RUNNING;
    }

    private static TaskState state(LiveTask task) {
        if (task.unreachable()) {
            return TaskState.TASK_UNREACHABLE;
        }
        return task.started() ? TaskState.TASK_RUNNING : TaskState.TASK_STAGING;
    }
}
