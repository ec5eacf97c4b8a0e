package io.moorage.cli.workload;

import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.cli.agents.AgentDescription;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.usage.OversizedHint;
import io.moorage.cli.volumes.named.VolumeNotes;
import io.moorage.cli.workload.definition.YamlWriter;
import io.moorage.cli.workload.kind.SingleTask;
import io.moorage.cli.workload.kind.Workload;
import io.moorage.cli.workload.kind.WorkloadReport;
import io.moorage.protocol.api.HistoryApi;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "describe",
        description = "Show the details of a service, job, task or agent.",
        footer = {"", "If a workload or task has the same name as an agent, use the agent's full ID."})
public final class DescribeVerb extends AskingVerb {
    @Parameters(
            paramLabel = "ID",
            description = "ID of a workload or task, KIND:ID, or an agent's ID, ID suffix (A1) or hostname")
    private String id = "";

    public DescribeVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var master = master();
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
            workload.get().describe(this);
            printFailure(workload.get());
            if (!json()) {
                volumes(workload.get()).describe();
                printDefinition(workload.get());
                OversizedHint.ofWorkload(master, workload.get().id()).ifPresent(this::say);
            }
        } else if (agents.matching(id).isEmpty()) {
            var unknown = resolver.unknown(id);
            throw FailedException.refused(
                    unknown.what(), unknown.why(), unknown.remedy() + " List agents with 'moor agents'.");
        } else {
            var agentId = agents.find(id);
            new AgentDescription(this, master, agents.one(agentId)).print();
            VolumeNotes.ofAgent(this, master, agentId).describe();
        }
        return ExitCode.OK;
    }

    private VolumeNotes volumes(Workload workload) {
        return workload.children().isEmpty()
                ? VolumeNotes.ofWorkload(this, master(), workload.plugin(), workload.kind(), workload.id())
                : VolumeNotes.ofChildren(this, master(), workload.children());
    }

    /** Prints the definition of a workload that is in the format {@code moorage: 1}. */
    private void printDefinition(Workload workload) {
        if (workload instanceof SingleTask
                || workload instanceof PastWorkload
                || (workload instanceof WorkloadReport report && report.json().has("generatedDefinition"))) {
            return;
        }
        var found = master().get(MasterClient.path(SchedulerDescription.WORKLOADS_PATH, workload.kind(), workload.id())
                        + "?view=definition")
                .json();
        if (!found.path("converted").asBoolean(true)) {
            say("\nDefinition:\n"
                    + YamlWriter.of(found.path("definition")).indent(2).stripTrailing());
        }
    }

    /** Tasks and rollouts print their own. Finite work shows its last failure, and others only one that is their last exit. */
    private void printFailure(Workload workload) {
        if (json() || workload instanceof SingleTask || (workload.exists() && workload.replacesTasks())) {
            return;
        }
        var history = new PastTasks(master())
                .of(workload.plugin(), workload.id())
                .with("failed", workload instanceof WorkloadReport report && report.isFinite());
        history.lastExit().stream()
                .limit(1)
                .filter(HistoryApi.TaskRun::failed)
                .map(run -> history.sandbox(run).lastLines())
                .filter(text -> !text.isEmpty())
                .forEach(this::say);
    }
}
