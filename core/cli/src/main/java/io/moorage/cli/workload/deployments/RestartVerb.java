package io.moorage.cli.workload.deployments;

import io.moorage.cli.client.Invocation;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.Workload;
import picocli.CommandLine.Command;

@Command(
        name = "restart",
        description = "Replace all tasks of a workload, following its update strategy, or drain and replace one task.")
public final class RestartVerb extends ChangingVerb {
    public RestartVerb(Invocation invocation) {
        super(invocation, "restart");
    }

    @Override
    Workload find(WorkloadResolver resolver, String text) {
        return resolver.findOrPastTask(text);
    }

    @Override
    boolean changeTask(Workload target, boolean force) {
        return target.replace(this, force);
    }
}
