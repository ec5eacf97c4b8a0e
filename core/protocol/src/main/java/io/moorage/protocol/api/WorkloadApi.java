package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.COMPUTE;
import static io.moorage.protocol.Permission.READ;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.protocol.Confidential;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.Field;
import java.util.List;
import java.util.Optional;

/** The kinds of workloads. Plugins serve the workloads themselves. */
public final class WorkloadApi {
    public static final Operation<Empty, WorkloadCatalog> LIST_WORKLOAD_KINDS = Operation.get(
                    "/workloads", READ, "List the plugins' workload kinds and web UI tabs")
            .returns(WorkloadCatalog.class);

    public static final int COMPARISON_BYTES_MAX = 4 << 20;

    public static final Operation<Comparison, Differences> COMPARE_DEFINITIONS = Operation.post(
                    "/differences", COMPUTE, "Describe the differences between two definitions")
            .needs(LEADER)
            .accepts(Comparison.class, COMPARISON_BYTES_MAX)
            .or(413, "The request exceeds 4 MiB.")
            .returns(Differences.class);

    public record Comparison(
            JsonNode before,
            JsonNode after,

            @Field("Whether the fields that `after` omits keep their values.")
            Optional<Boolean> partial,

            @Field("The list from `view=diff`, which also names the fields whose values the caller may not see.")
            Optional<List<String>> changed)
            implements Confidential {
        public Comparison {
            if (!before.isObject() || !after.isObject()) {
                throw new IllegalArgumentException("'before' and 'after' must be objects.");
            }
        }
    }

    public record Differences(
            @Field("The first fields and files, for a list of versions.")
            String summary,

            @Field("The first 5,000 lines of the text.") List<String> lines,
            @Field("The first 1,000.") List<FieldChange> changes,
            int omitted) {}

    public record FieldChange(
            String field,
            @Field(schema = "FieldValue") Optional<JsonNode> before,
            @Field(schema = "FieldValue") Optional<JsonNode> after,
            Optional<Integer> filesTotal,

            @Field("Those of an uploaded directory, if the caller may submit work in its role.")
            Optional<List<BundleApi.ChangedFile>> files) {}

    public record WorkloadCatalog(
            List<WorkloadKind> kinds,
            List<PluginTab> pages,

            @Field("True while the lists may be incomplete.")
            boolean loading) {}

    public record WorkloadKind(String name, String plugin, String frameworkId) {}

    public record PluginTab(String plugin, String title, String path, List<String> paths) {}

    private WorkloadApi() {}
}
