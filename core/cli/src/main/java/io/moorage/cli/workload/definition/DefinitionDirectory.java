package io.moorage.cli.workload.definition;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.UserFile;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The definitions in a directory and its subdirectories. A YAML or JSON file counts if it has {@code moorage: 1}, so code, Compose files
 * and variables can be there too. Hidden names and {@code node_modules} are skipped.
 *
 * @param definitions in the order of their dependencies
 * @param environment the values of the variables in IDs, which tell apart the environments of one directory
 * @param skipped the definitions in the older syntax, which cannot record their directory
 */
public record DefinitionDirectory(
        List<Definition> definitions, Map<String, String> environment, List<Definition> skipped) {
    /** A larger file is data, because no request could carry it. */
    private static final long FILE_BYTES_MAX = 16 << 20;

    private static final Pattern MARKER = Pattern.compile("(?m)(?:^[ \\t-]*|[{,]\\s*)[\"']?moorage[\"']?\\s*:");
    private static final List<String> PROGRAM_KEYS =
            List.of("cmd", "args", "command", "container", "containers", "steps", "kind");

    public static DefinitionDirectory read(String directory, Map<String, String> values, Consumer<String> warnings) {
        var variables = new DefinitionVariables(values);
        var definitions = new ArrayList<Definition>();
        var skipped = new ArrayList<Definition>();
        try {
            for (var path : candidates(Path.of(directory))) {
                var file = path.toString();
                var bytes = Files.readAllBytes(path);
                var text = UserText.normalize(new String(bytes, UserText.charset(bytes)));
                var found = MARKER.matcher(text).find()
                        ? UserFile.read(file, valid -> DefinitionFile.parseNative(file, valid, variables, warnings))
                        : List.<Definition>of();
                definitions.addAll(found);
                if (found.isEmpty()) {
                    skipped.addAll(older(file, text, values, warnings));
                }
            }
        } catch (IOException unreadable) {
            throw FailedException.usage(
                    "Cannot read '%s'.".formatted(directory),
                    unreadable.toString(),
                    "Check the file's path and permissions.");
        }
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
        return new DefinitionDirectory(sorted, variables.usedInIds(), skipped);
    }

    /** Follows links to files, but not to directories. A broken link is an error, because its workload must not be pruned. */
    private static List<Path> candidates(Path directory) throws IOException {
        var files = new ArrayList<Path>();
        try (var entries = Files.list(directory)) {
            for (var entry : entries.sorted().toList()) {
                var name = entry.getFileName().toString();
                if (name.startsWith(".") || name.equals("node_modules")) {
                    continue;
                }
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    files.addAll(candidates(entry));
                } else if (name.matches("(?is).*\\.(ya?ml|json)")
                        && Files.size(entry) <= FILE_BYTES_MAX
                        && Files.isRegularFile(entry)) {
                    files.add(entry);
                }
            }
        }
        return files;
    }

    private static List<Definition> older(
            String file, String text, Map<String, String> values, Consumer<String> warnings) {
        List<Definition> found;
        try {
            found = DefinitionFile.parse(file, text, Optional.of(values), ignored -> {}).stream()
                    .filter(definition -> !definition.id().isEmpty()
                            && !definition.json().has("apiVersion")
                            && PROGRAM_KEYS.stream().anyMatch(definition.json()::has))
                    .toList();
        } catch (InvalidTextException otherContent) {
            return List.of();
        }
        if (!found.isEmpty()) {
            warnings.accept(
                    "%1$s is skipped, because it lacks 'moorage: 1'. Convert it with 'moor convert %1$s', or run it separately."
                            .formatted(file));
        }
        return found;
    }
}
