package io.moorage.cron.engine;

import io.moorage.cron.model.JobName;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/** Queries on the dependencies between jobs. {@code pending} has the parents of jobs that are not stored yet. */
final class JobGraph {
    private JobGraph() {}

    /** Returns an error message if a parent is missing or would create a cycle. */
    static Optional<String> problem(
            CronState state, JobName name, SortedSet<JobName> parents, Map<JobName, List<JobName>> pending) {
        var missing = parents.stream()
                .filter(parent -> !parent.equals(name)
                        && !pending.containsKey(parent)
                        && state.job(parent).isEmpty())
                .findFirst();
        if (missing.isPresent()) {
            return Optional.of(
                    "Parent '%s' of job '%s' does not exist. Create it first.".formatted(missing.get(), name));
        }
        return withAncestors(state, parents, pending).contains(name)
                ? Optional.of("Job '%s' would create a dependency cycle: its parents %s depend on '%s'."
                        .formatted(name, parents, name))
                : Optional.empty();
    }

    static Set<JobName> withAncestors(CronState state, Set<JobName> parents, Map<JobName, List<JobName>> pending) {
        var seen = new HashSet<JobName>();
        var open = new ArrayDeque<>(parents);
        while (!open.isEmpty()) {
            var next = open.pop();
            if (seen.add(next)) {
                var stored = state.job(next).map(job -> List.copyOf(job.parents()));
                open.addAll(pending.getOrDefault(next, stored.orElse(List.of())));
            }
        }
        return seen;
    }
}
