package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Why work is waiting. */
public final class ExplainApi {
    private static final Parameter AGENT = Parameter.text("agent", "Considers only this agent.");
    private static final Parameter CPUS = Parameter.number("cpus", "CPUs per task.");
    private static final Parameter MEM = Parameter.number("mem", "MiB per task.");
    private static final Parameter DISK = Parameter.number("disk", "MiB per task.");
    private static final Parameter GPUS =
            Parameter.number("gpus", "GPUs per task. Specify other resources as `resource.NAME`.");
    private static final Parameter REVOCABLE = Parameter.flag("revocable", "Whether the task is revocable.");

    public static final Operation<Empty, OfferExplanation> EXPLAIN_FRAMEWORK = Operation.get(
                    "/explain/frameworks/{frameworkId}", READ, "Explain why a framework is not offered more")
            .with(AGENT, CPUS, MEM, DISK, GPUS, REVOCABLE, Parameter.text("role", ""))
            .returns(OfferExplanation.class);

    public static final Operation<Empty, OfferExplanation> EXPLAIN_ROLE = Operation.get(
                    "/explain/roles/{role*}", READ, "Explain why a role is not offered more")
            .with(AGENT, CPUS, MEM, DISK, GPUS, REVOCABLE)
            .returns(OfferExplanation.class);

    public static final Operation<Empty, WorkloadExplanation> EXPLAIN_WORKLOAD = Operation.get(
                    "/explain/workloads/{kind}/{workloadId*}", READ, "Explain the state of a workload of any kind")
            .needs(DECISIONS)
            .returns(WorkloadExplanation.class);

    public static final Operation<Empty, TaskFit> EXPLAIN_FIT = Operation.get(
                    "/explain/fit", READ, "Explain why no agent is large enough for a task")
            .needs(DECISIONS)
            .with(
                    CPUS,
                    MEM,
                    DISK,
                    GPUS,
                    Parameter.text("role", "`*` by default."),
                    Parameter.text("accepts", "A role whose resources the task may use. Can be repeated."),
                    Parameter.flag("now", "Considers only what is free now."))
            .returns(TaskFit.class);

    public record TaskFit(
            @Field("Absent if an agent is large enough or may be rented, and while the size of an agent is unknown.")
            Optional<String> cause) {}

    public record OfferExplanation(
            Instant at,
            List<Claimant> claimants,
            int claimantsInAll,

            @Field(value = "Set if no framework is subscribed to the role.", nullable = true)
            Optional<IdleRole> nobody) {}

    public record IdleRole(String sentence, List<RoleApi.QuotaUse> quotas) {}

    /** A framework in one of its roles. */
    public record Claimant(
            String frameworkId,
            String role,
            double share,
            double weight,
            int before,
            int wanting,
            int outstanding,
            int agents,
            AgentVerdicts offered,
            List<RuleVerdicts> refusals,
            List<RoleApi.QuotaUse> quotas,
            @Field(nullable = true) Optional<Starvation> starved,
            @Field("Recent offers.") List<OfferDecision> lately,

            @Field("The demands that have waited longest. Absent if the framework reports none.")
            Optional<List<SharingApi.WaitingDemand>> waiting) {}

    public record AgentVerdicts(int count, List<AgentVerdict> examples) {}

    public record RuleVerdicts(@Field(inline = true) AgentVerdicts agents, String rule) {}

    public record AgentVerdict(
            String agentId,
            String hostname,
            Map<String, Double> amounts,
            String sentence,
            @Field(schema = "Advice") List<JsonNode> advice) {}

    public record Starvation(String role, Instant since, int preempted, Instant at, String sentence) {}

    public record OfferDecision(Instant at, String kind, int count, String sentence) {}

    public record WorkloadExplanation(
            String kind,
            String id,
            String role,
            @Field("The status in the list of workloads.") String status,

            @Field("The most important cause comes first, and is the workload's message in the lists.")
            List<WorkloadCause> causes) {}

    public record WorkloadCause(
            @Field(oneOf = {"quota", "agent", "sharing", "offers", "status", "notification", "volume"})
            String type,

            String message,
            @Field("Empty if there is no advice.") String fix) {}

    private ExplainApi() {}
}
