package io.moorage.cron.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.TaskId;
import java.util.Optional;

/**
 * The latest task of a run that is a batch job of one task.
 *
 * @param host the agent's hostname; empty if unknown
 */
public record RunTask(TaskId taskId, AgentId agentId, String host) {
    static Optional<RunTask> read(JsonNode json) {
        return json.optional("agentId")
                .map(agent -> new RunTask(
                        new TaskId(json.path("taskId").asText()),
                        new AgentId(agent.asText()),
                        json.path("host").asText()));
    }

    public void write(ObjectNode json) {
        json.put("taskId", taskId.value()).put("agentId", agentId.value()).put("host", host);
    }
}
