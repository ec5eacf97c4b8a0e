package io.moorage.engine.effect;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.OperationState;
import io.moorage.api.PluginId;
import io.moorage.api.ResourceOperation;
import io.moorage.api.allocation.PlanFault;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.volume.DataLoss;
import io.moorage.engine.allocation.Snapshot;
import io.moorage.engine.explain.Explanation;
import io.moorage.link.ServiceUsers;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An order to the outside. */
public sealed interface Effect {
    /** Says this to an agent over the link of that session; void if the link is closed. */
    record SendToAgent(long session, ToAgent message) implements Effect {}

    /** Names the agents to ask about the withdrawals from this service that follow in the same turn. */
    record LimitWithdrawals(String service, ServiceUsers users) implements Effect {}

    /** The agent of this link is registered under that id. */
    record BindAgentLink(long session, AgentId agentId) implements Effect {}

    /** Closes a link after what was sent before. */
    record CloseAgentLink(long session, String sentence) implements Effect {}

    /** Tells a scheduler. */
    record SendToFramework(FrameworkId frameworkId, Incarnation incarnation, SchedulerEvent event) implements Effect {}

    /** Tells a scheduler of its offers; they are made readable by who sends them, not by the loop's cycle. */
    record SendOffers(FrameworkId frameworkId, Incarnation incarnation, UnrenderedOffers offers) implements Effect {}

    /** Wakes a plugin's scheduler at that time. */
    record SetTimer(PluginId pluginId, Incarnation incarnation, String name, Instant at) implements Effect {}

    record CancelTimer(PluginId pluginId, Incarnation incarnation, String name) implements Effect {}

    /** Answers an HTTP request that a plugin was asked. */
    record SendResponse(RequestId requestId, Response response) implements Effect {}

    /** Writes to a plugin's stream, sends its HTTP request or publishes its metrics. */
    record PluginIo(PluginId pluginId, Incarnation incarnation, IoCall call) implements Effect {}

    /** The command of this ticket took effect. */
    record Confirm(Ticket ticket) implements Effect {}

    /**
     * The answer to who asked with this ticket.
     *
     * @param left for the allocator that decides elsewhere to say on it why it left what it did; absent if there is nothing to ask it
     */
    record Explain(Ticket ticket, Explanation explanation, Optional<Snapshot> left) implements Effect {}

    /** The command of this ticket was refused. */
    record Refuse(Ticket ticket, RefusalCode code, String sentence, List<DataLoss> losses) implements Effect {
        public Refuse(Ticket ticket, RefusalCode code, String sentence) {
            this(ticket, code, sentence, List.of());
        }
    }

    /** A sentence for the operator's log and the event stream. */
    record Note(String sentence) implements Effect {}

    /** What became of an operation on resources, whoever asked for it and whether he is told or not; masters count them. */
    record OperationJudged(ResourceOperation operation, OperationState state) implements Effect {}

    /**
     * What became of asking the allocator that is not on the loop.
     *
     * @param offered rows that became offers
     * @param cut of these, because not all of it may be had any more
     * @param dropped rows that became none
     * @param failed why there was no plan, so that the bundled allocator decides for a while; empty if there was one
     */
    record PlanJudged(int offered, int cut, Map<PlanFault, Integer> dropped, Optional<String> failed)
            implements Effect {
        public PlanJudged {
            dropped = Map.copyOf(dropped);
        }
    }
}
