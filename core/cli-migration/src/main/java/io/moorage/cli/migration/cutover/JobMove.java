package io.moorage.cli.migration.cutover;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.migration.plan.Dependencies;
import io.moorage.cli.migration.plan.JobSpec;
import io.moorage.cli.migration.source.Api;
import io.moorage.cli.migration.source.ChronosApi;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves a connected graph of jobs between two of its rounds.
 *
 * <p>A scheduled job is never enabled in both clusters. While it is disabled in both, its mark in this cluster shows
 * that it is to run. A dependent job can be enabled in both, because it runs only where its parents do.
 */
public final class JobMove {
    private static final String REMEDY = "Repeat the command, with a longer --timeout for long runs. "
            + "If the jobs are never idle, disable the scheduled ones where they run, and repeat it.";

    private final Move move;
    private final ChronosApi old;
    private final ChronosApi here;
    private final ImportedJobs imported;
    private final ChronosApi from;
    private final ChronosApi to;
    private final boolean cutover;

    public JobMove(Move move, Api oldCluster, Api thisCluster) {
        this.move = move;
        old = new ChronosApi(oldCluster);
        here = new ChronosApi(thisCluster);
        imported = new ImportedJobs(thisCluster);
        from = move.direction().from(old, here);
        to = move.direction().to(old, here);
        cutover = move.direction() == Direction.cutover;
    }

    public List<JsonNode> run(String id) throws InterruptedException {
        var graph = checkedGraph(id);
        var children = names(from, graph, job -> !job.scheduled() && job.enabled());
        names(to, children, job -> !job.enabled()).forEach(name -> set(to, read(to, name), true));
        var roots = names(from, graph, job -> job.scheduled() && job.enabled());
        names(here, roots, job -> !job.moving()).forEach(name -> imported.edit(name, job -> job.withMoving(true)));

        if (!roots.isEmpty()) {
            awaitIdle(id, graph, () -> tooEarly(roots));
        }
        var moving = names(here, graph, JobSpec::moving);
        var missed = new HashMap<String, Instant>();
        if (!moving.isEmpty() || !children.isEmpty()) {
            disable(moving);
            // Chronos enables a job again when one of its runs fails.
            awaitIdle(id, graph, () -> disable(moving).or(() -> ranAhead(moving)));
            moving.forEach(name -> resume(name).ifPresent(slot -> missed.put(name, slot)));
            disable(children);
        }
        return report(graph, missed);
    }

    private List<String> checkedGraph(String id) {
        var there = JobSpec.byName(old.jobs());
        var ours = JobSpec.byName(here.jobs());
        var dependencies = Dependencies.ofJobs(Stream.concat(there.values().stream(), ours.values().stream()));
        var graph = dependencies.order(dependencies.connected(id));
        graph.forEach(name -> check(id, name, there.get(name), ours.get(name)));
        return graph;
    }

    private void check(String id, String name, @Nullable JobSpec there, @Nullable JobSpec ours) {
        if (there == null || ours == null || ours.origin().isEmpty()) {
            throw move.failure(
                    id,
                    "Dependent jobs move together, but '%s' %s."
                            .formatted(name, there == null ? "is not in the old cluster" : "was not imported"),
                    "Fix that job and run 'moor import --apply' again, or remove it from the graph.");
        }
        if (there.origin().equals(ours.origin())) {
            throw move.failure(
                    id,
                    "%s has the imported copy, not the original.".formatted(old.address()),
                    "Give --chronos the address of the old cluster.");
        }
        if (cutover && there.enabled() && !ours.matches(there)) {
            throw move.failure(
                    id,
                    "Job '%s' changed in the old cluster after the import.".formatted(name),
                    (ours.enabled() || ours.moving() ? "Run 'moor import undo', then" : "Run")
                            + " 'moor import --apply' again, and repeat the cutover.");
        }
        if (there.scheduled() != ours.scheduled()
                || (!cutover
                        && there.schedule().startsWith("R")
                        && !ours.schedule().startsWith("R"))) {
            throw move.failure(
                    id,
                    "Job '%s' has another kind of schedule here than in the old cluster.".formatted(name),
                    "Give it the same kind in both clusters: parents, or an ISO 8601 interval.");
        }
    }

