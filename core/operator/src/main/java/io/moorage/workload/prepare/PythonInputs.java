package io.moorage.workload.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import java.util.List;

/** What a Python lock depends on. The ID of the source bundle covers the role and the content of the files. */
@Internal
public record PythonInputs(String source, String requirements, String version, List<String> extras) {
    /** Reads the field {@code python} of a task. */
    public static PythonInputs of(JsonNode python) {
        var extras = python.path("extras");
        return new PythonInputs(
                python.path("source").asText(),
                python.isTextual()
                        ? python.asText()
                        : python.path("requirements").asText(),
                python.path("version").asText(""),
                extras.isTextual()
                        ? List.of(extras.asText())
                        : extras.valueStream().map(JsonNode::asText).toList());
    }

    /** Returns whether the field {@code python} names requirements and has no lock. */
    public static boolean needsLock(JsonNode python) {
        return python.isTextual() || (python.path("requirements").isTextual() && !python.hasNonNull("lock"));
    }
}
