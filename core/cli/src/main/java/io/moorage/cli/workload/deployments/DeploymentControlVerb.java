package io.moorage.cli.workload.deployments;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.workload.service.App;
import io.moorage.cli.workload.service.Services;
import picocli.CommandLine.Command;

/** A command that controls an app's open deployment, and then follows it. */
public abstract class DeploymentControlVerb extends ChangingVerb {
    private final String command;
    private final String pastTense;

    DeploymentControlVerb(Surroundings surroundings, String command, String pastTense) {
        super(surroundings);
        this.command = command;
        this.pastTense = pastTense;
    }

    @Override
    String verb() {
        return command;
    }

    @Override
    Answer change(Services services, App app, boolean force) {
        return services.control(app, command, force);
    }

    @Override
    String done(App before) {
        return "%s the deployment of %s.".formatted(pastTense, before.id());
    }

    @Command(name = "promote", description = "Accept an app's canaries and replace its other instances.")
    public static final class Promote extends DeploymentControlVerb {
        public Promote(Surroundings surroundings) {
            super(surroundings, "promote", "Promoted");
        }
    }

    @Command(name = "pause", description = "Stop an app's deployment from replacing instances.")
    public static final class Pause extends DeploymentControlVerb {
        public Pause(Surroundings surroundings) {
            super(surroundings, "pause", "Paused");
        }
    }

    @Command(name = "resume", description = "Continue an app's paused or failed deployment.")
    public static final class Resume extends DeploymentControlVerb {
        public Resume(Surroundings surroundings) {
            super(surroundings, "resume", "Resumed");
        }
    }
}