    /** Needs two idle readings in a row, because Chronos shows a parent as idle before it queues the children. */
    private void awaitIdle(String id, List<String> graph, Supplier<Optional<String>> obstacle)
            throws InterruptedException {
        var idleBefore = new AtomicBoolean();
        move.await(id, REMEDY, () -> {
            var idle = from.idle();
            var busy = graph.stream().filter(name -> !idle.contains(name)).findFirst();
            var other = obstacle.get();
            boolean confirmed = idleBefore.getAndSet(busy.isEmpty());
            return busy.map(name -> "job '%s' is queued or running in %s".formatted(name, from.address()))
                    .or(() -> other)
                    .or(() -> confirmed ? Optional.empty() : Optional.of("checking that the round has ended"));
        });
    }

    private Optional<String> tooEarly(List<String> roots) {
        return jobs(from, roots)
                .filter(JobSpec::enabled)
                .flatMap(job -> JobHandover.tooEarly(
                        job, imported.upcoming(job.name()), move.verb().now())
                        .stream())
                .findFirst();
    }

    private Optional<String> ranAhead(List<String> roots) {
        return jobs(from, cutover ? roots : List.of())
                .flatMap(job -> JobHandover.ranAhead(job, imported.upcoming(job.name())).stream())
                .findFirst();
    }

    /** Disables jobs in the cluster that they leave, and returns a message if any was enabled. */
    private Optional<String> disable(List<String> names) {
        var enabled = jobs(from, names).filter(JobSpec::enabled).toList();
        enabled.forEach(job -> set(from, job, false));
        return enabled.stream().findFirst().map(job -> "job '%s' was enabled again".formatted(job.name()));
    }

    /** Enables a scheduled job in the cluster that it moves to, and returns the first slot that was missed. */
    private Optional<Instant> resume(String name) {
        var there = read(old, name);
        var ours = read(here, name);
        boolean resumed = move.direction().to(there, ours).enabled();
        if (!cutover && !resumed) {
            set(old, there.withSchedule(JobHandover.scheduleForUndo(there, ours)), true);
        }
        imported.edit(name, job -> job.withMoving(false).withEnabled(cutover));
        return resumed
                ? Optional.empty()
                : JobHandover.missed(there, ours, move.verb().now());
    }

    private void set(ChronosApi cluster, JobSpec job, boolean enabled) {
        move.say("%s job '%s' in %s.".formatted(enabled ? "Enabling" : "Disabling", job.name(), cluster.address()));
        if (cluster.equals(here)) {
            imported.edit(job.name(), stored -> stored.withEnabled(enabled));
        } else {
            old.replace(job.withEnabled(enabled).json());
        }
    }

    private List<JsonNode> report(List<String> graph, Map<String, Instant> missed) {
        var results = new ArrayList<JsonNode>();
        for (var job : jobs(to, graph).toList()) {
            var result = Json.object().put("id", job.name()).put("kind", "job").put("enabled", job.enabled());
            move.say("Job '%s' %s in %s."
                    .formatted(job.name(), job.enabled() ? "runs" : "stays disabled", to.address()));
            var slot = missed.get(job.name());
            if (slot != null) {
                result.put("missedFrom", slot.toString());
                var advice = cutover
                        ? "To run them: moor jobs '%s' --backfill %s %s"
                                .formatted(job.name(), slot, move.verb().now())
                        : "Chronos may run one of them now.";
                move.verb().warn("Job '%s' missed its slots from %s. %s".formatted(job.name(), slot, advice));
            }
            results.add(result);
        }
        return results;
    }

    private static List<String> names(ChronosApi cluster, List<String> names, Predicate<JobSpec> wanted) {
        return jobs(cluster, names).filter(wanted).map(JobSpec::name).toList();
    }

    private JobSpec read(ChronosApi cluster, String name) {
        return jobs(cluster, List.of(name))
                .findFirst()
                .orElseThrow(() -> move.failure(
                        name, "It was removed from %s.".formatted(cluster.address()), "Restore it and repeat."));
    }

    /** Reads the jobs again each time, because Chronos rewrites them and a write replaces the whole job. */
    private static Stream<JobSpec> jobs(ChronosApi cluster, List<String> names) {
        var all = JobSpec.byName(cluster.jobs());
        return names.stream().flatMap(name -> Stream.ofNullable(all.get(name)));
    }
}
