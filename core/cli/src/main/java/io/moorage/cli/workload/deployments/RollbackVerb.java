package io.moorage.cli.workload.deployments;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "rollback", description = "Return a workload to an earlier configuration, overriding any deployment.")
public final class RollbackVerb extends ChangingVerb {
    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description = "number or version from 'moor history' (default: the last healthy configuration)")
    private Optional<String> to = Optional.empty();

    public RollbackVerb(Invocation invocation) {
        super(invocation, "rollback");
    }

    @Override
    JsonNode arguments() {
        var arguments = Json.object();
        to.ifPresent(version -> arguments.put("to", version));
        return arguments;
    }
}
