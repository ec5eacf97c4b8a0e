package io.moorage.cli.workload;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "kill",
        description = "Kill a task, or all tasks of an app, pod or cron job; apps and pods replace killed tasks.")
public final class KillVerb extends AskingVerb {
    @Parameters(paramLabel = "ID", description = "ID or KIND:ID of a workload, or the ID of a task of an app or engine")
    private String id = "";

    public KillVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        new WorkloadResolver(master()).find(id).kill(this);
        return ExitCode.OK;
    }
}
