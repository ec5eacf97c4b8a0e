package io.moorage.master.views;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.agents.AgentsVerb;
import io.moorage.cli.agents.DiskText;
import io.moorage.cli.agents.MeshText;
import io.moorage.cli.client.AgentRuntimes;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The output of {@code moor describe AGENT}. Usage and tasks are left out if the master does not report them. */
record AgentDescription(Verb verb, MasterClient master, JsonNode agent) {
    private static final int TASKS_MAX = 500;

    void print() {
        String filter = "agent=" + MasterClient.query(agent.path("id").asText());
        JsonNode usage =
                master.get("/moorage/v1/usage/top?by=agent&" + filter).json().at("/items/0");
        JsonNode tasks = master.get(
                        "/moorage/v1/lists/tasks?phase=active&sort=id&limit=%d&%s".formatted(TASKS_MAX, filter))
                .json();
        ObjectNode json = agent.deepCopy();
        if (usage.has("used")) {
            json.set("used", usage.path("used"));
            json.set("measuredTasks", usage.path("measuredTasks"));
        }
        if (tasks.has("items")) {
            json.set("activeTasks", tasks.path("items"));
        }
        verb.answer(json);
        printSummary();
        printResources(usage);
        printTasks(tasks);
    }

    private void printSummary() {
        verb.say(ControlCharacters.escapeLine(agent.path("hostname").asText()) + ": " + AgentsVerb.state(agent));
        field("id", agent.path("id").asText());
        field(
                "address",
                agent.has("ip")
                        ? agent.path("ip").asText() + ":" + agent.path("port").asText()
                        : "");
        if (MeshText.hasPlugin(agent)) {
            for (var member : MeshText.fetch(
                            master,
                            "?agent=" + MasterClient.query(agent.path("id").asText()))
                    .members()) {
                field("mesh", MeshText.paths(member));
                member.path("problems").forEach(problem -> field("warning", problem.asText()));
            }
        }
        field("connected", agent.path("connected").asBoolean() ? "yes" : "no");
        field("since", verb.ago(agent.path("since")));
        field("version", agent.path("version").asText());
        field("domain", agent.path("domain").asText());
        field("attributes", attributes());
        field("runtimes", AgentRuntimes.available(agent));
        agent.path("runtimes")
                .forEach(runtime -> field("warning", runtime.path("warning").asText()));
        field("reclaim", reclaim(agent.path("reclaim")));
        var disk = new DiskText(agent.path("disk"));
        disk.fileSystems().forEach(line -> field("disk", line));
        field("disk use", disk.kinds());
        field("cleanup", disk.cleanup());
        field("drain", agent.has("drain") ? drain(agent.path("drain")) : "none");
        field("waiting for", agent.at("/drain/waitsFor").asText());
        field("maintenance", agent.has("maintenance") ? verb.ago(agent.at("/maintenance/start")) : "");
        field("not offered", agent.path("whyNotOffered").asText());
        field("tasks", agent.path("tasks").asText());
    }

    private static String reclaim(JsonNode reclaim) {
        if (reclaim.isMissingNode()) {
            return "";
        }
        return reclaim.path("enabled").asBoolean()
                ? "on"
                : "off: " + reclaim.path("reason").asText();
    }

    private String attributes() {
        String text = agent.path("attributes")
                .propertyStream()
                .map(attribute ->
                        attribute.getKey() + ":" + attribute.getValue().asText())
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "none" : text;
    }

    private String drain(JsonNode drain) {
        return "%s, started %s%s"
                .formatted(
                        drain.path("state").asText().toLowerCase(Locale.ROOT),
                        verb.ago(drain.path("since")),
                        drain.path("markGone").asBoolean() ? ", then marked gone" : "");
    }

    private void printResources(JsonNode usage) {
        var names = new TreeSet<String>();
        agent.path("total").fieldNames().forEachRemaining(names::add);
        var table = new Table("RESOURCE", "TOTAL", "ALLOCATED", "USED", "RECLAIMED", "REVOCABLE");
        for (String name : names) {
            table.row(
                    name,
                    amount(name, agent.path("total").path(name)),
                    amount(name, agent.path("allocated").path(name)),
                    amountIn(usage.path("used"), name),
                    amountIn(agent.at("/reclaim/reclaimed"), name),
                    amountIn(agent.at("/reclaim/revocableInUse"), name));
        }
        print(table);
        int unmeasured =
                usage.path("tasks").asInt() - usage.path("measuredTasks").asInt();
        if (unmeasured > 0) {
            verb.say("Not measured: %s. The first measurement takes about 10 s."
                    .formatted(Words.count(unmeasured, "task")));
        }
    }

    private void printTasks(JsonNode page) {
        var table = new Table("TASK", "FRAMEWORK", "ROLE", "STATE", "CPUS", "MEMORY", "STARTED");
        for (JsonNode task : Json.elements(page.path("items"))) {
            table.row(
                    Task.name(task.path("id").asText()),
                    task.path("framework").asText(),
                    task.path("role").asText(),
                    task.path("status").asText() + (task.path("revocable").asBoolean() ? ", revocable" : ""),
                    amount("cpus", task.at("/resources/cpus")),
                    amount("mem", task.at("/resources/mem")),
                    verb.ago(task.path("startedAt")));
        }
        print(table);
        if (page.path("total").asInt() > TASKS_MAX) {
            verb.say("Showing %d of %d tasks. List all with 'moor ps --tasks'."
                    .formatted(TASKS_MAX, page.path("total").asInt()));
        }
    }

    private static String amountIn(JsonNode amounts, String resource) {
        return amounts.has(resource) ? amount(resource, amounts.path(resource)) : "";
    }

    private static String amount(String resource, JsonNode value) {
        return resource.equals("mem") || resource.equals("disk")
                ? Words.mebibytes(Math.round(value.asDouble() * 10) / 10.0)
                : Words.number(value.asDouble());
    }

    private void field(String label, String value) {
        if (!value.isEmpty()) {
            verb.say("  %-11s %s".formatted(label, ControlCharacters.escapeLine(value)));
        }
    }

    private void print(Table table) {
        if (!table.isEmpty()) {
            verb.say("");
            verb.say(table);
        }
    }
}
