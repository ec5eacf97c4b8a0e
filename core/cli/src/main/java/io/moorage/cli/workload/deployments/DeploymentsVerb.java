package io.moorage.cli.workload.deployments;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.kind.KindClient;
import java.util.LinkedHashSet;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(name = "deployments", description = "List the deployments in progress.")
public final class DeploymentsVerb extends AskingVerb {
    public DeploymentsVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var json = Json.object();
        var rows = json.putArray("deployments");
        var table = new Table("WORKLOAD", "STATE", "STEP", "PROGRESS", "DEADLINE", "STARTED", "DEPLOYMENT");
        var failures = new LinkedHashSet<String>();
        for (var kind : KindClient.all(master(), loading -> {
            throw loading;
        })) {
            var steps = kind.entries("deployments");
            var own = json() && !steps.isEmpty() ? kind.output("deployments", "") : Optional.<ObjectNode>empty();
            rows.addAll(
                    own.map(output -> Json.elements(output.path("deployments"))).orElse(steps));
            for (var step : steps) {
                table.row(
                        step.path("workload").asText(),
                        step.path("state").asText(),
                        step.path("step").asText(),
                        step.path("progress").asText(),
                        ago(step.path("deadline")),
                        ago(step.path("startedAt")),
                        step.path("deployment").asText());
                step.optional("failure").ifPresent(failure -> failures.add(failure.asText()));
            }
        }
        answer(json);
        say(table.isEmpty() ? "No deployments in progress.\n" : table);
        failures.forEach(this::say);
        return ExitCode.OK;
    }
}
