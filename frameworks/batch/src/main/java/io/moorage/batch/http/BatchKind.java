package io.moorage.batch.http;

import io.moorage.api.TaskState;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.batch.engine.LiveTask;
import io.moorage.batch.engine.Outcome;
import io.moorage.batch.model.JobWriter;
import io.moorage.workload.Turn;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.ForwardingKind;
import io.moorage.workload.kind.Workload;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Serves jobs as the workload kind {@code batch}. A task counts as ready once it has succeeded. */
public final class BatchKind extends ForwardingKind {
    private static final String TASKS = "tasks";
    private static final int TASKS_SHOWN_MAX = 100;

    private final BatchEngine engine;

    public BatchKind(BatchEngine engine, Api api) {
        super(api::handle);
        this.engine = engine;
    }

    @Override
    public Collection<String> ids() {
        return engine.state().jobs().stream().map(Job::id).toList();
    }

    @Override
    public Optional<Workload> summary(Turn turn, String id) {
        return engine.state().job(id).map(BatchKind::summarize);
    }

    @Override
    public Optional<Workload> find(Turn turn, String id) {
        return engine.state().job(id).map(job -> {
            var workload = summarize(job)
                    .definition(JobWriter.write(job.definition()))
                    .waiting(engine.waitingWork(job))
                    .hint("All results", "moor batch results " + id);
            for (int ordinal = 0; ordinal < Math.min(job.tasks(), TASKS_SHOWN_MAX); ordinal++) {
                var taskId = job.lastTaskId(ordinal);
                var agentId = job.lastAgentId(ordinal);
                if (taskId.isPresent() && agentId.isPresent()) {
                    var ended = job.kind(ordinal) == Outcome.Kind.SUCCEEDED
                            ? TaskState.TASK_FINISHED
                            : TaskState.TASK_FAILED;
                    workload.task(
                            TASKS,
                            taskId.get(),
                            agentId.get(),
                            job.live(ordinal).map(BatchKind::state).orElse(ended));
                }
            }
            return workload;
        });
    }

    @Override
    public String readId(Cursor definition) {
        return definition.requiredText("id", Cursor.NAME_LENGTH_MAX);
    }

    @Override
    public Runnable prepare(Change change, Cursor definition) {
        var job = fields(definition);
        forward(change, "POST", Api.PATH, Map.of("dryRun", true), job);
        return () -> forward(change, "POST", Api.PATH, Map.of(), job);
    }

    @Override
    public void remove(Change change) {
        forwardDelete(change, Api.PATH + "/" + change.id());
    }

    private static Workload summarize(Job job) {
        return new Workload(job.id(), job.definition().spec().claim().role())
                .component(TASKS, job.count(Outcome.Kind.SUCCEEDED), job.tasks())
                .state(state(job))
                .message(job.failed() == 0 ? "" : job.failed() + " failed");
    }

    private static Workload.State state(Job job) {
        if (job.removing()) {
            return Workload.State.STOPPING;
        }
        if (job.over()) {
            return job.succeeded() ? Workload.State.SUCCEEDED : Workload.State.FAILED;
        }
        return job.live().isEmpty() ? Workload.State.WAITING : Workload.State.RUNNING;
    }

    private static TaskState state(LiveTask task) {
        if (task.unreachable()) {
            return TaskState.TASK_UNREACHABLE;
        }
        return task.started() ? TaskState.TASK_RUNNING : TaskState.TASK_STAGING;
    }
}
