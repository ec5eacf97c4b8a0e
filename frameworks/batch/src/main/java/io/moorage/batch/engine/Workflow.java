package io.moorage.batch.engine;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The jobs of one workflow. It has no stored state: which steps may run follows from the results of their jobs. */
public final class Workflow {
    /** What the results of its dependencies mean for a step. */
    enum Readiness {
        READY,
        WAITING,
        SKIPPED,
        /** Skipped because an earlier step failed, which triggers the failure edges of later steps. */
        UPSTREAM_FAILED
    }

    private final String id;
    private final SortedMap<Integer, Job> steps = new TreeMap<>();
    private final Map<String, Job> byName = new HashMap<>();

    Workflow(String id) {
        this.id = id;
    }

    /** Returns the workflow that the given steps form. */
    public static Workflow of(List<Job> jobs) {
        var workflow = new Workflow(jobs.getFirst().submissionId());
        jobs.forEach(workflow::add);
        return workflow;
    }

    public String id() {
        return id;
    }

    /** Returns each step after its dependencies. */
    public List<Job> steps() {
        return List.copyOf(steps.values());
    }

    public boolean removing() {
        return steps.values().stream().anyMatch(Job::removing);
    }

    public boolean over() {
        return steps.values().stream().allMatch(Job::over);
    }

    public Optional<Instant> endedAt() {
        return over()
                ? steps.values().stream().flatMap(job -> job.endedAt().stream()).max(Comparator.naturalOrder())
                : Optional.empty();
    }

    /** Returns the names of a step's unfinished dependencies. One whose records are unreadable never finishes. */
    public List<String> awaited(Job job) {
        return job.step().dependencies().stream()
                .filter(name -> step(name).filter(Job::over).isEmpty())
                .toList();
    }

    Optional<Job> step(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Returns the steps whose files a step receives. */
    List<Job> producers(Job job) {
        return named(job.step().inputs())
                .filter(other -> !other.step().outputs().isEmpty())
                .toList();
    }

    /** Returns the steps that depend on any of the given ones, directly or not. */
    List<Job> descendants(Collection<Job> roots) {
        var found = new ArrayList<Job>();
        for (var job : steps.values()) {
            if (named(job.step().dependencies()).anyMatch(other -> roots.contains(other) || found.contains(other))) {
                found.add(job);
            }
        }
        return found;
    }

    void add(Job job) {
        steps.put(job.step().position(), job);
        byName.put(job.step().name(), job);
    }

    void remove(Job job) {
        // During a correction, another step may have taken the position.
        steps.remove(job.step().position(), job);
        byName.remove(job.step().name());
    }

    /** Updates the readiness of all steps. */
    void evaluate() {
        steps.values().forEach(job -> job.readiness(readiness(job)));
    }

    private Readiness readiness(Job job) {
        if (!awaited(job).isEmpty()) {
            return Readiness.WAITING;
        }
        var step = job.step();
        if (named(step.after()).anyMatch(Workflow::failed)) {
            return Readiness.UPSTREAM_FAILED;
        }
        boolean triggered =
                step.afterFailure().isEmpty() || named(step.afterFailure()).anyMatch(Workflow::failed);
        return triggered && named(step.after()).allMatch(Job::succeeded) ? Readiness.READY : Readiness.SKIPPED;
    }

    private static boolean failed(Job job) {
        return job.failed() > 0 || (job.skipped() > 0 && job.readiness() == Readiness.UPSTREAM_FAILED);
    }

    private Stream<Job> named(List<String> names) {
        return names.stream().flatMap(name -> step(name).stream());
    }
}
