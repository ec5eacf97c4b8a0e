package io.moorage.cli.workload.deployments;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.workload.service.Deployable;
import picocli.CommandLine.Command;

/** A command that controls the open deployment of an app or pod, and then follows it. */
public abstract class DeploymentControlVerb extends ChangingVerb {

    private final String pastTense;

    DeploymentControlVerb(Surroundings surroundings, String command, String pastTense) {
        super(surroundings, command);

        this.pastTense = pastTense;
    }

    @Override
    String change(Deployable workload, boolean force) {
        var open = workload.services()
                .deployment(workload.id())
                .orElseThrow(() -> FailedException.refused(
                        workload.cannot(command),
                        "It has no deployment in progress.",
                        "List the deployments with 'moor deployments'."));
        workload.check(command, workload.services().control(open, command, force));
        return "%s the deployment of %s.".formatted(pastTense, workload.id());
    }

    @Command(name = "promote", description = "Accept an app's canaries and replace its other instances.")
    public static final class Promote extends DeploymentControlVerb {
        public Promote(Surroundings surroundings) {
            super(surroundings, "promote", "Promoted");
        }
    }

    @Command(name = "pause", description = "Hold back a workload's update, runs or further tasks.")
    public static final class Pause extends DeploymentControlVerb {
        public Pause(Surroundings surroundings) {
            super(surroundings, "pause", "Paused");
        }
    }

    @Command(name = "resume", description = "Continue a paused workload, or a service's failed deployment.")
    public static final class Resume extends DeploymentControlVerb {
        public Resume(Surroundings surroundings) {
            super(surroundings, "resume", "Resumed");
        }
    }
}
