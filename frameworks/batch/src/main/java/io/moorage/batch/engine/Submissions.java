package io.moorage.batch.engine;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.JobFormatWriter;
import io.moorage.framework.model.ImageTag;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides what a definition in the format {@code moorage: 1} does to the job or workflow with its ID. If the tasks stay the same,
 * nothing restarts. An unfinished or failed workflow is corrected if it can be. Other work is replaced, unless it is running.
 */
public final class Submissions {
    private final BatchState state;
    private final Commands commands;
    private final JobQueue queue;
    private final KeptOutputs outputs;

    /** The jobs as they will be stored, and the action that stores them. */
    public record Plan(List<JobDefinition> jobs, Runnable action, List<String> warnings) {}

    Submissions(BatchState state, Commands commands, JobQueue queue, KeptOutputs outputs) {
        this.state = state;
        this.commands = commands;
        this.queue = queue;
        this.outputs = outputs;
    }

    /**
     * Validates a definition without changing any state.
     *
     * @param otherImages whether a tag is to get another digest, so that no earlier result can stay
     */
    public Result<Plan> plan(Turn turn, String id, List<JobDefinition> given, boolean otherImages) {
        var existing = state.members(id);
        if (existing.isEmpty()
                || existing.getFirst().removing()
                || !existing.getFirst().submissionId().equals(id)) {
            return commands.newJobs(turn, turn.caller(), given, List.of())
                    .map(jobs -> new Plan(definitions(jobs), () -> commands.add(turn, jobs), List.of()));
        }
        if (otherImages) {
            return replace(turn, id, given);
        }
        var previous = definitions(existing);
        return JobAdmission.admit(turn.caller(), given, previous)
                .flatMap(jobs -> hasSameTasks(existing, jobs)
                        ? new Result.Ok<>(new Plan(jobs, () -> redefine(turn, jobs), List.of()))
                        : correct(turn, id, jobs).orElseGet(() -> replace(turn, id, given)));
    }

    /** Returns the digests that a job or workflow runs, by tag. */
    public Map<String, String> images(String id) {
        var digests = new TreeMap<String, String>();
        for (var job : state.members(id)) {
            ImageTag.of(job.definition().spec())
                    .ifPresent(tag -> job.imageDigest().ifPresent(digest -> digests.putIfAbsent(tag, digest)));
        }
        return digests;
    }

    /** Sets the digests of the jobs that have not resolved their tags. */
    public void pinImages(String id, Map<String, String> digests) {
        for (var job : state.members(id)) {
            ImageTag.of(job.definition().spec())
                    .map(digests::get)
                    .ifPresent(digest -> state.imageResolved(job, digest));
        }
    }

    private boolean hasSameTasks(List<Job> existing, List<JobDefinition> given) {
        var lost = new ArrayList<String>();
        var writer = new JobFormatWriter(lost::add);
        Function<List<JobDefinition>, Map<String, ObjectNode>> tasks =
                jobs -> jobs.stream().collect(Collectors.toMap(JobDefinition::id, writer::tasks));
        return tasks.apply(definitions(existing)).equals(tasks.apply(given))
                && lost.isEmpty()
                && existing.getFirst()
                        .definition()
                        .role()
                        .equals(given.getFirst().role());
    }

    private void redefine(Turn turn, List<JobDefinition> definitions) {
        for (var definition : definitions) {
            var job = state.job(definition.id()).orElseThrow();
            if (!definition.equals(job.definition())) {
                queue.remove(turn, job);
                state.redefine(job, definition);
            }
        }
    }

    /** Returns empty if the work must be replaced instead. */
    private Optional<Result<Plan>> correct(Turn turn, String id, List<JobDefinition> given) {
        var existing = state.members(id);
        var workflow = state.workflow(id)
                .filter(own -> given.getFirst().step().isPresent())
                .filter(own -> !own.over() || existing.stream().anyMatch(job -> job.failed() > 0));
        if (workflow.isEmpty()) {
            return Optional.empty();
        }
        var correction = Correction.plan(workflow.get(), given);
        if (correction.toOptional().isEmpty() && isReplaceable(existing)) {
            return Optional.empty();
        }
        return Optional.of(correction
                .flatMap(valid ->
                        new JobCapacity(state).check(turn, given, existing).map(fits -> valid))
                .flatMap(valid -> JobAdmission.checkPrefixes(turn.caller(), given, definitions(existing))
                        .map(allowed -> valid))
                .flatMap(valid -> commands.checkIds(
                        valid.added().stream().map(JobDefinition::id).toList(), valid))
                .map(valid -> new Plan(
                        given,
                        () -> {
                            valid.apply(turn, state, queue);
                            // A correction keeps the older files of steps that cannot change, but the same file must
                            // then change nothing.
                            redefine(turn, given);
                        },
                        List.of(
                                "Workflow '%s' continues with these steps changed: %s. Earlier steps keep their results."
                                        .formatted(id, String.join(", ", valid.steps()))))));
    }

    private Result<Plan> replace(Turn turn, String id, List<JobDefinition> given) {
        var existing = state.members(id);
        if (!isReplaceable(existing)) {
            return Result.refused(
                    Kind.CONFLICT,
                    "Cannot change '%s': it has started and not finished. Wait for it, stop it, or choose another ID.",
                    id);
        }
        if (!state.waitingFor(id).isEmpty()
                && (given.getFirst().step().isPresent()
                        || awaits(given.getFirst().after(), id))) {
            return Result.refused(
                    Kind.CONFLICT,
                    "Cannot change '%s': other jobs wait for it, so it must not wait for them or become a workflow.",
                    id);
        }
        // An owner, such as an application with its migration, runs its jobs again with every change.
        boolean owned = given.getFirst().spec().options().owner().isPresent();
        var warnings = !owned && existing.stream().allMatch(Job::over)
                ? List.of(
                        "'%s' has finished with another definition. It runs again, and its earlier results are discarded."
                                .formatted(id))
                : List.<String>of();
        return commands.newJobs(turn, turn.caller(), given, existing)
                .map(jobs -> new Plan(
                        definitions(jobs),
                        () -> {
                            for (var job : existing) {
                                queue.remove(turn, job);
                                outputs.update(job);
                                state.erase(job);
                            }
                            commands.add(turn, jobs);
                        },
                        warnings));
    }

    /** Returns whether any of the jobs is the wanted one, or runs after it. */
    private boolean awaits(List<String> jobs, String wanted) {
        var seen = new HashSet<String>();
        var open = new ArrayDeque<>(jobs);
        while (!open.isEmpty() && !seen.contains(wanted)) {
            var next = open.pop();
            if (seen.add(next)) {
                state.job(next).ifPresent(job -> open.addAll(job.definition().after()));
            }
        }
        return seen.contains(wanted);
    }

    /** Replacing work loses nothing if it has finished, or has neither an active nor a succeeded task. */
    private static boolean isReplaceable(List<Job> jobs) {
        return jobs.stream().allMatch(Job::over)
                || jobs.stream().allMatch(job -> job.live().isEmpty() && job.count(Outcome.Kind.SUCCEEDED) == 0);
    }

    private static List<JobDefinition> definitions(List<Job> jobs) {
        return jobs.stream().map(Job::definition).toList();
    }
}
