package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Consistency.TASKS;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;
import static io.moorage.protocol.StandbyMode.COPY;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The quotas, weights and priorities of roles. */
public final class RoleApi {
    public static final Operation<Empty, QuotaList> LIST_QUOTAS = Operation.get("/quota", READ, "List the quotas")
            .needs(TASKS)
            .onStandby(COPY)
            .returns(QuotaList.class);

    public static final Operation<Empty, Quota> GET_QUOTA = Operation.get("/quota/{role*}", READ, "Get a role's quota")
            .needs(TASKS)
            .onStandby(COPY)
            .returns(Quota.class);

    public static final Operation<QuotaRequest, Empty> SET_QUOTA = Operation.put(
                    "/quota/{role*}", WRITE, "Set a role's quota")
            .accepts(QuotaRequest.class)
            .or(409, "The guarantees would exceed the capacity, or a resource is unknown.", schema("Message"))
            .commits();

    public static final Operation<Empty, Empty> REMOVE_QUOTA =
            Operation.delete("/quota/{role*}", WRITE, "Remove a role's quota").commits();

    public static final Operation<Empty, WeightList> LIST_WEIGHTS = Operation.get(
                    "/weights", READ, "List the weights other than 1")
            .needs(DECISIONS)
            .onStandby(COPY)
            .returns(WeightList.class);

    public static final Operation<WeightRequest, Empty> SET_WEIGHT = Operation.put(
                    "/weights/{role*}", WRITE, "Set a role's weight")
            .accepts(WeightRequest.class)
            .commits();

    public static final Operation<Empty, Empty> REMOVE_WEIGHT = Operation.delete(
                    "/weights/{role*}", WRITE, "Reset a role's weight to 1")
            .commits();

    public static final Operation<Empty, PriorityList> LIST_PRIORITIES = Operation.get(
                    "/priorities", READ, "List the priorities")
            .needs(DECISIONS)
            .onStandby(COPY)
            .returns(PriorityList.class);

    public static final Operation<PriorityRequest, Empty> SET_PRIORITY = Operation.put(
                    "/priorities/{role*}", WRITE, "Set a role's priority")
            .accepts(PriorityRequest.class)
            .commits();

    public static final Operation<Empty, Empty> REMOVE_PRIORITY = Operation.delete(
                    "/priorities/{role*}", WRITE, "Remove a role's priority")
            .commits();

    static final String AMOUNTS = "an object that maps resource names to amounts";

    public record QuotaList(List<Quota> quotas) {}

    public record Quota(
            @Field(inline = true) QuotaUse use,
            @Field("Part of `consumed`.") Map<String, Double> offered,

            @Field("What revocable tasks hold. Not part of `consumed`.")
            Map<String, Double> revocableInUse) {}

    public record QuotaUse(
            String role, Map<String, Double> guarantees, Map<String, Double> limits, Map<String, Double> consumed) {}

    public record QuotaRequest(
            @Field(value = "If omitted, they stay as they are.", expected = AMOUNTS)
            Optional<Map<String, Double>> guarantees,

            @Field(value = "If omitted, they stay as they are.", expected = AMOUNTS)
            Optional<Map<String, Double>> limits,

            @Field("Allows guarantees above the capacity of the cluster, and resources that it does not know.")
            Optional<Boolean> force) {}

    public record WeightList(List<Weight> weights) {}

    public record Weight(String role, double weight) {}

    public record WeightRequest(double weight) {}

    public record PriorityList(List<Priority> priorities) {}

    public record Priority(String role, int priority, boolean preemptible) {}

    public record PriorityRequest(int priority, Optional<Boolean> preemptible) {}

    private RoleApi() {}
}
