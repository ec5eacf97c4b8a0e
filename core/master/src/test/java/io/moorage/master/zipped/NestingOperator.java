package io.moorage.master.zipped;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.FieldInfo;
import io.moorage.workload.operator.Operator;
import java.util.List;
import java.util.Map;

/** An operator whose definition lists its children. A plugin's zip serves the kind {@code installed}. */
public final class NestingOperator extends Operator<NestingOperator.Nest, NestingOperator.Status> {
    /** A definition. Each child has {@code kind} and {@code id}. */
    public record Nest(
            @FieldInfo("The children.") List<JsonNode> children,

            @FieldInfo(value = "Further empty children.", byDefault = "0")
            int padding,

            @FieldInfo(value = "Whether to take over existing workloads.", byDefault = "false")
            boolean takeOver) {}

    /** An empty status. */
    public record Status() {}

    public NestingOperator() {
        this("installed");
    }

    public NestingOperator(String kind) {
        super(kind, Nest.class, new Status());
    }

    @Override
    protected Status reconcile(Nest nest, Status status, Context context) {
        for (var json : nest.children()) {
            var child =
                    context.child(json.path("kind").asText(), json.path("id").asText(), json);
            if (nest.takeOver()) {
                context.takeOver(child);
            }
        }
        for (int i = 0; i < nest.padding(); i++) {
            context.child("bundled", "padding/p" + i, Map.of());
        }
        return status;
    }
}
