package io.moorage.cli.workload.deployments;

import io.moorage.cli.client.Surroundings;
import io.moorage.cli.workload.service.Deployable;
import picocli.CommandLine.Command;

@Command(name = "restart", description = "Replace all instances of an app or pod, following its upgrade strategy.")
public final class RestartVerb extends ChangingVerb {
    public RestartVerb(Surroundings surroundings) {
        super(surroundings, "restart");
    }

    @Override
    String change(Deployable workload, boolean force) {
        workload.check(command, workload.restart(force));
        return "Restarting %s.".formatted(workload.id());
    }
}
