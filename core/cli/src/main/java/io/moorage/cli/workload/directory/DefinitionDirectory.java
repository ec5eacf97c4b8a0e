package io.moorage.cli.workload.directory;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.SubmissionOrder;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.workload.variables.Variables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The definitions in a directory and its subdirectories. A YAML or JSON file counts if it has {@code moorage: 1}, so code, Compose files
 * and variables can be there too. Hidden names and {@code node_modules} are skipped, and links are followed.
 *
 * @param definitions in the order of their dependencies
 */
public record DefinitionDirectory(List<Definition> definitions, SkippedFiles skipped) {
    /** Also matches a first line such as {@code moorage 1} or {@code moorage=1}, so that the typo is reported as an error. */
    private static final Pattern MARKER =
            Pattern.compile("(?m)(?:^[ \\t-]*|[{,]\\s*)[\"']?moorage[\"']?\\s*:|^moorage[^\\w\\n]{0,3}1[ \\t]*$");

    /** Returns the Compose file of a directory that has one, and no definitions. */
    public static Optional<String> composeFileInstead(String directory) {
        var compose = Stream.of("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml")
                .map(name -> Path.of(directory, name).normalize())
                .filter(Files::isRegularFile)
                .findFirst();
        try {
            for (var path :
                    compose.isEmpty() ? List.<Path>of() : new DefinitionFiles(Path.of(directory)).candidates()) {
                if (MARKER.matcher(DefinitionFiles.text(path)).find()) {
                    return Optional.empty();
                }
            }
            return compose.map(Path::toString);
        } catch (IOException reportedByRead) {
            return Optional.empty();
        }
    }

    public static DefinitionDirectory read(String directory, Map<String, String> values, Consumer<String> warnings) {
        var variables = new Variables(values);
        var definitions = new ArrayList<Definition>();
        SkippedFiles skipped;
        try {
            var files = new DefinitionFiles(Path.of(directory));
            skipped = new SkippedFiles(files, values);
            for (var path : files.candidates()) {
                var file = path.toString();
                var text = DefinitionFiles.text(path);
                var found = MARKER.matcher(text).find()
                        ? UserFile.read(file, valid -> DefinitionFile.parseNative(file, valid, variables, warnings))
                        : List.<Definition>of();
                definitions.addAll(found);
                if (found.isEmpty()) {
                    skipped.add(path, text, warnings);
                }
            }
        } catch (IOException unreadable) {
            throw FailedException.usage(
                    "Cannot read '%s'.".formatted(directory),
                    unreadable.toString(),
                    "Check the file's path and permissions.");
        }
        skipped.unread().ifPresent(why -> warnings.accept("Not read: " + why));
        if (definitions.isEmpty()) {
            throw FailedException.usage(
                    "Cannot run '%s'.".formatted(directory),
                    "The directory has no YAML or JSON file with 'moorage: 1'. Nothing was changed or pruned.",
                    "Name a file, create one with 'moor init' or 'moor convert', or remove workloads with 'moor rm'.");
        }
        variables
                .unused()
                .forEach(name -> warnings.accept("%s does not use the variable '%s'.".formatted(directory, name)));
        var sorted = SubmissionOrder.sort(
                definitions,
                (definition, cause) -> FailedException.usage(
                        "Cannot read '%s'.".formatted(definition.file()),
                        "Line %d: %s.".formatted(definition.line(), cause),
                        "Fix the file and retry."));
        return new DefinitionDirectory(sorted, skipped);
    }
}
