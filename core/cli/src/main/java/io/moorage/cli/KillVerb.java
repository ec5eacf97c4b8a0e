package io.moorage.cli;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Surroundings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "kill", description = "Kill a task, or all tasks of an app or cron job; apps replace killed tasks.")
final class KillVerb extends AskingVerb {
    @Parameters(paramLabel = "ID", description = "ID of an app, one of its tasks, or a cron job")
    private String id = "";

    KillVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() {
        WorkloadCommands.find(this, id).kill();
        return ExitCode.OK;
    }
}
