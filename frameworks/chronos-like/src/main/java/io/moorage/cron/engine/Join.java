package io.moorage.cron.engine;

import io.moorage.cron.engine.Progress.ParentSuccess;
import io.moorage.cron.model.JobLimits;
import io.moorage.cron.model.JobName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Matches the results of one job's parents. Parents with a common ancestor must stem from the same run of it. Of an
 * unrelated parent, the latest result counts.
 */
final class Join {
    /** The unmatched successes that are kept per parent. */
    static final int OF_PARENT_MAX = 100;
    /** The forks of all unmatched successes, which share one stored record. */
    private static final int FORKS_MAX = JobLimits.PARENTS_MAX * Origin.FORKS_MAX;
    /** Limits backtracking, which is exponential in contrived graphs. */
    private static final int STEPS_MAX = 50_000;

    private final Map<JobName, Set<JobName>> ancestors = new TreeMap<>();
    private final List<ParentSuccess> waiting;
    private int steps;

    Join(CronState state, Job child) {
        waiting = new ArrayList<>(child.progress().succeeded());
        for (var parent : child.parents()) {
            ancestors.put(
                    parent,
                    child.parents().size() == 1 ? Set.of() : JobGraph.withAncestors(state, Set.of(parent), Map.of()));
        }
    }

    /** Returns the unmatched successes, oldest first. */
    List<ParentSuccess> waiting() {
        return waiting;
    }

    /** Adds a parent's result, and returns the origin of the child's run if every parent now has a matching success. */
    Optional<Origin> add(JobName parent, Origin origin, boolean success) {
        var result = new ParentSuccess(parent, origin.forks());
        waiting.removeIf(old -> old.parent().equals(parent) && agree(old, result, this::isCommonAncestor));
        if (!success) {
            return Optional.empty();
        }
        var match = match(result);
        if (match.isEmpty()) {
            waiting.add(result);
            trim(parent);
            return Optional.empty();
        }
        var forks = new HashMap<JobName, String>();
        match.forEach(used -> forks.putAll(used.forks()));
        // Older rounds that lacked only this result are superseded.
        while (waiting.removeAll(match)) {
            match = match(result);
        }
        return Optional.of(origin.plusForks(forks));
    }

    /** Returns the newest matching success of each parent, or an empty list. */
    private List<ParentSuccess> match(ParentSuccess result) {
        var others = waiting.reversed().stream()
                .filter(other -> !other.parent().equals(result.parent()) && matches(other, result))
                .collect(Collectors.groupingBy(ParentSuccess::parent, TreeMap::new, Collectors.toList()));
        var chosen = new ArrayList<>(List.of(result));
        return others.size() == ancestors.size() - 1 && choose(List.copyOf(others.values()), chosen)
                ? chosen
                : List.of();
    }

    private boolean choose(List<List<ParentSuccess>> candidates, List<ParentSuccess> chosen) {
        if (candidates.isEmpty()) {
            return true;
        }
        for (var candidate : candidates.getFirst()) {
            if (steps++ < STEPS_MAX && chosen.stream().allMatch(other -> matches(candidate, other))) {
                chosen.add(candidate);
                if (choose(candidates.subList(1, candidates.size()), chosen)) {
                    return true;
                }
                chosen.removeLast();
            }
        }
        return false;
    }

    private boolean matches(ParentSuccess a, ParentSuccess b) {
        return agree(a, b, job -> descends(a, job) && descends(b, job));
    }

    private boolean descends(ParentSuccess success, JobName job) {
        return ancestors.getOrDefault(success.parent(), Set.of()).contains(job);
    }

    private boolean isCommonAncestor(JobName job) {
        return ancestors.values().stream()
                        .filter(jobs -> jobs.contains(job))
                        .limit(2)
                        .count()
                == 2;
    }

    private static boolean agree(ParentSuccess a, ParentSuccess b, Predicate<JobName> compared) {
        return covers(a.forks(), b.forks(), compared) && covers(b.forks(), a.forks(), compared);
    }

    private static boolean covers(
            Map<JobName, String> forks, Map<JobName, String> wanted, Predicate<JobName> compared) {
        boolean truncated = forks.size() >= Origin.FORKS_MAX;
        for (var fork : wanted.entrySet()) {
            var token = forks.get(fork.getKey());
            boolean same = token == null ? truncated : token.equals(fork.getValue());
            if (!same && compared.test(fork.getKey())) {
                return false;
            }
        }
        return true;
    }

    private void trim(JobName parent) {
        var own = waiting.stream()
                .filter(success -> success.parent().equals(parent))
                .toList();
        if (own.size() > OF_PARENT_MAX) {
            waiting.remove(own.getFirst());
        }
        while (waiting.stream().mapToInt(success -> success.forks().size()).sum() > FORKS_MAX) {
            waiting.removeFirst();
        }
    }
}
