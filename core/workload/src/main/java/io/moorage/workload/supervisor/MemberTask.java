package io.moorage.workload.supervisor;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.workload.LaunchedTask;
import io.moorage.workload.gang.Assignment;
import io.moorage.workload.mount.VolumeKey;
import java.util.List;
import java.util.Map;

/**
 * The stored record of a member's current task.
 *
 * @param name the member's name, such as {@code worker-0}
 * @param launch an ID that the tasks of one gang launch share
 * @param address see {@link Assignment#address}
 * @param bound whether the member has volumes
 * @param state TASK_KILLING from the moment that the scheduler decides to stop the task
 */
@Stable
public record MemberTask(
        TaskId taskId,
        AgentId agentId,
        String workload,
        String component,
        String name,
        String launch,
        String address,
        Map<String, String> location,
        boolean bound,
        TaskState state)
        implements LaunchedTask {
    public MemberTask {
        location = Map.copyOf(location);
    }

    static MemberTask staging(String workload, String launch, Assignment at) {
        var member = at.member();
        return new MemberTask(
                new TaskId("%s.%s.%s".formatted(workload, member.name(), launch)),
                at.agentId(),
                workload,
                member.component(),
                member.name(),
                launch,
                at.address(),
                at.location(),
                member.volumes().isPresent(),
                TaskState.TASK_STAGING);
    }

    MemberTask in(TaskState next) {
        return new MemberTask(taskId, agentId, workload, component, name, launch, address, location, bound, next);
    }

    boolean stopping() {
        return state == TaskState.TASK_KILLING;
    }

    @Experimental
    @Override
    public List<VolumeKey> namedVolumes() {
        return VolumeKey.in(location);
    }
}
