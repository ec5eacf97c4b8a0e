package io.moorage.cli.workload;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "kill", description = "Kill a task, or all tasks of an app or cron job; apps replace killed tasks.")
public final class KillVerb extends AskingVerb {
    @Parameters(paramLabel = "ID", description = "ID of an app, one of its tasks, or a cron job")
    private String id = "";

    public KillVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        WorkloadCommands.find(this, id).kill();
        return ExitCode.OK;
    }
}
