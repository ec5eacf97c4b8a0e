package io.moorage.cli.workload.deployments;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.service.AppDeployment;
import io.moorage.cli.workload.service.Services;
import picocli.CommandLine.Command;

@Command(name = "deployments", description = "List the deployments in progress.")
public final class DeploymentsVerb extends AskingVerb {
    public DeploymentsVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        var deployments = new Services(master()).deployments();
        answer(Json.object().set("deployments", deployments));
        var table = new Table("APP", "STATE", "STEP", "PROGRESS", "DEADLINE", "STARTED", "DEPLOYMENT");
        for (var deployment : deployments) {
            for (var part : AppDeployment.parts(deployment)) {
                table.row(
                        part.json().path("app").asText(),
                        part.state(),
                        part.step() + "/" + part.json().path("totalSteps").asInt(),
                        part.progress(),
                        ago(part.json().path("deadline")),
                        ago(deployment.path("version")),
                        part.id());
            }
        }
        if (deployments.isEmpty()) {
            say("No deployments in progress.");
        } else {
            say(table);
        }
        deployments.findValuesAsText("failure").forEach(this::say);
        return ExitCode.OK;
    }
}
