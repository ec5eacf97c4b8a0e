package io.moorage.server.up;

import io.moorage.api.volume.DataLoss;
import io.moorage.cli.client.CurrentMaster;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Words;
import io.moorage.server.agent.DockerPart;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "down", description = "Stop the cluster started by 'moor up' and kill its tasks.")
public final class DownVerb extends Verb implements LossConfirmation.Flag {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "data directory of the cluster (default: that of the most recent 'moor up')")
    private Optional<Path> data = Optional.empty();

    @Option(
            names = "--keep-tasks",
            description = "leave tasks and local pool machines running; the next 'moor up' recovers them")
    private boolean keepTasks;

    @Option(
            names = "--purge",
            description = "also delete the data for good: workloads, history, task logs, volumes and their snapshots")
    private boolean purge;

    @Option(names = "--yes", description = "with --purge: " + LossConfirmation.YES)
    private boolean yes;

    public DownVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    public boolean givesUpData() {
        return yes;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        if (keepTasks && purge) {
            throw FailedException.usage(
                    "--keep-tasks and --purge are mutually exclusive.",
                    "Tasks cannot be recovered once their data is deleted.",
                    "Pass only one of them.");
        }
        Optional<CurrentMaster> current = CurrentMaster.read(invocation());
        Path folder = data.or(() -> current.map(CurrentMaster::data))
                .orElseGet(() -> invocation().moorHome().resolve("data"))
                .toAbsolutePath()
                .normalize();
        var inDocker = new UpFiles(folder)
                .agentDirectories().stream()
                        .filter(agent -> purge)
                        .flatMap(agent -> DockerPart.dataVolumes(agent).stream())
                        .toList();
        var confirmed = new HashSet<DataLoss>();
        Runnable confirm = () -> {
            var losses = new StoredVolumes(new UpFiles(folder))
                    .losses().stream().filter(loss -> !confirmed.contains(loss)).toList();
            new LossConfirmation(this, "Refusing to delete '%s'.".formatted(folder)).confirm(losses);
            confirmed.addAll(losses);
        };
        Down.Report report = purge ? new Down(folder).purge(confirm) : new Down(folder).run(keepTasks);
        current.filter(c -> c.data().equals(folder)).ifPresent(c -> c.forget(invocation()));
        answer(Json.object()
                .put("data", folder.toString())
                .put("stopped", report.pid().isPresent())
                .put("pid", report.pid().orElse(0L))
                .put("tasksEnded", report.tasksEnded())
                .put("tasksKept", report.tasksKept())
                .put("purged", purge));
        say(report.pid()
                .map(pid -> "Stopped process %d%s.".formatted(pid, report.forced() ? " (forced)" : ""))
                .orElse("No cluster is running in '%s'.".formatted(folder)));
        if (report.tasksEnded() > 0) {
            say("Killed %s.".formatted(Words.count(report.tasksEnded(), "task")));
        }
        if (report.tasksKept() > 0) {
            say("Left %s running. To recover: moor up --data %s"
                    .formatted(Words.count(report.tasksKept(), "task"), folder));
        }
        if (purge) {
            say(
                    Files.exists(folder)
                            ? "Removed the cluster's data from '%s', and kept the other files.".formatted(folder)
                            : "Removed '%s'.".formatted(folder));
        }
        if (!inDocker.isEmpty()) {
            say("Docker keeps what services wrote outside of volumes. To delete it: docker volume rm "
                    + String.join(" ", inDocker));
        }
        return ExitCode.OK;
    }
}
