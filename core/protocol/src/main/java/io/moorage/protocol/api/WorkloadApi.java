package io.moorage.protocol.api;

import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.Field;
import java.util.List;

/** The kinds of workloads. Plugins serve the workloads themselves. */
public final class WorkloadApi {
    public static final Operation<Empty, WorkloadCatalog> LIST_WORKLOAD_KINDS = Operation.get(
                    "/workloads", READ, "List the plugins' workload kinds and web UI tabs")
            .returns(WorkloadCatalog.class);

    public record WorkloadCatalog(
            List<WorkloadKind> kinds,
            List<PluginTab> pages,

            @Field("True while the lists may be incomplete.")
            boolean loading) {}

    public record WorkloadKind(String name, String plugin, String frameworkId) {}

    public record PluginTab(String plugin, String title, String path, List<String> paths) {}

    private WorkloadApi() {}
}
