package io.moorage.cli.tasks.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.api.HistoryApi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A task of any framework, as the master knows it.
 *
 * @param framework its name, or its id where no more is known
 * @param host empty where no more is known
 * @param at when it came to be as it is; empty if it has not been heard of
 */
public record PlacedTask(
        String id,
        String frameworkId,
        String framework,
        String agentId,
        String host,
        String state,
        String at,
        String executorId) {

    /** All that the agents have now. */
    public static List<PlacedTask> live(MasterClient master) {
        JsonNode state = master.get("/moorage/v1/state")
                .orFail("Cannot read the cluster state.", "Run 'moor doctor' to diagnose the problem.")
                .json();
        var names = new HashMap<String, String>();
        for (JsonNode framework : Json.elements(state.path("frameworks"))) {
            names.put(framework.path("id").asText(), framework.path("name").asText());
        }
        var tasks = new ArrayList<PlacedTask>();
        for (JsonNode agent : Json.elements(state.path("agents"))) {
            for (JsonNode task : Json.elements(agent.path("tasks"))) {
                var frameworkId = task.path("frameworkId").asText();
                tasks.add(new PlacedTask(
                        task.path("id").asText(),
                        frameworkId,
                        names.getOrDefault(frameworkId, frameworkId),
                        agent.path("id").asText(),
                        agent.path("hostname").asText(),
                        word(task.path("state").asText()),
                        task.path("at").asText(""),
                        task.path("executorId").asText("")));
            }
        }
        return tasks;
    }

    /** One that runs, or that ended since this master began to lead. */
    public static Optional<PlacedTask> find(MasterClient master, String id) {
        var answer = master.get("/tasks?task_id=" + MasterClient.query(id));
        return answer.ok()
                ? Json.elements(answer.json().path("tasks")).stream()
                        .findFirst()
                        .map(task -> new PlacedTask(
                                task.path("id").asText(),
                                task.path("framework_id").asText(),
                                task.path("framework_id").asText(),
                                task.path("slave_id").asText(),
                                "",
                                word(task.path("state").asText()),
                                "",
                                task.path("executor_id").asText("")))
                : Optional.empty();
    }

    /** Converts a record of the task history. */
    public static PlacedTask of(HistoryApi.TaskRun run) {
        return new PlacedTask(
                run.id(),
                run.frameworkId(),
                run.frameworkId(),
                run.agentId(),
                run.hostname(),
                run.end().map(end -> word(end.state())).orElse("running"),
                run.end().map(HistoryApi.TaskEnd::at).orElse(run.launchedAt()).toString(),
                run.request().executorId().orElse(""));
    }

    /** Of a framework that keeps a record of its own. */
    public static PlacedTask ended(Sandbox sandbox, String state) {
        var framework = sandbox.frameworkId();
        return new PlacedTask(
                sandbox.taskId(), framework, framework, sandbox.agentId().orElse(""), "", state, "", "");
    }

    public ObjectNode json() {
        return Json.object()
                .put("id", id)
                .put("frameworkId", frameworkId)
                .put("framework", framework)
                .put("agentId", agentId)
                .put("host", host)
                .put("state", state)
                .put("at", at)
                .put("executorId", executorId);
    }

    private static String word(String state) {
        return state.replaceFirst("^TASK_", "").toLowerCase(Locale.ROOT);
    }
}
