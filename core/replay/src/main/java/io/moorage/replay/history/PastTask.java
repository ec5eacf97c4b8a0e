package io.moorage.replay.history;

import io.moorage.api.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One run of a task, or of all containers of a pod. Times are seconds from the start of the history.
 *
 * @param kind the ID of its scheduler plugin, or {@code mesos}
 * @param launched absent in a trace, which has no recorded schedule
 * @param seconds how long it held its resources, within the history
 * @param outcome as in the task history, or {@code running}
 */
public record PastTask(
        String kind,
        String workload,
        String role,
        Map<String, Double> resources,
        double submitted,
        Optional<Double> launched,
        double seconds,
        String outcome,
        Optional<Terms> terms,
        Optional<Use> use) {
    private static final Set<String> OUTCOMES = Set.of("running", "finished", "failed", "killed", "evicted", "lost");

    /**
     * What the scheduler knew, beyond the resources.
     *
     * @param constraints as {@code FIELD:OPERATOR[:VALUE]}
     * @param gang equal for the tasks that started together
     * @param after the workloads that it waited for
     */
    public record Terms(
            Optional<Boolean> revocable,
            Optional<Boolean> interruptible,
            Optional<Double> timeLimit,
            Optional<List<String>> constraints,
            Optional<String> gang,
            Optional<List<String>> after,
            Optional<Integer> priority,
            Optional<Integer> concurrency) {
        public static final Terms NONE = limited(Optional.empty(), Optional.empty());

        public Terms {
            timeLimit.ifPresent(limit -> History.checkSeconds("timeLimit", limit));
            if (!constraints.orElse(List.of()).stream().allMatch(constraint -> constraint.contains(":"))) {
                throw new IllegalArgumentException("Each of 'constraints' must be FIELD:OPERATOR[:VALUE].");
            }
        }

        public static Terms limited(Optional<Double> timeLimit, Optional<String> gang) {
            return new Terms(
                    Optional.empty(),
                    Optional.empty(),
                    timeLimit,
                    Optional.empty(),
                    gang,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /** The CPUs and MiB in use, in steps of five minutes that repeat. An empty list means all that the task requests. */
    public record Use(List<Double> cpus, List<Double> mem) {
        public Use {
            cpus.forEach(amount -> History.checkAmount("use", amount));
            mem.forEach(amount -> History.checkAmount("use", amount));
        }
    }

    public PastTask {
        role = new Role(role).value();
        resources.forEach(History::checkAmount);
        History.checkSeconds("submitted", submitted);
        History.checkSeconds("seconds", seconds);
        History.checkSeconds("launched", launched.orElse(0.0));
        if (launched.orElse(submitted) < submitted) {
            throw new IllegalArgumentException("'launched' must not precede 'submitted'.");
        }
        if (!OUTCOMES.contains(outcome)) {
            throw new IllegalArgumentException("'outcome' must be running, finished, failed, killed, evicted or lost.");
        }
    }

    PastTask submittedAtLaunch() {
        return new PastTask(kind, workload, role, resources, start(), launched, seconds, outcome, terms, use);
    }

    public Terms allTerms() {
        return terms.orElse(Terms.NONE);
    }

    public List<String> constraints() {
        return allTerms().constraints().orElse(List.of());
    }

    public double amount(String resource) {
        return resources.getOrDefault(resource, 0.0);
    }

    public boolean isService() {
        return kind.equals("service");
    }

    public double start() {
        return launched.orElse(submitted);
    }

    public double end() {
        return start() + seconds;
    }
}
