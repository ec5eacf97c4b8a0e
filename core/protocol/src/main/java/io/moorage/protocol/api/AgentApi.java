package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.TASKS;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;
import static io.moorage.protocol.StandbyMode.COPY;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Agents and draining. */
public final class AgentApi {
    public static final Operation<Empty, Void> LIST_AGENTS = Operation.get("/agents", READ, "List the agents")
            .needs(TASKS)
            .onStandby(COPY)
            .with(Parameter.flag("brief", "Returns only the required fields of each agent."))
            .returns(schema("AgentList"));

    public static final Operation<Empty, Void> GET_AGENT = Operation.get("/agents/{agentId}", READ, "Get an agent")
            .needs(TASKS)
            .onStandby(COPY)
            .returns(schema("AgentDetail"));

    public static final Operation<DrainRequest, Empty> DRAIN_AGENT = Operation.post(
                    "/agents/{agentId}/drain", WRITE, "Move all tasks off an agent")
            .accepts(DrainRequest.class, LossRequest.BYTES_MAX)
            .or(409, LossRequest.REFUSAL, schema("Message"))
            .commits();

    public static final Operation<Empty, DrainPlan> GET_DRAIN_PLAN = Operation.get(
                    "/agents/{agentId}/drain-plan", READ, "Show what a drain would do, or still has to do")
            .needs(TASKS)
            .returns(DrainPlan.class);

    public static final Operation<Empty, Empty> DEACTIVATE_AGENT = Operation.post(
                    "/agents/{agentId}/deactivate", WRITE, "Stop offering an agent's resources")
            .accepts(Empty.class)
            .commits();

    public static final Operation<Empty, Empty> REACTIVATE_AGENT = Operation.post(
                    "/agents/{agentId}/reactivate", WRITE, "Offer an agent's resources again")
            .accepts(Empty.class)
            .commits();

    public static final Operation<LossRequest, Empty> MARK_AGENT_GONE = Operation.post(
                    "/agents/{agentId}/gone", WRITE, "Declare that an agent will never return")
            .accepts(LossRequest.class, LossRequest.BYTES_MAX)
            .or(409, LossRequest.REFUSAL, schema("Message"))
            .commits();

    public record DrainRequest(
            Optional<Boolean> markGone,

            @Field(value = "How long services may take to move. The default is 300.", acceptsNull = true)
            Optional<Duration> deadlineSeconds,

            @Field(acceptsNull = true) Optional<Duration> maxGracePeriodSeconds,
            @Field(LossRequest.LOSE) Optional<List<String>> lose) {}

    public record DrainPlan(
            boolean connected,
            List<DrainedTask> tasks,
            List<DrainedVolume> volumes,
            @Field("Sentences about what cannot move.") List<String> warnings) {}

    public record DrainedTask(
            String id,
            String frameworkId,
            String role,

            @Field(
                    value =
                            "The plugin of an asked task may let it finish or move it. A stopped one has a persistent volume. No other agent has room for a stranded one.",
                    oneOf = {"replaced", "stranded", "follows-volume", "asked", "stopped", "killed"})
            String outcome) {}

    public record DrainedVolume(
            NamedVolumeApi.NamedVolumeRow volume,
            Optional<String> targetAgentId,
            Optional<String> targetHostname,
            @Field("Why it cannot move now.") Optional<String> obstacle) {}

    private AgentApi() {}
}
