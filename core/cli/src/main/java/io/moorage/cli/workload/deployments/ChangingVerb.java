package io.moorage.cli.workload.deployments;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.ChangeOptions;
import io.moorage.cli.workload.kind.Workload;
import io.moorage.cli.workload.service.Deployable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that changes an app or pod and follows its deployment. */
abstract class ChangingVerb extends AskingVerb {
    final String command;

    @Parameters(index = "0", paramLabel = "ID", description = "ID of an app or pod, or KIND:ID")
    private String id = "";

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    ChangingVerb(Surroundings surroundings, String command) {
        super(surroundings);
        this.command = command;
    }

    /** Sends the request and returns the line to print. */
    abstract String change(Deployable workload, boolean force);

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
        if (!(target instanceof Deployable workload)) {
            throw target.unsupported(command);
        }
        workload.change(this, options, () -> change(workload, options.force()));
        return ExitCode.OK;
    }
}
