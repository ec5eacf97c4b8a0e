package io.moorage.endpoints.logging;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the state changes of tasks, with IDs as fields. Enabled by JSON logs or a raised log level. */
public final class TaskStateLog {
    private static final Logger LOG = LoggerFactory.getLogger(TaskStateLog.class);

    private TaskStateLog() {}

    /** Logs a status. The component is {@code master} or {@code agent}, which share a log under {@code moor up}. */
    public static void log(String component, FrameworkId frameworkId, TaskStatus status) {
        if (!LOG.isDebugEnabled()) {
            return;
        }
        LOG.atDebug()
                .addKeyValue("component", component)
                .addKeyValue("task_id", status.taskId().value())
                .addKeyValue("framework_id", frameworkId.value())
                .addKeyValue("agent_id", status.agentId().map(AgentId::value).orElse(""))
                .addKeyValue(
                        "container_id",
                        status.container()
                                .map(container -> container.containerId().value())
                                .orElse(""))
                .addKeyValue("state", status.state())
                .addKeyValue("reason", status.reason().map(StatusReason::name).orElse(""))
                .log(
                        "Task '{}' is {}{}",
                        status.taskId().value(),
                        status.state(),
                        status.message().isEmpty() ? "." : ": " + status.message());
    }
}
