package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import java.util.Optional;

/** Reads the parts of an uploaded archive, in a job. */
final class ArchiveReading {
    record Progress(Optional<JsonNode> request, boolean failed, String message, Optional<Child> job) {}

    private ArchiveReading() {}

    static Progress advance(Application definition, Context context, String token) {
        return new Progress(Optional.empty(), true, "Archives cannot be read.", Optional.empty());
    }
}
