package io.moorage.batch.engine;

import io.moorage.api.FetchUri;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.JobDefinition.Work;
import io.moorage.batch.model.Step;
import io.moorage.batch.model.StoredForm;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The replacement of a workflow's definition. Steps that have failed or not started may change, and so may the steps
 * that depend on those, whose results are discarded.
 */
public final class Correction {
    private final List<Job> before;
    private final Map<String, JobDefinition> after = new LinkedHashMap<>();
    private final List<Job> changed;
    private final List<Job> dependents;

    private Correction(Workflow workflow, List<JobDefinition> steps) {
        before = workflow.steps();
        steps.forEach(step -> after.put(step.id(), step));
        before.stream().filter(this::keepsItsBundle).forEach(job -> after.put(job.id(), job.definition()));
        changed = before.stream()
                .filter(job ->
                        !after.containsKey(job.id()) || !changedFields(job).isEmpty())
                .toList();
        dependents = workflow.descendants(
                changed.stream().filter(Correction::correctable).toList());
    }

    static Result<Correction> plan(Workflow workflow, List<JobDefinition> steps) {
        var old = workflow.steps().getFirst().definition();
        var given = steps.getFirst();
        if (!given.role().equals(old.role()) || !given.forgetAfterSeconds().equals(old.forgetAfterSeconds())) {
            return Result.refused(
                    Kind.CONFLICT, "Cannot change the 'role' or 'forgetAfter' of workflow '%s'.", workflow.id());
        }
        return new Correction(workflow, steps).check(workflow.id());
    }

    private Result<Correction> check(String workflow) {
        if (steps().isEmpty()) {
            return Result.refused(Kind.CONFLICT, "Workflow '%s' already exists with the same definition.", workflow);
        }
        for (var job : changed) {
            if (!job.live().isEmpty() || !(correctable(job) || dependents.contains(job))) {
                var name = job.step().name();
                return Result.refused(
                        Kind.CONFLICT,
                        "Cannot %s: it %s. Only steps that have failed or not started can change.",
                        after.containsKey(job.id())
                                ? "change '%s' of step '%s'".formatted(String.join("', '", changedFields(job)), name)
                                : "remove step '%s'".formatted(name),
                        job.succeeded() ? "has succeeded" : "is running");
            }
        }
        for (var job : dependents) {
            if (!job.live().isEmpty()) {
                return Result.refused(
                        Kind.CONFLICT,
                        "Step '%s' depends on a changed step, but still has active tasks. Wait for them to finish.",
                        job.step().name());
            }
        }
        return new Result.Ok<>(this);
    }

    /** Returns the names of the changed, removed and added steps. */
    public List<String> steps() {
        var names = new LinkedHashSet<String>();
        changed.forEach(job -> names.add(job.step().name()));
        added().forEach(job -> names.add(job.step().orElseThrow().name()));
        return List.copyOf(names);
    }

    /** Returns the corrected definition. */
    public List<JobDefinition> definitions() {
        return List.copyOf(after.values());
    }

    List<JobDefinition> added() {
        return after.values().stream()
                .filter(step -> before.stream().noneMatch(job -> job.id().equals(step.id())))
                .toList();
    }

    void apply(Turn turn, BatchState state, JobQueue queue) {
        var kept = new ArrayList<Job>();
        for (var job : before) {
            boolean affected = changed.contains(job) || dependents.contains(job);
            if (affected) {
                queue.remove(turn, job);
            }
            if (affected && !keepsResults(job)) {
                state.erase(job);
            } else {
                kept.add(job);
            }
        }
        for (var job : kept) {
            if (changed.contains(job)) {
                resetUnlessSucceeded(state, job);
            }
            state.redefine(job, corrected(job));
        }
        // A new tag keeps the task IDs apart from those of an erased step.
        var createdAt = before.getFirst().createdAt();

        after.values().stream()
                .filter(step -> state.job(step.id()).isEmpty())
                .forEach(step -> state.add(new Job(step, turn.entropy().hex(), createdAt)));
        var first = state.job(definitions().getFirst().id()).orElseThrow();
        state.workflowOf(first).ifPresent(state::evaluate);
    }

    /** Returns whether the step has succeeded tasks whose indices, parameters, inputs and outputs stay the same. */
    private boolean keepsResults(Job job) {
        if (!after.containsKey(job.id()) || dependents.contains(job) || job.count(Outcome.Kind.SUCCEEDED) == 0) {
            return false;
        }
        var fields = changedFields(job);
        return !job.definition().gang()
                && corrected(job).tasks() == job.tasks()
                && fields.stream().noneMatch(Set.of("array", "matrix", "gang", "outputs")::contains)
                && fields.stream().noneMatch(Step.EDGES::contains)
                && IntStream.range(0, job.tasks()).allMatch(at -> job.launches(at) < OutcomeChunk.LAUNCHES_MAX);
    }

    /** A succeeded task runs again only if its own entry in {@code tasks} has changed. */
    private void resetUnlessSucceeded(BatchState state, Job job) {
        var work = corrected(job).work();
        for (int ordinal = 0; ordinal < job.tasks(); ordinal++) {
            boolean edited = work instanceof Work.Listed
                    && !work.command(ordinal).equals(job.definition().work().command(ordinal));
            if (job.launches(ordinal) > 0 && (edited || job.kind(ordinal) != Outcome.Kind.SUCCEEDED)) {
                state.resetDisruptions(job, ordinal);
                state.set(job, ordinal, Outcome.NONE, 0);
            }
        }
    }

    /** All steps usually share one directory, so a fix for a failed step also changes the bundle of those that cannot change. */
    private boolean keepsItsBundle(Job job) {
        Function<JobDefinition, List<FetchUri>> otherFiles = step -> step.spec().fetch().stream()
                .filter(uri -> uri.bundle().isEmpty())
                .toList();
        return after.containsKey(job.id())
                && (!correctable(job) || !job.live().isEmpty())
                && !changedFields(job).isEmpty()
                && Set.of("fetch", "workdir").containsAll(changedFields(job))
                && otherFiles.apply(job.definition()).equals(otherFiles.apply(corrected(job)));
    }

    private static boolean correctable(Job job) {
        return job.failed() > 0 || job.count(Outcome.Kind.NONE) == job.tasks();
    }

    private JobDefinition corrected(Job job) {
        return Objects.requireNonNull(after.get(job.id()));
    }

    private Set<String> changedFields(Job job) {
        var old = StoredForm.tasks(job.definition(), corrected(job));
        var given = StoredForm.tasks(corrected(job), corrected(job));
        var names = new TreeSet<String>();
        old.fieldNames().forEachRemaining(names::add);
        given.fieldNames().forEachRemaining(names::add);
        names.removeIf(name -> old.path(name).equals(given.path(name)));
        return names;
    }
}
