package io.moorage.cli.frameworks;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

@Command(name = "frameworks", description = "List frameworks with their allocated resources and outstanding offers.")
public final class FrameworksVerb extends AskingVerb {
    public FrameworksVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        Answer state = master().get("/moorage/v1/state?omitTasks=true")
                .orFail("Cannot list the frameworks.", "Run 'moor doctor' to diagnose the problem.");
        JsonNode frameworks = state.json().path("frameworks");
        answer(Json.object().set("frameworks", frameworks));
        var table = new Table(
                "NAME", "STATE", "ROLES", "TASKS", "CPUS", "MEM", "OFFERS", "CPUS OFFERED", "MEM OFFERED", "OLDEST");
        Json.elements(frameworks).forEach(framework -> row(table, framework));
        if (table.isEmpty()) {
            say("No frameworks are subscribed.");
        } else {
            say((Object) table);
        }
        return ExitCode.OK;
    }

    private void row(Table table, JsonNode framework) {
        List<JsonNode> roles = Json.elements(framework.path("roles"));
        table.row(
                framework.path("name").asText(),
                framework.path("connected").asBoolean() ? "connected" : "disconnected",
                roles.stream().map(JsonNode::asText).collect(Collectors.joining(",")),
                framework.path("tasks").asText(),
                amount(framework.path("used"), "cpus"),
                amount(framework.path("used"), "mem"),
                framework.path("offers").asText(),
                amount(framework.path("offered"), "cpus"),
                amount(framework.path("offered"), "mem"),
                Words.instant(framework.path("oldestOffer").asText())
                        .map(made -> Words.duration(Duration.between(made, now())))
                        .orElse("-"));
    }

    private static String amount(JsonNode amounts, String resource) {
        return Words.number(amounts.path(resource).asDouble());
    }
}
