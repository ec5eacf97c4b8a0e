package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.kind.KindClient;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * The workload for which an input is prepared, and the role that will own the result.
 *
 * @param id differs from the definition's for a copy in an environment
 */
public record Destination(
        Verb verb, MasterClient master, JobRunner jobs, Definition definition, String id, String role, boolean dryRun) {

    /** Returns the local path that a field of the task gives, relative to the definition's file. */
    public Path path(ObjectNode task, String field, String given) {
        try {
            if (given.isBlank()) {
                throw new InvalidPathException(given, "It is empty");
            }
            return directory().resolve(given).normalize();
        } catch (InvalidPathException e) {
            throw FailedException.refused(
                    "Invalid '%s' in '%s', line %d."
                            .formatted(
                                    field,
                                    definition.file(),
                                    definition.source().line(task, field)),
                    e.getReason() + ".",
                    "Name a local directory, such as \".\".");
        }
    }

    /** In a linked directory, {@code ..} is the parent of the link's target, as it is for every other program. */
    private Path directory() {
        var directory = Path.of(definition.file()).toAbsolutePath().resolveSibling("");
        try {
            return directory.toRealPath();
        } catch (IOException missing) {
            return directory;
        }
    }

    /** Returns the definition of the workload as it is stored, or an empty object for a new one. */
    JsonNode stored() {
        if (id.isEmpty()) {
            return Json.object();
        }
        var answer = KindClient.named(master, definition.kindName()).view(id, "definition");
        if (answer.notFound() || answer.invalid() || answer.conflict()) {
            return Json.object();
        }
        return answer.orFail("Cannot read '%s'.".formatted(id), "Retry.").json().path("definition");
    }
}
