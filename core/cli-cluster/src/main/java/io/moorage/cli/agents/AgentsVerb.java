package io.moorage.cli.agents;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.AgentRuntimes;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;

@Command(name = "agents", description = "List agents and their status.")
public final class AgentsVerb extends AskingVerb {
    public AgentsVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        JsonNode all = new Agents(master()).all();
        answer(all);
        List<JsonNode> agents = Json.elements(all.path("agents"));
        if (agents.isEmpty()) {
            say("No agents are registered. Start one with 'moor agent --master HOST:PORT'.");
            return ExitCode.OK;
        }
        var table = new Table("AGENT", "HOST", "STATE", "OFFERED", "TASKS", "SINCE", "RUNTIMES", "RECLAIM", "DISK");
        for (JsonNode agent : agents) {
            table.row(
                    agent.path("id").asText(),
                    agent.path("hostname").asText(),
                    state(agent) + maintained(agent),
                    agent.has("whyNotOffered") ? "no" : "yes",
                    agent.path("tasks").asText(),
                    ago(agent.path("since")),
                    AgentRuntimes.available(agent),
                    reclaim(agent.path("reclaim")),
                    new DiskText(agent.path("disk")).percent());
        }
        say((Object) table);
        printCustomResources(agents);
        if (agents.stream().anyMatch(MeshText::hasPlugin)) {
            say("");
            say((Object) MeshText.fetch(master(), "").table());
        }
        AgentRuntimes.warnings(agents).forEach(warning -> say("Warning: " + warning));
        return ExitCode.OK;
    }

    private void printCustomResources(List<JsonNode> agents) {
        var table = new Table("RESOURCE", "AGENT", "ALLOCATED", "TOTAL");
        for (JsonNode agent : agents) {
            for (JsonNode resource : agent.path("customResources")) {
                table.row(
                        resource.path("name").asText(),
                        agent.path("id").asText(),
                        Words.number(resource.path("used").asDouble()),
                        Words.number(resource.path("total").asDouble()));
            }
        }
        if (!table.isEmpty()) {
            say("");
            say((Object) table);
        }
    }

    private static String reclaim(JsonNode reclaim) {
        if (reclaim.isMissingNode()) {
            return "";
        }
        return reclaim.path("enabled").asBoolean() ? "on" : "off";
    }

    private String maintained(JsonNode agent) {
        return agent.has("maintenance")
                ? ", maintenance " + ago(agent.path("maintenance").path("start"))
                : "";
    }

    public static String state(JsonNode agent) {
        if (agent.has("drain")) {
            return agent.path("drain").path("state").asText().toLowerCase(Locale.ROOT);
        }
        if (agent.has("deactivatedAt")) {
            return "deactivated";
        }
        return agent.path("connected").asBoolean()
                ? "connected"
                : agent.path("standing").asText().equals("ADMITTED")
                        ? "disconnected"
                        : agent.path("standing").asText().toLowerCase(Locale.ROOT);
    }
}
