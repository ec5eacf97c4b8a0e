package io.moorage.engine.command.tasks;

import io.moorage.api.AgentId;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskState;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.ToAgent.InputData.Availability;
import io.moorage.link.ToMaster;
import java.util.Optional;

/** Decides whether the master relays a request for a task's input. An agent can read only the inputs of its starting tasks. */
public record InputAccess(ClusterState state, AgentId requester, ToMaster.ReadInput request) {
    /** Returns READ if the master should request the {@link #input} from its agent, and otherwise the response. */
    public Availability availability() {
        var input = input();
        if (input.isEmpty()) {
            return Availability.RETRY; // The state with this launch may not be published yet.
        }
        return state.decided()
                        .agent(input.get().agentId())
                        .filter(agent -> agent.standing() == AdmittedAgent.Standing.ADMITTED)
                        .isPresent()
                ? Availability.READ
                : Availability.LOST;
    }

    public Optional<TaskFiles.Input> input() {
        return state.agent(requester)
                .map(agent -> agent.tasks().get(request.task()))
                .filter(task -> task.latest() == TaskState.TASK_STAGING || task.latest() == TaskState.TASK_STARTING)
                .flatMap(task -> task.info().files())
                .map(TaskFiles::inputs)
                .filter(inputs -> request.input() >= 0 && request.input() < inputs.size())
                .map(inputs -> inputs.get(request.input()));
    }
}
