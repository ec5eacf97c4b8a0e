package io.moorage.master.views;

import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.usage.OversizedHint;
import io.moorage.cli.volumes.named.VolumeNotes;
import io.moorage.cli.workload.FrameworkTask;
import io.moorage.cli.workload.ListedTask;
import io.moorage.cli.workload.PastWorkload;
import io.moorage.cli.workload.RunText;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.definition.YamlWriter;
import io.moorage.cli.workload.kind.SingleTask;
import io.moorage.cli.workload.kind.Workload;
import io.moorage.cli.workload.kind.WorkloadReport;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.json.RecordWriter;
import java.util.Optional;

/** The view of {@code moor describe}: a workload, a task or an agent. */
record DescriptionView(Verb verb, MasterClient master) {
    void print(String id) {
        var resolver = new WorkloadResolver(master);
        var agents = new Agents(master);
        Optional<Workload> workload;
        try {
            workload = resolver.findIfPresent(id);
        } catch (FailedException failed) {
            // A full agent ID is unambiguous even while a plugin cannot list its workloads.
            if (!agents.matching(id).contains(id)) {
                throw failed;
            }
            workload = Optional.empty();
        }
        if (workload.isEmpty() && agents.matching(id).isEmpty()) {
            workload = resolver.findPast(id);
        }
        if (workload.isPresent()) {
            describe(workload.get());
            printFailure(workload.get());
            if (!verb.json()) {
                volumes(workload.get()).describe();
                printDefinition(workload.get());
                OversizedHint.ofWorkload(master, workload.get().id()).ifPresent(verb::say);
            }
        } else if (agents.matching(id).isEmpty()) {
            var unknown = resolver.unknown(id);
            throw FailedException.refused(
                    unknown.what(), unknown.why(), unknown.remedy() + " List agents with 'moor agents'.");
        } else {
            var agentId = agents.find(id);
            new AgentDescription(verb, master, agents.one(agentId)).print();
            VolumeNotes.ofAgent(verb, master, agentId).describe();
        }
    }

    private void describe(Workload workload) {
        switch (workload) {
            case WorkloadReport report -> WorkloadDescription.print(verb, report);
            case ListedTask task -> new TaskDescription(verb).print(task);
            case FrameworkTask task -> new TaskDescription(verb).print(task);
            case PastWorkload past -> describePast(past);
            default -> throw workload.unsupported("describe");
        }
    }

    private void describePast(PastWorkload past) {
        var json = Json.object().put("id", past.id()).put("kind", past.kind());
        past.latest().forEach(run -> json.withArrayProperty("tasks").add(RecordWriter.write(run)));
        verb.answer(json);
        verb.say("%s: known from the task history. Its latest tasks:\n\n%s"
                .formatted(past.label(), RunText.table(past.latest(), verb.now())));
    }

    private VolumeNotes volumes(Workload workload) {
        return workload.children().isEmpty()
                ? VolumeNotes.ofWorkload(verb, master, workload.plugin(), workload.kind(), workload.id())
                : VolumeNotes.ofChildren(verb, master, workload.children());
    }

    /** Prints the definition of a workload that is in the format {@code moorage: 1}. */
    private void printDefinition(Workload workload) {
        if (workload instanceof SingleTask
                || workload instanceof PastWorkload
                || (workload instanceof WorkloadReport report && report.json().has("generatedDefinition"))) {
            return;
        }
        var found = master.get(MasterClient.path(SchedulerDescription.WORKLOADS_PATH, workload.kind(), workload.id())
                        + "?view=definition")
                .json();
        if (!found.path("converted").asBoolean(true)) {
            verb.say("\nDefinition:\n"
                    + YamlWriter.of(found.path("definition")).indent(2).stripTrailing());
        }
    }

    /** Tasks and rollouts print their own. Finite work shows its last failure, and others only one that is their last exit. */
    private void printFailure(Workload workload) {
        if (verb.json() || workload instanceof SingleTask || (workload.exists() && workload.replacesTasks())) {
            return;
        }
        var history = new PastTasks(master)
                .of(workload.plugin(), workload.id())
                .with("failed", workload instanceof WorkloadReport report && report.isFinite());
        history.lastExit().stream()
                .limit(1)
                .filter(HistoryApi.TaskRun::failed)
                .map(run -> history.sandbox(run).lastLines())
                .filter(text -> !text.isEmpty())
                .forEach(verb::say);
    }
}
