package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;
import static io.moorage.protocol.StandbyMode.COPY;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.Field;
import java.util.List;
import java.util.Map;

/** The resources that belong to no agent, such as license seats. */
public final class ClusterResourceApi {
    public static final Operation<Empty, ClusterResourceList> LIST_CLUSTER_RESOURCES = Operation.get(
                    "/cluster-resources", READ, "List the cluster resources")
            .needs(DECISIONS)
            .onStandby(COPY)
            .returns(ClusterResourceList.class);

    public static final Operation<ClusterResourceRequest, Empty> SET_CLUSTER_RESOURCE = Operation.put(
                    "/cluster-resources/{name}", WRITE, "Declare a cluster resource, or change its total")
            .accepts(ClusterResourceRequest.class)
            .commits();

    public static final Operation<Empty, Empty> REMOVE_CLUSTER_RESOURCE = Operation.delete(
                    "/cluster-resources/{name}", WRITE, "Remove a cluster resource")
            .or(409, "Tasks hold some of it.", schema("Message"))
            .commits();

    public record ClusterResourceList(List<ClusterResource> resources) {}

    public record ClusterResource(
            String name,
            double total,

            @Field("What tasks hold. It exceeds the total only after that was lowered.")
            double used,

            @Field("The part of `used` on each agent, by ID.")
            Map<String, Double> byAgent,

            @Field("The disconnected agents among those. They keep their part until they return or are marked gone.")
            List<String> disconnected) {}

    public record ClusterResourceRequest(double total) {}

    private ClusterResourceApi() {}
}
