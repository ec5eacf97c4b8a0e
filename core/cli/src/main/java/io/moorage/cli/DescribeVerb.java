package io.moorage.cli;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Surroundings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "describe",
        description = "Show the details of an app, job or task: state, instances, recent exits and the next retry.")
final class DescribeVerb extends AskingVerb {
    @Parameters(paramLabel = "ID", description = "ID of a workload or task, or KIND:ID")
    private String id = "";

    DescribeVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() {
        WorkloadCommands.find(this, id).describe();
        return ExitCode.OK;
    }
}
