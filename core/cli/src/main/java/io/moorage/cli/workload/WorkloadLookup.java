package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.PlacedTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Resolves an ID argument to one workload or task of any kind. An exact match wins over an abbreviation. */
public final class WorkloadLookup {
    static final int LISTED_MAX = 10;

    private final AskingVerb verb;
    private final MasterClient master;
    private final Map<String, KindAdapter> adapters;

    public WorkloadLookup(AskingVerb verb, MasterClient master) {
        this.verb = verb;
        this.master = master;
        adapters = KindAdapter.all(verb, master);
    }

    public WorkloadCommands find(String id) {
        return findIfPresent(id).orElseThrow(() -> unknown(id));
    }

    /** Returns empty if nothing matches. Still fails if the ID is ambiguous or a plugin is unavailable. */
    Optional<WorkloadCommands> findIfPresent(String id) {
        var unavailable = new ArrayList<FailedException>();
        var workloads = KindClient.search(master, id, adapters.keySet(), unavailable::add);
        if (workloads.size() == 1 && id.startsWith(workloads.getFirst().kind().reference(""))) {
            return Optional.of(new KindCommands(verb, workloads.getFirst()));
        }
        var found = new ArrayList<WorkloadCommands>();
        adapters.values().forEach(adapter -> found.addAll(adapter.find(id, !workloads.isEmpty())));
        workloads.forEach(workload -> found.add(new KindCommands(verb, workload)));
        if (found.isEmpty() && !id.contains("/")) {
            task(id).ifPresent(task -> found.add(new TaskCommands.OfFramework(verb, master, task)));
        }
        if (found.isEmpty()) {
            adapters.values().forEach(adapter -> found.addAll(adapter.findAbbreviated(id)));
            KindClient.all(master).stream()
                    .filter(kind -> !adapters.containsKey(kind.name()) && !id.startsWith("/"))
                    .flatMap(kind -> KindAdapter.orEmpty(kind::list, failed -> {}).stream())
                    .filter(workload -> workload.id().endsWith("/" + id))
                    .forEach(workload ->
                            found.add(new KindCommands(verb, workload.kind().get(workload.id()))));
            // An abbreviation could be the full ID of a workload whose plugin is unavailable.
            if (!unavailable.isEmpty() && found.stream().noneMatch(TaskCommands.OfApp.class::isInstance)) {
                throw unavailable.getFirst();
            }
        }
        if (found.size() > 1) {
            throw ambiguous(id, found);
        }
        return found.stream().findFirst();
    }

    private Optional<PlacedTask> task(String id) {
        return PlacedTask.find(master, id)
                .or(() -> adapters.values().stream()
                        .flatMap(adapter -> adapter.findFinishedTask(id).stream())
                        .findFirst());
    }

    private static FailedException ambiguous(String id, List<WorkloadCommands> found) {
        var list = found.stream().limit(LISTED_MAX).map(WorkloadCommands::label).collect(Collectors.joining("\n"));
        int more = found.size() - LISTED_MAX;
        return FailedException.refused(
                "'%s' is ambiguous: %d matches.".formatted(id, found.size()),
                list + (more > 0 ? "\nand %d more".formatted(more) : ""),
                "Use a longer, unique ID, or KIND:ID. Prefix an app ID with '/', or use 'moor jobs' or 'moor batch' to select a job.");
    }

    FailedException unknown(String id) {
        var suggestions = adapters.values().stream()
                .flatMap(adapter -> adapter.suggestion().stream())
                .map(" "::concat)
                .collect(Collectors.joining());
        return FailedException.refused(
                "'%s' not found.".formatted(id),
                "No app, cron job, batch job or task has this ID." + suggestions,
                "List apps and batch jobs with 'moor ps', cron jobs with 'moor jobs', and tasks with 'moor ps --tasks'.");
    }
}
