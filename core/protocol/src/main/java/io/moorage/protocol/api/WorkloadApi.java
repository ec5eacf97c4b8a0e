package io.moorage.protocol.api;

import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;

/** The kinds of workloads. Plugins serve the workloads themselves. */
public final class WorkloadApi {
    public static final Operation<Empty, Void> LIST_WORKLOAD_KINDS = Operation.get(
                    "/workloads", READ, "List the plugins' workload kinds and web UI tabs")
            .returns(schema("WorkloadCatalog"));

    private WorkloadApi() {}
}
