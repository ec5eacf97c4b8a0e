package io.moorage.cli;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Surroundings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rm", description = "Remove a workload and stop its tasks.")
final class RmVerb extends AskingVerb {
    @Parameters(paramLabel = "ID", description = "workload ID, or KIND:ID")
    private String id = "";

    @Option(names = "--purge", description = "also delete the data that the workload's kind would keep")
    private boolean purge;

    RmVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() {
        WorkloadCommands.find(this, id).remove(purge);
        return ExitCode.OK;
    }
}
