package io.moorage.replay.rehearsal;

import io.moorage.replay.history.History;
import io.moorage.replay.history.PastTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Equal tasks that were submitted together, or the equal instances of a service. */
final class Job {
    /** The masters record the end of one job and the launch of the next in either order. */
    private static final double ORDER_TOLERANCE_SECONDS = 0.5;

    /** In the order of their starts. */
    final List<PastTask> tasks = new ArrayList<>();

    /** The jobs that must end first. */
    final List<Job> after = new ArrayList<>();

    private double end;

    /** Returns the jobs in the order of submission. A run that was evicted is left out if its scheduler has repeated it. */
    static List<Job> of(History history) {
        var evictedGangs = history.tasks().stream()
                .filter(task -> task.outcome().equals("evicted"))
                .flatMap(task -> task.allTerms().gang().stream())
                .collect(Collectors.toSet());
        var lastStarts = history.tasks().stream()
                .collect(Collectors.toMap(task -> List.of(task.kind(), task.workload()), PastTask::start, Math::max));
        var byKey = new LinkedHashMap<List<?>, Job>();
        for (var task : history.tasks()) {
            var gang = task.allTerms().gang();
            boolean repeated = task.kind().matches("batch|cron")
                    && lastStarts.getOrDefault(List.of(task.kind(), task.workload()), 0.0)
                            > Math.max(task.start(), task.end() - ORDER_TOLERANCE_SECONDS)
                    && (task.outcome().equals("evicted")
                            || gang.filter(evictedGangs::contains).isPresent());
            if (!repeated) {
                var key = List.of(
                        task.kind(),
                        task.workload(),
                        task.role(),
                        task.resources(),
                        task.constraints(),
                        gang,
                        task.isService() ? 0 : task.submitted());
                var job = byKey.computeIfAbsent(key, first -> new Job());
                job.tasks.add(task);
                job.end = Math.max(job.end, task.end());
            }
        }
        var jobs = new ArrayList<>(byKey.values());
        if (history.isRecorded()) {
            link(jobs);
        }
        jobs.sort(Comparator.comparingDouble(job -> job.first().submitted()));
        return jobs;
    }

    /** The jobs are in the order of their starts, and each waits only for earlier ones, so there is no cycle. */
    private static void link(List<Job> jobs) {
        var byEnd = new HashMap<List<String>, TreeMap<Double, Job>>();
        for (var job : jobs) {
            var task = job.first();
            Function<String, Optional<Job>> latest =
                    workload -> Optional.ofNullable(byEnd.get(List.of(task.kind(), workload)))
                            .map(ended -> ended.floorEntry(task.start() + ORDER_TOLERANCE_SECONDS))
                            .map(Map.Entry::getValue);
            task.allTerms()
                    .after()
                    .orElse(List.of())
                    .forEach(workload -> latest.apply(workload).ifPresent(job.after::add));
            if (task.allTerms().gang().isPresent()) {
                // A gang's next attempt has the same time of submission.
                latest.apply(task.workload())
                        .filter(earlier -> earlier.first().submitted() == task.submitted())
                        .ifPresent(job.after::add);
            }
            if (!task.isService()) {
                byEnd.computeIfAbsent(List.of(task.kind(), task.workload()), key -> new TreeMap<>())
                        .put(job.end, job);
            }
        }
    }

    PastTask first() {
        return tasks.getFirst();
    }

    /** Returns from when a task could have started in the recording. */
    double recordedReady(PastTask task) {
        return Math.max(
                task.submitted(),
                after.stream().mapToDouble(job -> job.end).max().orElse(0));
    }
}
