package io.moorage.cli.workload.deployments;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.kind.Release;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A command that holds back or continues a workload's next steps. */
public abstract class DeploymentControlVerb extends ChangingVerb {

    DeploymentControlVerb(Invocation invocation, String command) {
        super(invocation, command);
    }

    @Command(
            name = "promote",
            description =
                    "Accept a service's canaries and replace its other instances, or deploy an application's release to another.")
    public static final class Promote extends DeploymentControlVerb {
        @Option(names = "--to", paramLabel = "APPLICATION", description = "the application that gets the release")
        private Optional<String> to = Optional.empty();

        @Option(
                names = "--var",
                paramLabel = "NAME=VALUE",
                description = "a variable of the target application; may be repeated")
        private Map<String, String> variables = new TreeMap<>();

        @Option(names = "--prune", description = "remove the target's workloads that the release does not define")
        private boolean prune;

        public Promote(Invocation invocation) {
            super(invocation, "promote");
        }

        @Override
        JsonNode arguments() {
            var arguments = Json.object();
            to.ifPresent(target -> arguments.put("to", Release.applicationId(target)));
            variables.forEach(
                    (name, value) -> arguments.withObjectProperty("variables").put(name, value));
            return prune ? arguments.put("prune", true) : arguments;
        }
    }

    @Command(name = "pause", description = "Hold back a workload's update, runs or further tasks.")
    public static final class Pause extends DeploymentControlVerb {
        public Pause(Invocation invocation) {
            super(invocation, "pause");
        }
    }

    @Command(name = "resume", description = "Continue a paused workload, or a service's failed deployment.")
    public static final class Resume extends DeploymentControlVerb {
        public Resume(Invocation invocation) {
            super(invocation, "resume");
        }
    }
}
