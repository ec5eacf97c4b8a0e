package io.moorage.master.mesos.operator;

import static io.moorage.wire.Message.newMessage;
import static io.moorage.wire.StatusMessages.id;

import io.moorage.api.FrameworkId;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.engine.state.VisibleStateApplier;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.history.OperatorEvent;
import io.moorage.master.mesos.FrameworkStreams;
import io.moorage.master.mesos.RecordStream;
import io.moorage.master.mesos.RecordStream.Spoken;
import io.moorage.wire.Encoding;
import io.moorage.wire.KnownAgent;
import io.moorage.wire.Message;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.scheduler.FrameworkMessages;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** One event for all operators who hear it, made readable when the first of them is told. */
final class SharedEvent {
    private final OperatorEvent operatorEvent;
    private final ClusterState after;
    private final ClusterHistory clusterHistory;
    private final Map<Encoding, Spoken> made = new EnumMap<>(Encoding.class);

    /** @param after the state once it has happened */
    SharedEvent(OperatorEvent operatorEvent, ClusterState after, ClusterHistory clusterHistory) {
        this.operatorEvent = operatorEvent;
        this.after = after;
        this.clusterHistory = clusterHistory;
    }

    /** Made anew for each who may not see all. */
    Spoken in(Encoding encoding, Sight sight) {
        return sight == Sight.ALL ? shared(encoding) : spoken(encoding, sight);
    }

    private synchronized Spoken shared(Encoding encoding) {
        return made.computeIfAbsent(encoding, other -> spoken(other, Sight.ALL));
    }

    private Spoken spoken(Encoding encoding, Sight sight) {
        return message(sight)
                .map(event -> Spoken.of(RecordStream.frame(encoding, event)))
                .orElse(Spoken.NOTHING);
    }

    /** None of what they may not see, and of what was gone again within its turn. */
    private Optional<Message> message(Sight sight) {
        return switch (operatorEvent) {
            case OperatorEvent.TaskAdded added ->
                sight.tasksInRole(
                                after,
                                added.task().key().frameworkId(),
                                added.task().role())
                        ? Optional.of(event("TASK_ADDED", "TaskAdded", "task", ClusterMessages.task(added.task())))
                        : Optional.empty();
            case OperatorEvent.TaskUpdated updated ->
                sight.task(after, updated.task()) ? Optional.of(message(updated)) : Optional.empty();
            case OperatorEvent.AgentAdded added ->
                Cluster.agent(added.after(), added.agentId(), sight, clusterHistory)
                        .map(agent -> event("AGENT_ADDED", "AgentAdded", "agent", ClusterMessages.agent(agent)));
            case OperatorEvent.AgentRemoved removed ->
                Optional.of(event("AGENT_REMOVED", "AgentRemoved", "agent_id", id("AgentID", removed.agentId())));
            case OperatorEvent.FrameworkAdded added ->
                framework("FRAMEWORK_ADDED", "FrameworkAdded", added.frameworkId(), added.after(), sight);
            case OperatorEvent.FrameworkUpdated updated ->
                framework("FRAMEWORK_UPDATED", "FrameworkUpdated", updated.frameworkId(), updated.after(), sight);
            case OperatorEvent.FrameworkRemoved removed ->
                sight.framework(removed.info())
                        ? Optional.of(event(
                                "FRAMEWORK_REMOVED",
                                "FrameworkRemoved",
                                "framework_info",
                                FrameworkMessages.write(removed.frameworkId(), removed.info())))
                        : Optional.empty();
        };
    }

    private Message message(OperatorEvent.TaskUpdated updated) {
        return of(
                "TASK_UPDATED",
                newMessage("master.Event.TaskUpdated")
                        .set("framework_id", id("FrameworkID", updated.task().frameworkId()))
                        .set(
                                "status",
                                StatusMessages.write(
                                        updated.status(),
                                        updated.status()
                                                .agentId()
                                                .map(agent -> FrameworkStreams.known(after, agent))
                                                .orElse(KnownAgent.UNKNOWN)))
                        .set("state", updated.state().name())
                        .build());
    }

    private Optional<Message> framework(String type, String member, FrameworkId id, ClusterState told, Sight sight) {
        var seen = VisibleStateApplier.apply(told, sight);
        return Cluster.framework(seen, id, clusterHistory)
                .map(framework -> event(type, member, "framework", ClusterMessages.toldFramework(seen, framework)));
    }

    private static Message event(String type, String member, String field, Message value) {
        return of(type, newMessage("master.Event." + member).set(field, value).build());
    }

    private static Message of(String type, Message member) {
        return newMessage("master.Event")
                .set("type", type)
                .set(type.toLowerCase(Locale.ROOT), member)
                .build();
    }
}
