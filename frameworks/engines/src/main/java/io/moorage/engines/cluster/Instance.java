package io.moorage.engines.cluster;

import io.moorage.api.AgentId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.engines.model.DemandCodes;
import io.moorage.engines.template.Supervisor;
import io.moorage.workload.LaunchedTask;
import io.moorage.workload.mount.VolumeKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A stored task that has not terminated.
 *
 * @param report the supervisor's latest report
 * @param since when the goal was set
 */
public record Instance(
        TaskId taskId, AgentId agentId, Launch launch, TaskState state, int report, Goal goal, Instant since)
        implements LaunchedTask {

    /** What the task should do. It only moves forward: DRAIN leaves time for the stop hook, and STOP does not. */
    public enum Goal {
        RUN,
        DRAIN,
        STOP
    }

    /**
     * The facts that are fixed at launch.
     *
     * @param elastic whether the instance was added on demand, and may leave by itself
     * @param address the variables through which other components reach the instance
     * @param location the agent's attributes that constraints compare
     * @param inputs digests of the settings and addresses that the instance was given
     * @param terms absent if an earlier release launched it from the older syntax
     */
    public record Launch(
            String cluster,
            String component,
            int index,
            boolean elastic,
            String ip,
            Map<String, String> address,
            Map<String, String> location,
            Map<String, String> inputs,
            Optional<Terms> terms) {
        public String name() {
            return component + "-" + index;
        }
    }

    /**
     * How a task and the scheduler communicate.
     *
     * @param mailbox whether the task receives updates
     * @param waits whether it starts its command only after an update, because it was launched before those in {@code after}
     * @param demandCodes the codes of its separate demands, if they stay the same while the workers change
     */
    public record Terms(boolean mailbox, boolean waits, Optional<DemandCodes> demandCodes) {}

    public boolean ready() {
        return goal == Goal.RUN && state == TaskState.TASK_RUNNING && Supervisor.ready(report);
    }

    public boolean pinned() {
        return ready() && report == Supervisor.PINNED;
    }

    boolean idle() {
        return ready() && report == Supervisor.IDLE;
    }

    Instance withStatus(TaskState nextState, int nextReport) {
        return new Instance(taskId, agentId, launch, nextState, nextReport, goal, since);
    }

    /** Returns this task as if it had been launched with other settings than the current ones. */
    Instance outdated() {
        var inputs = new HashMap<>(launch.inputs());
        inputs.put(launch.component(), "restart");
        var earlier = new Launch(
                launch.cluster(),
                launch.component(),
                launch.index(),
                launch.elastic(),
                launch.ip(),
                launch.address(),
                launch.location(),
                inputs,
                launch.terms());
        return new Instance(taskId, agentId, earlier, state, report, goal, since);
    }

    Instance withGoal(Goal next, Instant now) {
        return new Instance(taskId, agentId, launch, state, report, next, now);
    }

    @Override
    public List<VolumeKey> namedVolumes() {
        return VolumeKey.in(launch.location());
    }
}
