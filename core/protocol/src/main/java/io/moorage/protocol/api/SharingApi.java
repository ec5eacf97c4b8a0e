package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The shares of roles, the work that waits, and what the master does about it. */
public final class SharingApi {
    public static final int LIMIT_DEFAULT = 50;
    public static final int LIMIT_MAX = 500;

    private static final Parameter ROLE = Parameter.text("role", "A role, including its sub-roles.");

    public static final Operation<Empty, Shares> GET_SHARES = Operation.get(
                    "/shares", READ, "Get fair shares, waiting work and holds")
            .needs(DECISIONS)
            .with(
                    ROLE,
                    Parameter.integer("limit", "The length of each list.")
                            .with("minimum", 0)
                            .with("maximum", LIMIT_MAX)
                            .with("default", LIMIT_DEFAULT))
            .returns(Shares.class);

    public static final Operation<Empty, ShareHistory> GET_SHARE_HISTORY = Operation.get(
                    "/shares/history", READ, "Get the shares of the largest roles over time")
            .needs(LEADER)
            .with(ROLE, UsageApi.FROM, UsageApi.TO)
            .returns(ShareHistory.class);

    public record Shares(
            Instant at,

            @Field("The roles that use or wait for resources.")
            List<RoleShare> roles,

            int rolesInAll,

            @Field("The work that has waited longest comes first.")
            List<WaitingDemand> waiting,

            int waitingInAll,
            List<HeldResources> holds,
            int holdsInAll,

            @Field("Absent if the caller may not see the master's flags.")
            Optional<PreemptionFlags> preemption) {}

    /** A role together with its sub-roles. */
    public record RoleShare(
            String role,
            double weight,

            @Field("The largest fraction of any resource of the cluster that the role uses.")
            double share,

            @Field("The share that its weight, use and demand entitle it to.")
            double fairShare,

            long waitingTasks,
            @Field("What the waiting tasks need.") Map<String, Double> demanded,

            @Field("What is held for them, including what running tasks have yet to free.")
            Map<String, Double> held,

            @Field(
                    "As 'share', for revocable tasks. Absent if the role neither uses nor waits for revocable resources.")
            Optional<Double> revocableShare,

            @Field("Its fair part of the idle resources, as a fraction of the cluster. Absent with 'revocableShare'.")
            Optional<Double> fairRevocableShare) {}

    public record WaitingDemand(
            String frameworkId,
            @Field("The framework's name.") String framework,

            @Field("The workload, as its framework names it.")
            String id,

            String role,
            long tasks,

            @Field("Whether the tasks start at once or not at all.")
            boolean together,

            @Field("The total of all tasks.") Map<String, Double> resources,
            @Field("In the future during a backoff.") Instant since,

            @Field(
                    value = "What the master is doing, or why it does nothing.",
                    oneOf = {
                        "fits",
                        "holding",
                        "releasing",
                        "preempting",
                        "too-large",
                        "over-quota",
                        "blocked",
                        "at-fair-share",
                        "awaiting-turn",
                        "none"
                    })
            String remedy,

            @Field("The latest start, if every task in the way has a time limit.")
            Optional<Instant> expectedStart,

            String message,
            @Field("Empty if there is no advice.") String fix) {}

    public record HeldResources(
            String agentId,
            String hostname,
            String frameworkId,
            String role,

            @Field("The waiting workload, or the terminated task that is to be replaced.")
            String id,

            boolean replacement,
            Map<String, Double> resources,

            @Field("The running tasks that will free part of the resources.")
            int awaitedTasks) {}

    /** The flags that enable preemption. An absent one is off. */
    public record PreemptionFlags(Optional<Long> preemptAfterSeconds, Optional<Long> fairShareAfterSeconds) {
        public boolean enabled() {
            return preemptAfterSeconds.isPresent() || fairShareAfterSeconds.isPresent();
        }
    }

    public record ShareHistory(
            long stepSeconds,
            @Field("The recorded steps, in epoch seconds.") List<Long> times,

            @Field("The roles with the highest mean share, each without its sub-roles.")
            List<ShareLine> roles,

            int rolesInAll) {}

    public record ShareLine(
            String role,
            @Field("The mean share in each step.") List<Double> shares) {}

    private SharingApi() {}
}
