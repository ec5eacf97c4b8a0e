package io.moorage.cli.workload.deployments;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.service.AppDeployment;
import picocli.CommandLine.Command;

@Command(name = "deployments", description = "List the deployments in progress.")
public final class DeploymentsVerb extends AskingVerb {
    public DeploymentsVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        var deployments = master().get("/v2/deployments?embed=moorage.progress")
                .orFail("Cannot list the deployments.", "Run 'moor doctor' to diagnose the problem.")
                .json();
        answer(Json.object().set("deployments", deployments));
        var table = new Table("APP", "STATE", "STEP", "PROGRESS", "DEADLINE", "STARTED", "DEPLOYMENT");
        for (var deployment : deployments) {
            var progress = deployment.path("moorage.progress");
            for (var app : progress.path("apps")) {
                var part = new AppDeployment(
                        Json.object().<ObjectNode>setAll((ObjectNode) progress).setAll((ObjectNode) app));
                table.row(
                        app.path("app").asText(),
                        part.state(),
                        part.step() + "/" + progress.path("totalSteps").asInt(),
                        part.progress(),
                        ago(app.path("deadline")),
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
