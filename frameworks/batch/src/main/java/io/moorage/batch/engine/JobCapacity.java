package io.moorage.batch.engine;

import io.moorage.api.tenancy.SharedLimit;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.JobLimits;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.RoleUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether new jobs fit the limits that all tenants share. At a limit, jobs that finished long ago make room. */
public record JobCapacity(BatchState state) {
    /** Agents have deleted such a job's logs and outputs by default. */
    private static final Duration EXPIRES_AFTER = Duration.ofDays(7);

    /** A schedule has recorded the result of its run by then. */
    private static final Duration RUN_EXPIRES_AFTER = Duration.ofMinutes(1);

    /** The jobs that make room for one submission are marked as removed in one batch. */
    private static final int EXPIRED_MAX = 1_000;

    private static final SharedLimit JOBS = new SharedLimit(JobLimits.JOBS_MAX, "jobs");
    private static final SharedLimit TASKS = new SharedLimit(JobLimits.TASKS_TOTAL_MAX, "tasks");

    public Stream<String> warnings() {
        return Stream.concat(JOBS.warning(state.jobs().size()), TASKS.warning(state.tasks()));
    }

    /** @param replaced empty unless a workflow is corrected */
    Result<List<JobDefinition>> check(Turn turn, List<JobDefinition> jobs, List<Job> replaced) {
        if (jobs.size() <= replaced.size()
                && jobs.stream().mapToLong(JobDefinition::tasks).sum()
                        <= replaced.stream().mapToLong(Job::tasks).sum()) {
            return new Result.Ok<>(jobs);
        }
        var leaving = replaced.isEmpty() ? expiredFor(turn, jobs) : replaced;
        var role = jobs.getFirst().role();
        var tenant = SharedLimit.tenant(turn.caller(), role);
        Supplier<Stream<Job>> own = () ->
                state.jobs().stream().filter(job -> tenant.test(job.definition().role()) && !leaving.contains(job));
        if (!JOBS.admits(
                state.jobs().size() - leaving.size(),
                jobs.size(),
                () -> own.get().count())) {
            return Result.refused(
                    // The run of a schedule waits for room.
                    jobs.getFirst().scheduled() ? Kind.CONFLICT : Kind.INVALID,
                    "The limit of %d jobs has been reached. Remove a job first, or set 'forgetAfter'.",
                    JOBS.max());
        }
        long tasks = jobs.stream().mapToLong(JobDefinition::tasks).sum();
        long existing = state.tasks() - leaving.stream().mapToLong(Job::tasks).sum();
        if (!TASKS.admits(existing, tasks, () -> own.get().mapToLong(Job::tasks).sum())) {
            return Result.refused(
                    Kind.INVALID,
                    "Existing jobs have %d tasks; adding %d would exceed the limit of %d. Remove a job first.",
                    existing,
                    tasks,
                    TASKS.max());
        }
        return RoleUse.admits(state.roles().roles(), turn.caller(), role)
                ? new Result.Ok<>(jobs)
                : Result.refused(Kind.INVALID, "%s", RoleUse.noRoom(role));
    }

    /** Returns the oldest expired jobs and whole workflows whose removal lets the new jobs fit, or as many as it may if those are too few. */
    List<Job> expiredFor(Turn turn, List<JobDefinition> jobs) {
        long surplusJobs = state.jobs().size() + jobs.size() - JOBS.max();
        long surplusTasks =
                state.tasks() + jobs.stream().mapToLong(JobDefinition::tasks).sum() - TASKS.max();
        if (surplusJobs <= 0 && surplusTasks <= 0) {
            return List.of();
        }
        var needed = Stream.concat(
                        jobs.stream(),
                        state.jobs().stream().filter(job -> !job.over()).map(Job::definition))
                .flatMap(job -> job.after().stream())
                .collect(Collectors.toSet());
        var cutoff = turn.now().minus(EXPIRES_AFTER);
        var runCutoff = turn.now().minus(RUN_EXPIRES_AFTER);
        Predicate<Job> isExpired = job -> job.over()
                && !job.removing()
                && !needed.contains(job.id())
                && (job.definition().scheduled()
                        || job.definition().forgetAfterSeconds().isEmpty())
                && job.endedAt()
                        .filter((job.definition().scheduled() ? runCutoff : cutoff)::isAfter)
                        .isPresent();
        var candidates = state.jobs().stream()
                .filter(isExpired)
                .sorted(Comparator.comparing(job -> job.endedAt().orElseThrow()))
                .map(Job::submissionId)
                .distinct()
                .map(state::members)
                .filter(members -> members.stream().allMatch(isExpired))
                .iterator();
        var expired = new ArrayList<Job>();
        while ((surplusJobs > 0 || surplusTasks > 0) && expired.size() < EXPIRED_MAX && candidates.hasNext()) {
            var members = candidates.next();
            expired.addAll(members);
            surplusJobs -= members.size();
            surplusTasks -= members.stream().mapToLong(Job::tasks).sum();
        }
        return expired;
    }
}
