package io.moorage.cli.workload;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.volumes.VolumeCommands;
import io.moorage.cli.volumes.named.OwnVolumesPurge;
import io.moorage.cli.volumes.named.VolumeNotes;
import io.moorage.cli.workload.importers.ServiceGroup;
import io.moorage.cli.workload.kind.WorkloadReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rm", description = "Remove a workload or a group of services, and stop its tasks.")
public final class RmVerb extends AskingVerb implements LossConfirmation.Flag {
    @Parameters(paramLabel = "ID", description = "workload ID, KIND:ID, or the full ID of a group")
    private String id = "";

    @Option(
            names = "--purge",
            description =
                    "also destroy its stored state and, once its tasks have stopped, its volumes; those with a 'name' always stay")
    private boolean purge;

    @Option(names = "--yes", description = "with --purge: " + LossConfirmation.YES)
    private boolean yes;

    @Option(names = "--detach", description = "do not wait while the workload is stopping")
    private boolean detach;

    @Option(
            names = "--force",
            description =
                    "do not wait for an engine's workers; give up on a stopping node pool whose provider cannot list its machines")
    private boolean force;

    public RmVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    public boolean givesUpData() {
        return yes;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var resolver = new WorkloadResolver(master());
        var found =
                resolver.findIfPresent(id, () -> ServiceGroup.find(master(), id).isPresent());
        var volumes = new VolumeCommands(this, master());
        if (found.isEmpty() && purge && volumes.hasKept(id)) {
            volumes.destroy(id);
            return ExitCode.OK;
        }
        if (found.isPresent()) {
            var workload = found.get();
            var own = (purge
                            && workload instanceof WorkloadReport report
                            && report.json().has("ownsVolumes"))
                    ? OwnVolumesPurge.ofWorkload(this, master(), workload.kind(), workload.id())
                    : OwnVolumesPurge.none(this, master());
            var named = workload.children().isEmpty()
                    ? VolumeNotes.ofWorkload(this, master(), workload.plugin(), workload.kind(), workload.id())
                    : VolumeNotes.ofChildren(this, master(), workload.children());
            own.confirm(id);
            workload.remove(this, purge, detach, force);
            own.run();
            own.others(named).reportKept();
            return ExitCode.OK;
        }
        var group = ServiceGroup.find(master(), id);
        var own = !purge
                ? OwnVolumesPurge.none(this, master())
                : group.map(known -> known.ownVolumes(this))
                        .orElseGet(() -> OwnVolumesPurge.ofRemoved(this, master(), id));
        if (group.isEmpty() && own.volumes().isEmpty()) {
            throw resolver.unknown(id);
        }
        own.confirm(id);
        group.ifPresent(known -> known.remove(this, purge));
        own.run();
        group.ifPresent(known -> VolumeNotes.ofGroup(this, master(), id).reportKept());
        return ExitCode.OK;
    }
}
