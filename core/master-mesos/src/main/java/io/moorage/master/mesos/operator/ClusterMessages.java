package io.moorage.master.mesos.operator;

import static io.moorage.master.mesos.operator.OperatorMessages.held;
import static io.moorage.wire.Message.newMessage;
import static io.moorage.wire.StatusMessages.id;
import static io.moorage.wire.StatusMessages.time;

import io.moorage.api.Offer;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskStatus;
import io.moorage.endpoints.AgentMessages;
import io.moorage.endpoints.TaskDescription;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DrainInfo;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.history.RecordedTask;
import io.moorage.wire.KnownAgent;
import io.moorage.wire.Message;
import io.moorage.wire.OfferMessages;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.scheduler.FrameworkMessages;
import io.moorage.wire.scheduler.MasterFacts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Agents, frameworks and tasks as messages of Mesos' operator API, in answers and in events alike. */
final class ClusterMessages {
    private static final List<Message> CAPABILITIES = AgentMessages.CAPABILITIES.stream()
            .map(type -> newMessage("AgentInfo.Capability").set("type", type).build())
            .toList();

    private ClusterMessages() {}

    static Message agent(Cluster.Agent agent) {
        var drain = agent.admitted().drain();
        return newMessage("master.Response.GetAgents.Agent")
                .set(
                        "agent_info",
                        AgentMessages.info(
                                Optional.of(agent.admitted().id()), agent.live().info()))
                .set("active", agent.active())
                .set("deactivated", agent.admitted().deactivatedAt().isPresent())
                .set("version", MasterFacts.MESOS_VERSION)
                .set("pid", agent.pid())
                .set("registered_time", time(agent.admitted().since()))
                .set("reregistered_time", agent.reregistered().map(StatusMessages::time))
                .set("total_resources", ResourceMessages.shown(agent.total(), Optional.empty()))
                .set("allocated_resources", held(agent.usedByRole()))
                .set("offered_resources", held(agent.offeredByRole()))
                .set("capabilities", CAPABILITIES)
                .set("drain_info", drain.map(OperatorMessages::drain))
                .set("estimated_drain_start_time", drain.map(DrainInfo::since).map(StatusMessages::time))
                .build();
    }

    /** In answers. */
    static Message framework(ClusterState state, Cluster.Framework framework) {
        return description(state, framework)
                .set("unregistered_time", framework.decided().tornDownAt().map(StatusMessages::time))
                .set(
                        "offer_constraints",
                        FrameworkMessages.constraints(framework.decided().info()))
                .build();
    }

    /** In events, where Mesos leaves out what it has not heard of, and says that one has never left. */
    static Message toldFramework(ClusterState state, Cluster.Framework framework) {
        var constraints = FrameworkMessages.constraints(framework.decided().info());
        var past = framework.past();
        return description(state, framework)
                .set("registered_time", time(past.registered().orElse(Instant.EPOCH)))
                .set("reregistered_time", time(past.reregistered().orElse(Instant.EPOCH)))
                .set("unregistered_time", time(Instant.EPOCH))
                .set("offer_constraints", Optional.of(constraints).filter(some -> some.has("role_constraints")))
                .build();
    }

    private static Message.Builder description(ClusterState state, Cluster.Framework framework) {
        var decided = framework.decided();
        return newMessage("master.Response.GetFrameworks.Framework")
                .set("framework_info", FrameworkMessages.write(decided.id(), decided.info()))
                .set("active", framework.connected())
                .set("connected", framework.connected())
                .set("recovered", framework.recovered())
                .set("registered_time", framework.past().registered().map(StatusMessages::time))
                .set("reregistered_time", framework.past().reregistered().map(StatusMessages::time))
                .set(
                        "offers",
                        framework.offers().stream()
                                .flatMap(offer -> offer(state, offer).stream())
                                .toList())
                .set("allocated_resources", held(framework.usedByRole()))
                .set("offered_resources", held(framework.offeredByRole()));
    }

    /** None if its agent has just left. */
    private static Optional<Message> offer(ClusterState state, MadeOffer offer) {
        return state.agent(offer.agentId())
                .map(LiveAgent::info)
                .map(agent -> OfferMessages.write(
                        new Offer(
                                offer.id(),
                                offer.frameworkId(),
                                offer.agentId(),
                                agent.hostname(),
                                agent.ip(),
                                offer.role(),
                                offer.resources(),
                                agent.attributes(),
                                agent.domain(),
                                state.decided().maintenance().windowOf(agent)),
                        new ResourceMessages.Form(Optional.of(offer.role()), true),
                        agent.port()));
    }

    static Message task(RecordedTask task) {
        var newest = task.newestOfAgent();
        var message = newMessage("Task")
                .set("name", task.name())
                .set("task_id", id("TaskID", task.key().taskId()))
                .set("framework_id", id("FrameworkID", task.key().frameworkId()))
                .set("agent_id", id("AgentID", task.agentId()))
                .set("state", task.state().name())
                .set(
                        "resources",
                        ResourceMessages.write(
                                task.info().resources(), new ResourceMessages.Form(Optional.of(task.role()), true)))
                .set(
                        "statuses",
                        task.statuses().stream()
                                .map(ClusterMessages::pastStatus)
                                .toList())
                .set("status_update_state", newest.map(status -> status.state().name()))
                .set("status_update_uuid", newest.flatMap(TaskStatus::uuid).map(StatusMessages::uuid));
        return TaskDescription.describe(message, task.info()).build();
    }

    /** The master creates the status of an unreachable task at the moment when it removes the agent. */
    private static Message pastStatus(TaskStatus status) {
        return StatusMessages.write(
                status,
                new KnownAgent(
                        0,
                        status.reason()
                                .filter(StatusReason.AGENT_REMOVED::equals)
                                .map(removed -> status.timestamp())));
    }
}
