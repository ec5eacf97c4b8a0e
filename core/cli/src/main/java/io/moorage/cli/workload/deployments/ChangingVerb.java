package io.moorage.cli.workload.deployments;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.Actions;
import io.moorage.cli.workload.kind.ChangeOptions;
import io.moorage.cli.workload.kind.RolloutFollower;
import io.moorage.cli.workload.kind.Workload;
import io.moorage.cli.workload.kind.WorkloadReport;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that runs the action of its name on a workload, and follows it. */
abstract class ChangingVerb extends AskingVerb {
    final String command;

    @Parameters(index = "0", paramLabel = "ID", description = "ID or KIND:ID of a workload")
    private String id = "";

    @Option(names = "--yes", description = "accept the consequence, if the kind names one")
    private boolean yes;

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    ChangingVerb(Invocation invocation, String command) {
        super(invocation);
        this.command = command;
    }

    JsonNode arguments() {
        return Json.object();
    }

    Workload find(WorkloadResolver resolver, String text) {
        return resolver.find(text);
    }

    /** Returns whether the target is one task, and the command has changed it. */
    boolean changeTask(Workload target, boolean force) {
        return false;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var target = find(new WorkloadResolver(master()), id);
        if (changeTask(target, options.force())) {
            return ExitCode.OK;
        }
        var run = Actions.supporting(master(), target, command).perform(this, command, arguments(), options, yes);
        answer(
                target instanceof WorkloadReport before && before.replacesTasks()
                        ? RolloutFollower.followChange(this, before, options).output(this, "run")
                        : run);
        return ExitCode.OK;
    }
}
