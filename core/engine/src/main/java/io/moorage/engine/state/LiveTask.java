package io.moorage.engine.state;

import io.moorage.api.AgentId;
import io.moorage.api.DrainConfig;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A task on an agent of this leader.
 *
 * @param role in which its framework holds its resources
 * @param latest the newest state that the agent told; a terminal one holds no resources
 * @param status the newest that was passed on to the framework, or how the task stood when its agent registered; absent before the first
 * @param acceptedByAgent whether the agent ever said that it has the task: if not, its loss is TASK_DROPPED, else TASK_GONE
 * @param runningSince when it started; absent until then
 */
public record LiveTask(
        TaskKey key,
        TaskInfo info,
        Role role,
        AgentId agentId,
        TaskState latest,
        Optional<TaskStatus> status,
        boolean acceptedByAgent,
        Optional<Instant> runningSince) {
    public LiveTask {
        runningSince = runningSince == null ? Optional.empty() : runningSince;
    }

    /** Returns the time for which it has run, which is the work that a restart repeats. */
    public long runMillis(Instant now) {
        return Math.max(0, Duration.between(runningSince.orElse(now), now).toMillis());
    }

    /** Returns whether its agent is killing it, or it has terminated. */
    public boolean ending() {
        return latest.terminal() || latest == TaskState.TASK_KILLING;
    }

    /** Returns whether the task only serves the agent's other tasks, as a log shipper does. */
    public boolean auxiliary() {
        return "true".equals(info.labels().get(DrainConfig.LAST_LABEL));
    }

    /** Returns whether the task is a reason to pay for a machine. No machine is rented for the others either. */
    public boolean keepsMachine() {
        return !auxiliary() && !info.resources().anyRevocable();
    }
}
