package io.moorage.batch.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskId;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.batch.engine.JobControls;
import io.moorage.batch.engine.LiveTask;
import io.moorage.batch.model.JobLimits;
import io.moorage.framework.http.Routes;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Action.Result;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.RejectedException;
import java.util.List;
import java.util.Optional;

/** The actions of jobs, workflows and stored definitions. */
record BatchActions(BatchEngine engine) {
    static final String PAUSED = "No further task starts until 'moor resume'.";

    List<Action> all() {
        return List.of(
                Action.restart((change, arguments) -> {
                            controls().restart(change.turn(), active(change.id()));
                            return Result.done("Restarting the active tasks of %s.".formatted(change.id()));
                        })
                        .describedAs("Stop the active tasks, and run them again without using an attempt.")
                        .unavailableWhen((turn, id) -> unlessUnfinished(id).or(() -> restartObstacle(id))),
                Action.kill((change, arguments) -> {
                            controls().kill(jobs(change.id()));
                            return Result.done("Stopping %1$s. To run its unfinished tasks: moor batch retry %1$s"
                                    .formatted(change.id()));
                        })
                        .describedAs("End all unfinished tasks, and keep the results of the others.")
                        .unavailableWhen((turn, id) -> unlessUnfinished(id)),
                Action.pause((change, arguments) -> {
                            controls().pause(jobs(change.id()), true);
                            return Result.done("Paused %s. %s".formatted(change.id(), PAUSED));
                        })
                        .describedAs("Start no further task. Running tasks continue.")
                        .unavailableWhen(
                                (turn, id) -> unlessUnfinished(id).or(() -> when(paused(id), "it is already paused"))),
                Action.resume((change, arguments) -> {
                            controls().pause(jobs(change.id()), false);
                            return Result.done("Resumed %s.".formatted(change.id()));
                        })
                        .unavailableWhen((turn, id) -> unlessWhole(id).or(() -> when(!paused(id), "it is not paused"))),
                Action.of("retry", "Run the failed tasks again.", this::retry)
                        .withParameters(
                                Field.text("indices", "Run these tasks again instead, such as 7 or 0-99."),
                                Field.text("from", "Run this step and all that depend on it again instead."))
                        .unavailableWhen((turn, id) -> unlessJob(id)),
                Action.of("dispatch", "Start a run of a definition that has parameters.", this::dispatch)
                        .withParameters(
                                Field.text("parameters", "The values of the parameters.")
                                        .map("NAME", JobLimits.PARAMETERS_MAX),
                                Field.text("id", "The ID of the run. By default, one is generated."))
                        .unavailableWhen((turn, id) -> when(!jobs(id).isEmpty(), "it has no parameters")));
    }

    /** With {@link Change#force}, the task uses an attempt, as if it had failed. */
    void replace(Change change, TaskId taskId) {
        var task = active(change.id()).stream()
                .filter(live -> live.taskId().equals(taskId))
                .findFirst()
                .orElseThrow(() -> new RejectedException(
                        404, "Job '%s' has no active task '%s'.".formatted(change.id(), taskId.value())));
        var obstacle = when(task.unreachable() || !engine.settled(task), "its agent is not connected. Retry later")
                .or(() -> change.force() ? Optional.empty() : restartObstacle(task.jobId()));
        if (obstacle.isPresent()) {
            throw new RejectedException(409, "Cannot stop task '%s': %s.".formatted(taskId.value(), obstacle.get()));
        }
        if (change.force()) {
            change.turn().kill(task);
        } else {
            controls().restart(change.turn(), List.of(task));
        }
    }

    private Result retry(Change change, Values arguments) {
        ObjectNode selection = arguments.json().isEmpty() ? arguments.json().put("failed", true) : arguments.json();
        int count = Routes.inKind(
                () -> new JobRoutes(engine).retry(change.turn(), change.id(), JobRoutes.selection(selection)));
        return Result.done(
                        count == 0
                                ? "%s has no such finished task.".formatted(change.id())
                                : "Running %d of the tasks of %s again.".formatted(count, change.id()))
                .withOutput(JsonText.object().put("retried", count));
    }

    private Result dispatch(Change change, Values arguments) {
        var turn = change.turn();
        var stored = engine.state().stored().get(turn.caller(), change.id()).orReject();
        var run = stored.run(turn.entropy().hex(), arguments.json()).orReject();
        Routes.inKind(() ->
                new JobRoutes(engine).create(turn, change.call(), run, Optional.of(change.id()), arguments.has("id")));
        var id = run.path("id").asText();
        return Result.done("Started %s.".formatted(id))
                .withOutput(JsonText.object().put("created", id));
    }

    private Optional<String> unlessJob(String id) {
        return when(jobs(id).isEmpty(), "it is a definition with parameters, and no run")
                .or(() -> when(jobs(id).getFirst().removing(), "it is being removed"));
    }

    private Optional<String> unlessWhole(String id) {
        return unlessJob(id).or(() -> {
            var whole = jobs(id).getFirst().submissionId();
            return when(!whole.equals(id), "it is a step. Name its workflow '%s'".formatted(whole));
        });
    }

    private Optional<String> unlessUnfinished(String id) {
        return unlessWhole(id)
                .or(() -> when(jobs(id).stream().allMatch(job -> job.over() || job.stopped()), "it has ended"));
    }

    private Optional<String> restartObstacle(String id) {
        var active = active(id);
        return when(active.isEmpty(), "it has no active task")
                .or(() -> when(
                        active.stream().anyMatch(task -> task.slot().isPresent()),
                        "its tasks share processes. Kill it, and then retry it"))
                .or(() -> when(
                        active.size() > JobControls.RESTARTS_MAX,
                        "it has more than %d active tasks. Kill it, and then retry it"
                                .formatted(JobControls.RESTARTS_MAX)));
    }

    private boolean paused(String id) {
        return engine.state().isPaused(id);
    }

    private List<LiveTask> active(String id) {
        return jobs(id).stream().flatMap(job -> job.live().stream()).toList();
    }

    private List<Job> jobs(String id) {
        return engine.state().members(id);
    }

    private JobControls controls() {
        return new JobControls(engine.state());
    }

    private static Optional<String> when(boolean applies, String reason) {
        return applies ? Optional.of(reason) : Optional.empty();
    }
}
