package io.moorage.master.workloads;

import io.moorage.api.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The part of the workload rows that metrics need: counts by status, and the workloads that may get series of their own. A
 * master that is scraped keeps it all the time, and whole rows would be too large for that.
 */
public final class WorkloadCensus {
    /** The most workloads that get series of their own in one scrape. */
    public static final int SAMPLES_MAX = 10_000;

    private static final Set<String> HEALTHY = Set.of("running", "ready", "scheduled", "suspended");

    private final Map<Group, Integer> counts = new HashMap<>();
    private final Map<Group, Group> groups = new HashMap<>();
    private final List<Sample> samples = new ArrayList<>();

    /** The workloads of one kind and role that have the same status. */
    public record Group(String kind, Role role, String status) {
        public boolean healthy() {
            return HEALTHY.contains(status);
        }

        public boolean succeeded() {
            return status.equals("succeeded");
        }
    }

    /** A workload that has not succeeded. */
    public record Sample(Group group, String id, long ready, long desired) {}

    /** Counts a workload. The limit applies to each group, because a caller may see only one. */
    public void add(WorkloadRow row) {
        var group = groups.computeIfAbsent(new Group(row.kind(), row.role(), status(row)), same -> same);
        if (counts.merge(group, 1, Integer::sum) <= SAMPLES_MAX && !group.succeeded()) {
            samples.add(new Sample(group, row.id(), row.ready(), row.desired()));
        }
    }

    /** Adds the workloads that another census has in the given roles. */
    void addAll(WorkloadCensus other, Predicate<Role> roles) {
        other.counts.forEach((group, count) -> {
            if (roles.test(group.role())) {
                counts.merge(group, count, Integer::sum);
            }
        });
        other.samples.stream().filter(one -> roles.test(one.group().role())).forEach(samples::add);
    }

    /** A cron job stays failed during its next run, or a job that runs often would never alert. */
    private static String status(WorkloadRow row) {
        if (row.stopped()) {
            return "suspended";
        }
        boolean rerun = row.status().equals("running") || row.status().equals("waiting");
        return rerun && row.details().path("lastResult").asText().equals("failed") ? "failed" : row.status();
    }

    public Map<Group, Integer> counts() {
        return Collections.unmodifiableMap(counts);
    }

    /** Returns the samples in the order in which they were added. */
    public List<Sample> samples() {
        return Collections.unmodifiableList(samples);
    }

    int size() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }
}
