package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.workload.kind.BundledKind;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.SingleTask;
import io.moorage.cli.workload.kind.Workload;
import io.moorage.cli.workload.kind.WorkloadReport;
import io.moorage.cli.workload.service.App;
import io.moorage.cli.workload.service.Pod;
import io.moorage.cli.workload.service.Services;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Resolves {@code ID} or {@code KIND:ID} to one workload or task. An exact match wins over an abbreviation. */
public final class WorkloadResolver {
    private static final int LISTED_MAX = 10;

    private final MasterClient master;
    private final Services services;
    private final List<BundledKind> bundled;

    public WorkloadResolver(MasterClient master) {
        this.master = master;
        services = new Services(master);
        bundled = List.of(services);
    }

    /** Returns the kinds with a format of their own, in listing order. */
    List<BundledKind> bundled() {
        return bundled;
    }

    public Optional<BundledKind> bundled(String name) {
        for (var kind : bundled) {
            if (kind.name().equals(name)) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    /** Finds a workload in its kind's own format, with or without a prefix. */
    public Workload find(String text) {
        return find(text, report -> false);
    }

    /** Finds a workload. For {@code KIND:ID}, {@code useReport} chooses the format that all kinds share. */
    public Workload find(String text, Predicate<WorkloadReport> useReport) {
        return findIfPresent(text, useReport).orElseThrow(() -> unknown(text));
    }

    /** Finds a workload or task whose files are to be read, also in the task history. */
    public Workload findOrPast(String text) {
        return findIfPresent(text, report -> true)
                .or(() -> findPast(text))
                .orElseThrow(() -> unknown(text));
    }

    /** Finds a workload or task, or else a task that only the history knows. */
    public Workload findOrPastTask(String text) {
        return findIfPresent(text, report -> false)
                .or(() -> findPast(text).filter(SingleTask.class::isInstance))
                .orElseThrow(() -> unknown(text));
    }

    Optional<Workload> findPast(String text) {
        return PastWorkload.find(master, text).or(() -> only(text, FrameworkTask.past(master, text)));
    }

    /** Returns empty if nothing matches. Still fails if the ID is ambiguous or a plugin is unavailable. */
    public Optional<Workload> findIfPresent(String text, Predicate<WorkloadReport> useReport) {
        return findIfPresent(text, useReport, () -> false);
    }

    /** Does the same, but ignores matching tasks if {@code namesGroup} holds, because their IDs begin with their group's. */
    Optional<Workload> findIfPresent(String text, Predicate<WorkloadReport> useReport, BooleanSupplier namesGroup) {
        var unavailable = new ArrayList<FailedException>();
        var served = KindClient.all(master, unavailable::add);
        var reports = reports(served, text, unavailable::add);
        var prefix = text.substring(0, Math.max(0, text.indexOf(':')));
        var named =
                reports.stream().filter(report -> report.kind().equals(prefix)).findFirst();
        var own = bundled(prefix).filter(kind -> named.filter(useReport).isEmpty());
        return own.flatMap(kind -> {
                    var id = kind.withoutPrefix(text);
                    return exact(kind.search(id), id).stream().findFirst();
                })
                .or(() -> named.map(Pod::orReport))
                .or(() -> {
                    var matches = new ArrayList<>(search(served, text, reports, unavailable));
                    if (matches.stream().anyMatch(SingleTask.class::isInstance) && namesGroup.getAsBoolean()) {
                        matches.removeIf(SingleTask.class::isInstance);
                    }
                    return only(text, matches);
                });
    }

    /** Returns the reports for {@code KIND:ID}, or for a plain ID of a kind that is not bundled. */
    public List<WorkloadReport> reports(List<KindClient> served, String text, Consumer<FailedException> unavailable) {
        var found = new ArrayList<WorkloadReport>();
        for (var kind : served) {
            var prefix = kind.reference("");
            try {
                if (text.startsWith(prefix)) {
                    kind.find(text.substring(prefix.length())).ifPresent(found::add);
                } else if (bundled(kind.name()).isEmpty()) {
                    // The route ignores a leading slash, but '/web' must not match the ID 'web'.
                    kind.find(text)
                            .filter(one -> !text.startsWith("/") || one.id().equals(text))
                            .ifPresent(found::add);
                }
            } catch (FailedException failed) {
                unavailable.accept(failed);
            }
        }
        return found;
    }

    /** Lists the workloads of the kinds that are not bundled. */
    List<WorkloadReport> listReports(List<KindClient> served, Consumer<FailedException> failed) {
        return served.stream()
                .filter(kind -> bundled(kind.name()).isEmpty())
                .flatMap(kind -> Listing.orEmpty(kind::list, failed).stream())
                .toList();
    }

    private List<Workload> search(
            List<KindClient> served, String id, List<WorkloadReport> reports, List<FailedException> unavailable) {
        var matches = new ArrayList<Workload>();
        for (var kind : bundled) {
            // The caller may have access to nothing but a plugin's kind.
            if (reports.isEmpty() || !kind.equals(services) || !services.forbidden()) {
                matches.addAll(kind.search(id));
            }
        }
        var exact = new ArrayList<>(exact(matches, id));
        reports.forEach(report -> exact.add(Pod.orReport(report)));
        if (exact.isEmpty() && !id.contains("/")) {
            PlacedTask.find(master, id)
                    .ifPresent(task -> exact.add(new FrameworkTask(master, task)));
        }
        if (!exact.isEmpty()) {
            return exact;
        }
        // An abbreviation could be the full ID of a workload whose plugin is unavailable.
        if (!unavailable.isEmpty() && matches.stream().noneMatch(SingleTask.class::isInstance)) {
            throw unavailable.getFirst();
        }
        listReports(id.startsWith("/") ? List.of() : served, ignored -> {}).stream()
                .filter(report -> report.id().endsWith("/" + id))
                .forEach(report -> matches.add(Pod.orReport(report.client().get(report.id()))));
        return matches;
    }

    private static List<Workload> exact(List<? extends Workload> matches, String id) {
        return matches.stream()
                .filter(match -> match.id().equals(id) || match.id().equals("/" + id))
                .map(Workload.class::cast)
                .toList();
    }

    private static Optional<Workload> only(String id, List<Workload> found) {
        if (found.size() <= 1) {
            return found.stream().findFirst();
        }
        var list = found.stream().limit(LISTED_MAX).map(Workload::label).collect(Collectors.joining("\n"));
        int more = found.size() - LISTED_MAX;
        throw FailedException.refused(
                "'%s' is ambiguous: %d matches.".formatted(id, found.size()),
                list + (more > 0 ? "\nand %d more".formatted(more) : ""),
                "Use a longer, unique ID, or KIND:ID. Prefix an app ID with '/', or use 'moor jobs' or 'moor batch' to select a job.");
    }

    FailedException unknown(String id) {
        int colon = id.indexOf(':');
        if (colon > 0 && bundled(id.substring(0, colon)).isPresent()) {
            return FailedException.refused(
                    "'%s' not found.".formatted(id),
                    "No workload of the kind '%s' has the full ID '%s'."
                            .formatted(id.substring(0, colon), id.substring(colon + 1)),
                    "Leave out the prefix to search all kinds and accept an abbreviated ID.");
        }
        var apps = Listing.orEmpty(services::apps, ignored -> {});
        var known = apps.stream().limit(LISTED_MAX).map(App::id).collect(Collectors.joining(", "));
        return FailedException.refused(
                "'%s' not found.".formatted(id),
                "No app, cron job, batch job or task has this ID."
                        + (apps.isEmpty()
                                ? ""
                                : " Apps: %s%s.".formatted(known, apps.size() > LISTED_MAX ? ", and more" : "")),
                "List apps and batch jobs with 'moor ps', cron jobs with 'moor jobs', and tasks with 'moor ps --tasks' or 'moor ps --history'.");
    }
}
