package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the images of a release and resolves its Python packages, in jobs. */
final class Preparations {
    record Input(ObjectNode part, Optional<JsonNode> earlier, Role role) {}

    enum State {
        RUNNING,
        DONE,
        FAILED
    }

    record Progress(Map<String, String> pins, State state, String message, Optional<Child> failedJob) {}

    private Preparations() {}

    static ObjectNode pinned(ObjectNode part, Optional<JsonNode> earlier, Map<String, String> pins) {
        return part;
    }

    static Progress advance(List<Input> parts, Map<String, String> pins, Context context, String token) {
        return new Progress(pins, State.DONE, "", Optional.empty());
    }
}
