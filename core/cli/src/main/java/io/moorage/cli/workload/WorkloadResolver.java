package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.Release;
import io.moorage.cli.workload.kind.SingleTask;
import io.moorage.cli.workload.kind.Workload;
import io.moorage.cli.workload.kind.WorkloadReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Resolves {@code ID} or {@code KIND:ID} to one workload or task. An exact match wins over an abbreviation. */
public final class WorkloadResolver {
    private static final int LISTED_MAX = 10;

    private final MasterClient master;

    public WorkloadResolver(MasterClient master) {
        this.master = master;
    }

    public Workload find(String text) {
        return findIfPresent(text).orElseThrow(() -> unknown(text));
    }

    /** Finds a workload or task whose files are to be read, also in the task history. */
    public Workload findOrPast(String text) {
        return findIfPresent(text).or(() -> findPast(text)).orElseThrow(() -> unknown(text));
    }

    /** Finds a workload or task, or else a task that only the history knows. */
    public Workload findOrPastTask(String text) {
        return findIfPresent(text)
                .or(() -> findPast(text).filter(SingleTask.class::isInstance))
                .orElseThrow(() -> unknown(text));
    }

    public Optional<Workload> findPast(String text) {
        return PastWorkload.find(master, text).or(() -> only(text, FrameworkTask.past(master, text)));
    }

    /** Returns empty if nothing matches. Still fails if the ID is ambiguous or a plugin is unavailable. */
    public Optional<Workload> findIfPresent(String text) {
        return findIfPresent(text, () -> false);
    }

    /** Does the same, but ignores matching tasks if {@code namesGroup} holds, because their IDs begin with their group's. */
    Optional<Workload> findIfPresent(String text, BooleanSupplier namesGroup) {
        var unavailable = new ArrayList<FailedException>();
        var served = KindClient.all(master, unavailable::add);
        var matches = new ArrayList<Workload>(reports(served, text, unavailable::add));
        var group = text.endsWith("/") ? text : text + "/";
        if (matches.removeIf(match -> hasPart(match, part -> part.startsWith(group)) && namesGroup.getAsBoolean())) {
            return only(text, matches);
        }
        if (matches.isEmpty()) {
            matches.addAll(search(served, text, unavailable));
        }
        if (matches.stream().anyMatch(SingleTask.class::isInstance) && namesGroup.getAsBoolean()) {
            matches.removeIf(SingleTask.class::isInstance);
        }
        return only(text, matches);
    }

    private static boolean hasPart(Workload workload, Predicate<String> id) {
        return workload instanceof WorkloadReport report
                && report.kind().equals(Release.KIND)
                && report.json()
                        .path("children")
                        .valueStream()
                        .map(part -> part.path("id").asText().replaceFirst("^/", ""))
                        .anyMatch(id);
    }

    /** Returns the report for {@code KIND:ID}, or else those of all workloads that have this full ID. */
    public List<WorkloadReport> reports(List<KindClient> served, String text, Consumer<FailedException> unavailable) {
        var named = served.stream()
                .filter(kind -> kind.isNamedIn(text))
                .flatMap(kind -> report(kind, text.substring(text.indexOf(':') + 1), unavailable))
                .map(WorkloadReport::qualified)
                .toList();
        // The route ignores a leading slash, but '/web' must not match the ID 'web'.
        return !named.isEmpty()
                ? named
                : served.stream()
                        .flatMap(kind -> report(kind, text, unavailable))
                        .filter(one -> !text.startsWith("/") || one.id().equals(text))
                        // An application that has the name of one of its parts needs its prefix.
                        .filter(one -> !hasPart(one, part -> part.equals(text) || part.endsWith("/" + text)))
                        .toList();
    }

    private static Stream<WorkloadReport> report(KindClient kind, String id, Consumer<FailedException> unavailable) {
        return Listing.orEmpty(() -> kind.find(id).stream().toList(), unavailable).stream();
    }

    private static List<WorkloadReport> listReports(List<KindClient> served) {
        return served.stream()
                .flatMap(kind -> Listing.orEmpty(kind::list, ignored -> {}).stream())
                .toList();
    }

    /** Finds the task that has this ID, or else the tasks and workloads that it abbreviates. */
    private List<Workload> search(List<KindClient> served, String id, List<FailedException> unavailable) {
        var matches = new ArrayList<Workload>();
        if (!id.contains("/") && !id.isEmpty()) {
            matches.addAll(ListedTask.meantBy(served, id));
            var exact = matches.stream()
                    .filter(task -> task.id().equals(id))
                    .findFirst()
                    .or(() -> PlacedTask.find(master, id).map(task -> new FrameworkTask(master, task)));
            if (exact.isPresent()) {
                return List.of(exact.get());
            }
        }
        // An abbreviation could be the full ID of a workload whose plugin is unavailable.
        if (!unavailable.isEmpty() && matches.isEmpty()) {
            throw unavailable.getFirst();
        }
        // The lists omit a workflow's steps, which are named WORKFLOW--STEP.
        int step = id.indexOf("--");
        for (var report : listReports(id.startsWith("/") ? List.of() : served)) {
            if (report.id().endsWith("/" + id)) {
                matches.add(report.client().get(report.id()));
            } else if (step > 0 && report.id().endsWith("/" + id.substring(0, step))) {
                report.client().find(report.id() + id.substring(step)).ifPresent(matches::add);
            }
        }
        return matches;
    }

    private static Optional<Workload> only(String id, List<Workload> found) {
        if (found.size() <= 1) {
            return found.stream().findFirst();
        }
        var list = found.stream().limit(LISTED_MAX).map(Workload::label).collect(Collectors.joining("\n"));
        var bound = found.size() < KindClient.MATCHES_MAX ? "" : "at least ";
        int more = found.size() - LISTED_MAX;
        throw FailedException.refused(
                "'%s' is ambiguous: %s%d matches.".formatted(id, bound, found.size()),
                list + (more > 0 ? "\nand %s%d more".formatted(bound, more) : ""),
                "Use a longer, unique ID, or KIND:ID.");
    }

    public FailedException unknown(String id) {
        int colon = id.indexOf(':');
        var served = Listing.orEmpty(() -> KindClient.all(master, loading -> {}), ignored -> {});
        if (served.stream().anyMatch(kind -> kind.isNamedIn(id))) {
            return FailedException.refused(
                    "'%s' not found.".formatted(id),
                    "No workload of the kind '%s' has the full ID '%s'."
                            .formatted(id.substring(0, colon), id.substring(colon + 1)),
                    "Leave out the prefix to search all kinds and accept an abbreviated ID.");
        }
        var all = listReports(served);
        var known = all.stream().limit(LISTED_MAX).map(WorkloadReport::id).collect(Collectors.joining(", "));
        return FailedException.refused(
                "'%s' not found.".formatted(id),
                "No workload or task has this ID."
                        + (all.isEmpty()
                                ? ""
                                : " Workloads: %s%s.".formatted(known, all.size() > LISTED_MAX ? ", and more" : "")),
                "List workloads with 'moor ps', and tasks with 'moor ps --tasks' or 'moor ps --history'.");
    }
}
