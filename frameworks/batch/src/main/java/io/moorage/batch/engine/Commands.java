package io.moorage.batch.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.tenancy.Requester;
import io.moorage.batch.model.DefinitionReader;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.Step;
import io.moorage.batch.model.StoredForm;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What users ask for. Each either changes the state, or is refused and changes nothing. */
public final class Commands {
    private final BatchState state;

    private final JobQueue queue;
    private final JobCapacity capacity;

    Commands(BatchState state, JobQueue queue) {
        this.state = state;

        this.queue = queue;
        capacity = new JobCapacity(state);
    }

    /** Creates a job, or the jobs of a workflow. Unless {@code keep} is set, they are only validated. */
    public Result<List<Job>> create(Turn turn, Requester caller, JsonNode body, boolean keep) {
        return DefinitionReader.read(body)
                .flatMap(given -> newJobs(turn, caller, given, List.of()))
                .map(jobs -> {
                    if (keep) {
                        add(turn, jobs);
                    }
                    return jobs;
                });
    }

    /** Validates new jobs, which take the place of {@code replaced}, without adding them. */
    Result<List<Job>> newJobs(Turn turn, Requester caller, List<JobDefinition> definitions, List<Job> replaced) {
        var id = definitions
                .getFirst()
                .step()
                .map(Step::workflow)
                .orElse(definitions.getFirst().id());
        var previous = replaced.stream().map(Job::definition).toList();
        var taken = replaced.stream().flatMap(job -> Stream.of(job.id(), id)).collect(Collectors.toSet());
        var ids = Stream.concat(Stream.of(id), definitions.stream().map(JobDefinition::id))
                .filter(one -> !taken.contains(one))
                .toList();
        return JobAdmission.admit(caller, definitions, previous)
                .flatMap(given -> JobAdmission.checkPrefixes(
                        turn.caller(),
                        given,
                        previous.isEmpty() ? state.stored().jobsOfRun(id) : previous))
                .flatMap(given -> checkIds(ids, given))
                .flatMap(given -> capacity.check(turn, given, replaced))
                .map(given -> given.stream()
                        .map(job -> new Job(job, turn.entropy().hex(), turn.now()))
                        .toList())
                .flatMap(jobs -> checkDependencies(turn, jobs));
    }

    void add(Turn turn, List<Job> jobs) {
        capacity.expiredFor(turn, jobs.stream().map(Job::definition).toList()).forEach(state::remove);
        jobs.forEach(state::add);
        state.workflowOf(jobs.getFirst()).ifPresent(state::evaluate);
    }

    /** Returns the caller's job or workflow that an earlier request with the same definition created. */
    public Optional<List<Job>> createdBy(Turn turn, JsonNode body) {
        var jobs = state.members(body.path("id").asText());
        if (jobs.isEmpty()
                || jobs.getFirst().removing()
                || !turn.caller().owns(jobs.getFirst().definition().role())) {
            return Optional.empty();
        }
        var stored = jobs.stream().map(Job::definition).collect(Collectors.toSet());
        var caller = jobs.getFirst().definition().spec().options().confined()
                ? turn.caller()
                : turn.caller().keepingConfinement();
        return DefinitionReader.read(body)
                .flatMap(given -> JobAdmission.admit(caller, given, List.of()))
                .toOptional()
                .filter(given -> stored.equals(Set.copyOf(given)))
                .map(same -> jobs);
    }

    /** Replaces the definition of a workflow. Unless {@code keep} is set, the change is only validated. */
    public Result<Correction> correct(Turn turn, String id, JsonNode body, boolean keep) {
        var jobs = state.members(id);
        if (jobs.isEmpty()) {
            return new Result.Refused<>(noJob(id));
        }
        var lossy = StoredForm.checkEdit(id, jobs.getFirst().definition(), body);
        if (lossy.isPresent()) {
            return new Result.Refused<>(lossy.get());
        }
        var workflow = state.workflow(id);
        if (workflow.isEmpty() || !body.has("steps")) {
            return Result.refused(
                    Kind.CONFLICT, "Cannot change job '%s': only the steps of a workflow can be corrected.", id);
        }
        if (workflow.get().removing()) {
            return Result.refused(Kind.CONFLICT, "Job '%s' is being removed. Wait for its tasks to terminate.", id);
        }
        var previous = jobs.stream().map(Job::definition).toList();
        return DefinitionReader.read(
                        JobAdmission.withRole(body, previous.getFirst().role()))
                .flatMap(given -> body.path("id").asText().equals(id)
                        ? JobAdmission.admit(turn.caller(), given, previous)
                        : otherId(id))
                .flatMap(given -> JobAdmission.checkPrefixes(turn.caller(), given, previous))
                .flatMap(given -> capacity.check(turn, given, jobs))
                .flatMap(given -> Correction.plan(workflow.get(), EarlierGangs.resubmitted(given, previous)))
                .flatMap(correction -> checkIds(
                        correction.added().stream().map(JobDefinition::id).toList(), correction))
                .map(correction -> {
                    if (keep) {
                        correction.apply(turn, state, queue);
                    }
                    return correction;
                });
    }

    static <T> Result<T> otherId(String id) {
        return Result.refused(Kind.INVALID, "The definition's 'id' must be '%.80s', as in the path.", id);
    }

    /** Returns the value if all IDs are free. */
    <T> Result<T> checkIds(List<String> ids, T value) {
        for (var id : ids) {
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
        return new Result.Ok<>(value);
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
            if (other.get().definition().options().leaseSeconds().isPresent()) {
                return Result.refused(
                        Kind.INVALID,
                        "Job '%s' cannot depend on job '%s', which is cancelled when its lease expires.",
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
            state.members(id).forEach(step -> cancel(step));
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
        cancel(job.get());
        return Optional.empty();
    }

    /** Kills the tasks of a job and starts no others, but keeps the job and its outputs. A finished job stays as it is. */
    public Optional<Refusal> stop(String id) {
        var jobs = state.members(id);
        if (jobs.isEmpty()) {
            return Optional.of(noJob(id));
        }
        var job = jobs.getFirst();
        if (job.definition().step().isPresent()) {
            return Optional.of(Refusal.of(
                    Kind.CONFLICT,
                    "Cannot stop '%s': workflows and their steps can only be cancelled. Run 'moor batch cancel %s'."
                            .formatted(id, job.submissionId())));
        }
        if (!job.over() && !job.ending()) {
            state.stopped(job, true);
            state.kill(job);
        }
        return Optional.empty();
    }

    public static Refusal noJob(String id) {
        return Refusal.of(Kind.NOT_FOUND, "Job '%.80s' does not exist.".formatted(id));
    }

    private void cancel(Job job) {
        state.remove(job);
        state.kill(job);
    }
}
