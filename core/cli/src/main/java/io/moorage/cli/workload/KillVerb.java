package io.moorage.cli.workload;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.kind.Actions;
import io.moorage.cli.workload.kind.ChangeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "kill",
        description = "Kill a task, or all tasks of a workload. Tasks that should keep running are replaced.")
public final class KillVerb extends AskingVerb {
    @Parameters(
            paramLabel = "ID",
            description = "ID or KIND:ID of a workload, or the ID of a task of a service or engine")
    private String id = "";

    @Option(names = "--yes", description = "accept the consequence, if the kind names one")
    private boolean yes;

    public KillVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var workload = new WorkloadResolver(master()).find(id);
        if (!workload.kill(this)) {
            Actions.supporting(master(), workload, "kill").run(this, "kill", Json.object(), new ChangeOptions(), yes);
        }
        return ExitCode.OK;
    }
}
