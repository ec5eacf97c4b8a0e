package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.TASKS;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;
import static io.moorage.protocol.StandbyMode.COPY;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.Field;
import java.time.Duration;
import java.util.Optional;

/** Agents and draining. */
public final class AgentApi {
    public static final Operation<Empty, Void> LIST_AGENTS = Operation.get("/agents", READ, "List the agents")
            .needs(TASKS)
            .onStandby(COPY)
            .returns(schema("AgentList"));

    public static final Operation<Empty, Void> GET_AGENT = Operation.get("/agents/{agentId}", READ, "Get an agent")
            .needs(TASKS)
            .onStandby(COPY)
            .returns(schema("AgentDetail"));

    public static final Operation<DrainRequest, Empty> DRAIN_AGENT = Operation.post(
                    "/agents/{agentId}/drain", WRITE, "Move all tasks off an agent")
            .accepts(DrainRequest.class)
            .commits();

    public static final Operation<Empty, Empty> DEACTIVATE_AGENT = Operation.post(
                    "/agents/{agentId}/deactivate", WRITE, "Stop offering an agent's resources")
            .accepts(Empty.class)
            .commits();

    public static final Operation<Empty, Empty> REACTIVATE_AGENT = Operation.post(
                    "/agents/{agentId}/reactivate", WRITE, "Offer an agent's resources again")
            .accepts(Empty.class)
            .commits();

    public static final Operation<Empty, Empty> MARK_AGENT_GONE = Operation.post(
                    "/agents/{agentId}/gone", WRITE, "Declare that an agent will never return")
            .accepts(Empty.class)
            .commits();

    public record DrainRequest(
            Optional<Boolean> markGone,

            @Field(value = "How long services may take to move. The default is 300.", acceptsNull = true)
            Optional<Duration> deadlineSeconds,

            @Field(acceptsNull = true) Optional<Duration> maxGracePeriodSeconds) {}

    private AgentApi() {}
}
