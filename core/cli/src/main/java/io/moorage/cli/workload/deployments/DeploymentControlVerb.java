package io.moorage.cli.workload.deployments;

import io.moorage.cli.client.Surroundings;
import picocli.CommandLine.Command;

/** A command that holds back or continues a workload's next steps. */
public abstract class DeploymentControlVerb extends ChangingVerb {

    DeploymentControlVerb(Surroundings surroundings, String command) {
        super(surroundings, command);
    }

    @Command(name = "promote", description = "Accept an app's canaries and replace its other instances.")
    public static final class Promote extends DeploymentControlVerb {
        public Promote(Surroundings surroundings) {
            super(surroundings, "promote");
        }
    }

    @Command(name = "pause", description = "Hold back a workload's update, runs or further tasks.")
    public static final class Pause extends DeploymentControlVerb {
        public Pause(Surroundings surroundings) {
            super(surroundings, "pause");
        }
    }

    @Command(name = "resume", description = "Continue a paused workload, or a service's failed deployment.")
    public static final class Resume extends DeploymentControlVerb {
        public Resume(Surroundings surroundings) {
            super(surroundings, "resume");
        }
    }
}
