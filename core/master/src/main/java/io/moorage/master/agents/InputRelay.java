package io.moorage.master.agents;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskState;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent.InputData;
import io.moorage.link.ToAgent.InputData.Availability;
import io.moorage.link.ToMaster;
import io.vertx.core.Future;
import java.util.Optional;

/** Relays task outputs between agents, bypassing the engine. An agent can read only the inputs of its starting tasks. */
record InputRelay(ClusterState state, AgentFiles files) {
    /** Returns a future that always succeeds. */
    Future<InputData> read(AgentId requester, ToMaster.ReadInput request) {
        var retry = new InputData(request.requestId(), Availability.RETRY, Blob.EMPTY);
        var input = declaredInput(requester, request).orElse(null);
        if (input == null) {
            return Future.succeededFuture(retry); // The state with this launch may not be published yet.
        }
        if (state.decided()
                .agent(input.agentId())
                .filter(agent -> agent.standing() == AdmittedAgent.Standing.ADMITTED)
                .isEmpty()) {
            return Future.succeededFuture(new InputData(request.requestId(), Availability.LOST, Blob.EMPTY));
        }
        return files.read(
                        input.agentId(),
                        request.task().frameworkId(),
                        input.taskId(),
                        TaskFiles.ARCHIVE,
                        request.offset(),
                        LinkProtocol.FILE_CHUNK_BYTES_MAX)
                .map(content -> InputData.of(request.requestId(), content))
                .otherwise(retry);
    }

    private Optional<TaskFiles.Input> declaredInput(AgentId requester, ToMaster.ReadInput request) {
        return state.agent(requester)
                .map(agent -> agent.tasks().get(request.task()))
                .filter(task -> task.latest() == TaskState.TASK_STAGING || task.latest() == TaskState.TASK_STARTING)
                .flatMap(task -> task.info().files())
                .map(TaskFiles::inputs)
                .filter(inputs -> request.input() >= 0 && request.input() < inputs.size())
                .map(inputs -> inputs.get(request.input()));
    }
}
