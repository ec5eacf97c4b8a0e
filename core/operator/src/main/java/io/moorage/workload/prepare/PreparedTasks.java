package io.moorage.workload.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Internal;
import io.moorage.api.bundle.BundleManifest;
import java.util.List;
import java.util.stream.Stream;

/** The places in a definition that can have inputs to prepare. */
@Internal
public final class PreparedTasks {
    /** A valid ID that names no bundle. */
    public static final String PLACEHOLDER = BundleManifest.idOf("0".repeat(64));

    private PreparedTasks() {}

    /** Returns the definition itself, and its steps, containers and components. */
    public static List<ObjectNode> of(ObjectNode definition) {
        return Stream.concat(
                        Stream.of(definition),
                        Stream.of("steps", "containers", "components")
                                .flatMap(field -> definition.path(field).valueStream()))
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast)
                .toList();
    }
}
