package io.moorage.batch.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.format.FieldTable;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a submitted definition as one job, or as the jobs of a workflow. */
public final class DefinitionReader {
    private DefinitionReader() {}

    /** Reads either syntax. */
    public static Result<List<JobDefinition>> read(JsonNode body) {
        return FieldTable.selects(body) ? JobFormatReader.read(body, JobFormatReader::read) : read(body, Set.of());
    }

    /** Reads a definition whose templates may use the given parameters. */
    static Result<List<JobDefinition>> read(JsonNode body, Set<String> parameters) {

        int bytes = body.toString().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > JobLimits.DEFINITION_BYTES_MAX) {
            return Result.refused(
                    Kind.INVALID,
                    "The job definition is too large: %d bytes (limit %d). Use one command with an 'array' of indices, or move large content into files.",
                    bytes,
                    JobLimits.DEFINITION_BYTES_MAX);
        }
        if (body.has("parameters")) {
            return Result.refused(
                    Kind.INVALID,
                    "A definition with 'parameters' cannot be run directly. Store it with 'moor run FILE' or PUT /moorage/v1/batch/_stored/ID.");
        }
        return body.has("steps")
                ? WorkflowReader.read(body, parameters)
                : JobReader.read(body, Optional.empty(), parameters).map(List::of);
    }
}
