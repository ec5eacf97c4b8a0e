package io.moorage.batch.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.JobLimits;
import io.moorage.batch.model.JobReader;
import io.moorage.batch.model.WorkflowReader;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.spec.Admission;
import io.moorage.workload.spec.ParameterProblem;
import io.moorage.workload.task.Reconciliation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What users ask for. Each either changes the state, or is refused and changes nothing. */
public final class Commands {
    private final BatchState state;
    private final Reconciliation<LiveTask> reconciliation;

    Commands(BatchState state, Reconciliation<LiveTask> reconciliation) {
        this.state = state;
        this.reconciliation = reconciliation;
    }

    /** Creates a job, or the jobs of a workflow. Unless {@code keep} is set, they are only validated. */
    public Result<List<Job>> create(Turn turn, JsonNode body, boolean keep) {
        int bytes = body.toString().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > JobLimits.DEFINITION_BYTES_MAX) {
            return Result.refused(
                    Kind.INVALID,
                    "The job definition is too large: %d bytes (limit %d). Use one command with an 'array' of indices, or move large content into files.",
                    bytes,
                    JobLimits.DEFINITION_BYTES_MAX);
        }
        Result<List<JobDefinition>> given = body.has("steps")
                ? WorkflowReader.read(body)
                : JobReader.read(body).map(List::of);
        return given.flatMap(definitions -> admit(turn, definitions))
                .flatMap(this::checkIds)
                .flatMap(this::checkLimits)
                .flatMap(jobs -> checkDependencies(turn, jobs))
                .map(jobs -> {
                    if (keep) {
                        jobs.forEach(state::add);
                        state.workflowOf(jobs.getFirst()).ifPresent(state::evaluate);
                    }
                    return jobs;
                });
    }

    private static Result<List<Job>> admit(Turn turn, List<JobDefinition> definitions) {
        var jobs = new ArrayList<Job>();
        for (var given : definitions) {
            var problem = ParameterProblem.find(given.spec());
            if (problem.isPresent()) {
                return Result.refused(
                        Kind.INVALID,
                        "Job '%s' is not valid: %s",
                        given.id(),
                        problem.get().message());
            }
            var admission = Admission.of(turn.caller(), given.spec(), Optional.empty());
            if (admission.rejection().isPresent()) {
                return Result.refused(
                        Kind.FORBIDDEN, "%s", admission.rejection().get());
            }
            if (given.gang() && GangLaunches.chars(given) > JobLimits.GANG_CHARS_MAX) {
                return Result.refused(
                        Kind.INVALID,
                        "The commands and variables of all members of gang '%s' exceed %d characters. Move large content into files.",
                        given.id(),
                        JobLimits.GANG_CHARS_MAX);
            }
            jobs.add(new Job(given.withSpec(admission.spec()), turn.entropy().hex(), turn.now()));
        }
        return new Result.Ok<>(jobs);
    }

    private Result<List<Job>> checkIds(List<Job> jobs) {
        for (var id : Stream.concat(
                        Stream.of(jobs.getFirst().submissionId()), jobs.stream().map(Job::id))
                .toList()) {
            var same = state.members(id);
            if (!same.isEmpty() || state.isSetAside(id)) {
                return Result.refused(
                        Kind.CONFLICT,
                        same.stream().anyMatch(Job::removing)
                                ? "Job '%s' is being removed. Wait for its tasks to terminate."
                                : "Job '%s' already exists. Remove it first, or choose another ID.",
                        id);
            }
        }
        return new Result.Ok<>(jobs);
    }

    private Result<List<Job>> checkLimits(List<Job> jobs) {
        if (state.jobs().size() + jobs.size() > JobLimits.JOBS_MAX) {
            return Result.refused(
                    Kind.INVALID, "The limit of %d jobs has been reached. Remove a job first.", JobLimits.JOBS_MAX);
        }
        int tasks = jobs.stream().mapToInt(Job::tasks).sum();
        if (state.tasks() + tasks > JobLimits.TASKS_TOTAL_MAX) {
            return Result.refused(
                    Kind.INVALID,
                    "Existing jobs have %d tasks; adding %d would exceed the limit of %d. Remove a job first.",
                    state.tasks(),
                    tasks,
                    JobLimits.TASKS_TOTAL_MAX);
        }
        var role = jobs.getFirst().definition().role();
        return state.roles().hasRoom(role)
                ? new Result.Ok<>(jobs)
                : Result.refused(Kind.INVALID, "%s", RoleUse.noRoom(role));
    }

    private Result<List<Job>> checkDependencies(Turn turn, List<Job> jobs) {
        var job = jobs.getFirst();
        for (var id : job.definition().after()) {
            var other = state.members(id).stream()
                    .filter(found -> turn.caller().owns(found.definition().role()))
                    .findFirst();
            if (other.isEmpty()) {
                return Result.refused(
                        Kind.INVALID,
                        "Job '%s' depends on job '%s', which does not exist. Create that job first, or remove the dependency.",
                        job.id(),
                        id);
            }
            if (other.get().definition().step().isPresent()) {
                return Result.refused(
                        Kind.INVALID,
                        "Job '%s' cannot depend on workflow '%s'. Make it a step of the workflow.",
                        job.id(),
                        other.get().submissionId());
            }
        }
        return new Result.Ok<>(jobs);
    }

    /** Ends what runs of a job; it is forgotten when all of that has ended. */
    public Optional<Refusal> remove(Turn turn, String id) {
        if (state.workflow(id).isPresent()) {
            state.members(id).forEach(step -> cancel(turn, step));
            return Optional.empty();
        }
        var job = state.job(id);
        if (job.flatMap(state::workflowOf).isPresent()) {
            return Optional.of(Refusal.of(
                    Kind.CONFLICT,
                    "Job '%s' is a step. Remove its workflow '%s' instead."
                            .formatted(id, job.get().submissionId())));
        }
        if (job.isEmpty() && !state.isSetAside(id)) {
            return Optional.of(noJob(id));
        }
        var waiting = state.waitingFor(id);
        if (!waiting.isEmpty() && job.filter(Job::succeeded).isEmpty()) {
            if (!turn.caller().owns(waiting.getFirst().definition().role())) {
                return Optional.of(Refusal.of(
                        Kind.FORBIDDEN,
                        "A job of another role depends on job '%s'. Ask an operator to remove it.".formatted(id)));
            }
            return Optional.of(Refusal.of(
                    Kind.CONFLICT,
                    "Job '%s' depends on job '%s', which has not succeeded. Remove '%s' first."
                            .formatted(
                                    waiting.getFirst().id(),
                                    id,
                                    waiting.getFirst().id())));
        }
        if (job.isEmpty()) {
            state.eraseSetAside(id).forEach(task -> turn.kill(task, Optional.empty()));
            return Optional.empty();
        }
        cancel(turn, job.get());
        return Optional.empty();
    }

    public static Refusal noJob(String id) {
        return Refusal.of(Kind.NOT_FOUND, "Job '%.80s' does not exist.".formatted(id));
    }

    private void cancel(Turn turn, Job job) {
        state.remove(job);
        if (reconciliation.subscribed()) {
            job.live().forEach(turn::kill);
        }
    }
}
