package io.moorage.master.history;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.state.ClusterState;

/** What operators hear of a released turn, as Mesos tells it. */
public sealed interface OperatorEvent {
    record TaskAdded(RecordedTask task) implements OperatorEvent {}

    /** @param state the newest that its agent told, which may be ahead of the status */
    record TaskUpdated(TaskKey task, TaskStatus status, TaskState state) implements OperatorEvent {}

    /** It came, or an operator's word on it has changed what is offered of it. */
    record AgentAdded(AgentId agentId, ClusterState after) implements OperatorEvent {}

    record AgentRemoved(AgentId agentId) implements OperatorEvent {}

    record FrameworkAdded(FrameworkId frameworkId, ClusterState after) implements OperatorEvent {}

    record FrameworkUpdated(FrameworkId frameworkId, ClusterState after) implements OperatorEvent {}

    record FrameworkRemoved(FrameworkId frameworkId, FrameworkInfo info) implements OperatorEvent {}
}
