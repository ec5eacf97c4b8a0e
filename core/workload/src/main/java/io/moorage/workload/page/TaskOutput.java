package io.moorage.workload.page;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.TaskId;
import io.moorage.workload.json.JsonText;

/**
 * Where the console finds a task and its output.
 *
 * @param filePrefix what precedes {@code stdout} and {@code stderr} in the sandbox; usually empty
 * @since 0.6
 */
@Experimental(since = "0.6")
public record TaskOutput(TaskId taskId, AgentId agentId, String filePrefix) {
    public TaskOutput(TaskId taskId, AgentId agentId) {
        this(taskId, agentId, "");
    }

    ObjectNode toJson() {
        return JsonText.object()
                .put("taskId", taskId.value())
                .put("agentId", agentId.value())
                .put("filePrefix", filePrefix);
    }
}
