package io.moorage.api.volume;

import io.moorage.api.Experimental;
import io.moorage.api.VolumeWriter;
import io.moorage.api.volume.VolumeClaim.Access;
import io.moorage.api.volume.VolumeClaim.Submission;
import io.moorage.api.volume.VolumeClaim.Writers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule that a named volume has one writer. The master enforces it at each launch. Schedulers apply it to reject a definition, and
 * to let a task wait.
 *
 * @param many whether the volume has {@code writers: many}
 * @param claims oldest first. Of two that may not share the volume, the older one writes.
 * @param tasks the active tasks that write to the volume
 * @since 0.6
 */
@Experimental(since = "0.6")
public record VolumeWriters(boolean many, List<VolumeClaim> claims, List<VolumeWriter> tasks) {
    public static final VolumeWriters NONE = new VolumeWriters(false, List.of(), List.of());

    public VolumeWriters {
        claims = List.copyOf(claims);
        tasks = List.copyOf(tasks);
    }

    /** Returns the rule after one more task has started. */
    public VolumeWriters plus(VolumeWriter task) {
        return new VolumeWriters(
                many, claims, Stream.concat(tasks.stream(), Stream.of(task)).toList());
    }

    /** Returns why a task may not write now, as a clause that starts with "it". */
    public Optional<String> obstacle(VolumeWriter writer) {
        if (many) {
            return Optional.empty();
        }
        var own = claimOf(writer.workload());
        return rivals(own, olderThan(own))
                .map(other -> "'%s' writes to it".formatted(other.workload()))
                .findFirst()
                .or(() -> tasks.stream()
                        .filter(task -> task.workload().equals(writer.workload())
                                ? task.part().equals(writer.part())
                                : !mayShare(own, claimOf(task.workload())))
                        .map(task -> "a task of '%s' still writes to it".formatted(task.workload()))
                        .findFirst())
                .map("it allows one writer, and "::concat);
    }

    /** Returns the error message for a definition that could never write to the volume of this name. */
    public Optional<String> rejection(String volume, VolumeClaim given) {
        if (!given.writes() || given.writers().map(Writers.MANY::equals).orElse(many)) {
            return Optional.empty();
        }
        if (given.access() == Access.PARALLEL_WRITE) {
            return Optional.of(
                    "Cannot run several tasks of '%s' at once: volume '%s' allows one writer. Run one at a time, give each instance of a service its own volume with 'perInstance: true', or set 'writers: many'."
                            .formatted(given.workload(), volume));
        }
        var own = renewed(given);
        return rivals(own, many ? claims.stream() : olderThan(own))
                .filter(other -> !other.finite())
                .findFirst()
                .map(other ->
                        "Cannot let '%s' write to volume '%s': it allows one writer, and '%s' writes to it. Choose another name for the volume, mount it with 'readOnly: true', remove '%s' first, or set 'writers: many'."
                                .formatted(given.workload(), volume, other.workload(), other.workload()));
    }

    /** Returns the next version of a claim. A workload keeps sharing with the others even if a later command submits it alone. */
    public VolumeClaim renewed(VolumeClaim given) {
        var old = find(given.workload());
        if (old.isEmpty() || given.submission().isEmpty()) {
            return old.map(before -> given.with(before.submission())).orElse(given);
        }
        var next = given.submission().get();
        var partners = claims.stream()
                .filter(other -> !other.workload().equals(given.workload()) && mayShare(old.get(), other))
                .filter(other -> submission(other).runOf().isEmpty())
                .map(VolumeClaim::workload);
        return given.with(Optional.of(new Submission(
                next.directory(),
                Stream.concat(next.with().stream(), partners)
                        .distinct()
                        .sorted()
                        .toList(),
                next.runOf())));
    }

    /** Returns whether the claims or the tasks break the rule. */
    public boolean isShared() {
        return claims.stream()
                        .anyMatch(claim -> claim.access() == Access.PARALLEL_WRITE
                                || (claim.writes()
                                        && rivals(claim, claims.stream())
                                                .findAny()
                                                .isPresent()))
                || tasks.stream().distinct().count() < tasks.size()
                || tasks.stream()
                        .anyMatch(one -> tasks.stream()
                                .anyMatch(other -> !one.workload().equals(other.workload())
                                        && !mayShare(claimOf(one.workload()), claimOf(other.workload()))));
    }

    /** A claim that has to wait itself keeps nobody else out. */
    private Stream<VolumeClaim> olderThan(VolumeClaim own) {
        var admitted = new ArrayList<VolumeClaim>();
        claims.stream()
                .filter(VolumeClaim::writes)
                .takeWhile(other -> !other.workload().equals(own.workload()))
                .forEachOrdered(other -> {
                    if (rivals(other, admitted.stream()).findAny().isEmpty()) {
                        admitted.add(other);
                    }
                });
        return admitted.stream();
    }

    private Stream<VolumeClaim> rivals(VolumeClaim own, Stream<VolumeClaim> others) {
        return others.filter(
                other -> other.writes() && !other.workload().equals(own.workload()) && !mayShare(own, other));
    }

    private boolean mayShare(VolumeClaim first, VolumeClaim second) {
        if (isRunOf(first, second) || isRunOf(second, first)) {
            return true;
        }
        var one = submitter(first);
        var other = submitter(second);
        var directory = submission(one).directory();
        return submission(one).with().contains(other.workload())
                || submission(other).with().contains(one.workload())
                || (!directory.isEmpty()
                        && directory.equals(submission(other).directory())
                        && ((isJob(one) && isService(other)) || (isService(one) && isJob(other))));
    }

    private static boolean isRunOf(VolumeClaim run, VolumeClaim job) {
        return submission(run).runOf().equals(Optional.of(job.workload()));
    }

    private VolumeClaim submitter(VolumeClaim claim) {
        return submission(claim).runOf().flatMap(this::find).orElse(claim);
    }

    private static boolean isJob(VolumeClaim claim) {
        return claim.workload().startsWith("job:") || claim.workload().startsWith("workflow:");
    }

    private static boolean isService(VolumeClaim claim) {
        return claim.workload().startsWith("service:");
    }

    private static Submission submission(VolumeClaim claim) {
        return claim.submission().orElse(Submission.ALONE);
    }

    private Optional<VolumeClaim> find(String workload) {
        return claims.stream()
                .filter(claim -> claim.workload().equals(workload))
                .findFirst();
    }

    private VolumeClaim claimOf(String workload) {
        return find(workload)
                .orElseGet(() -> new VolumeClaim(workload, Access.WRITE, true, Optional.empty(), Optional.empty()));
    }
}
