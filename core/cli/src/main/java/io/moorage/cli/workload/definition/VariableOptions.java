package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.UserFile;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserText;
import io.moorage.workload.variables.Variables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The flags that fill the variables of a definition file. */
public final class VariableOptions {
    private static final int FILE_BYTES_MAX = 1 << 16;

    @Option(
            names = "--var",
            paramLabel = "NAME=VALUE",
            description = "the value of $${var.NAME} in the file; may be repeated")
    private List<String> assignments = new ArrayList<>();

    @Option(names = "--vars", description = "fill the file's variables from their defaults; implied by --var")
    private boolean enabled;

    @Option(
            names = "--var-file",
            paramLabel = "FILE",
            description =
                    "a YAML or JSON file of NAME: VALUE, such as one for each environment; may be repeated, and --var overrides it")
    private List<String> files = new ArrayList<>();

    /** Returns the values by name, or empty if no flag was given. The last value of a name wins. */
    public Optional<Map<String, String>> values() {

        var values = new HashMap<String, String>();
        files.forEach(file -> values.putAll(UserFile.read(file, VariableOptions::parse)));
        for (var assignment : assignments) {
            var parts = assignment.split("=", 2);
            if (parts.length < 2 || !Variables.NAME.matcher(parts[0]).matches()) {
                throw FailedException.usage(
                        "Invalid value for --var: '%s'.".formatted(parts[0]),
                        "Expected NAME=VALUE. A name has letters, digits, '_' and '-', and starts with a letter or '_'.",
                        "Example: --var TAG=1.4");
            }
            values.put(parts[0], parts[1]);
        }
        return enabled || !files.isEmpty() || !values.isEmpty() ? Optional.of(values) : Optional.empty();
    }

    /**
     * Returns the real paths of the named files, and of those for other environments. Such a file is beside a named one, has the same
     * extension, and sets only variables that the definitions or the named files have.
     */
    public List<Path> files(List<Definition> definitions) {
        var found = new TreeSet<Path>();
        var names = new HashSet<String>();
        try {
            for (var file : files) {
                if (Files.isRegularFile(Path.of(file))) {
                    found.add(Path.of(file).toRealPath());
                    names.addAll(namesIn(Path.of(file)));
                }
            }
            if (!found.isEmpty()) {
                Variables.references(definitions.stream()
                                .<JsonNode>map(one -> one.notation().withVariables(one))
                                .toList())
                        .forEach(reference -> names.add(reference.name()));
            }
            for (var named : List.copyOf(found)) {
                try (var beside = Files.list(named.resolveSibling(""))) {
                    beside.filter(file -> extension(file).equals(extension(named)))
                            .filter(file -> setsOnly(names, file))
                            .forEach(found::add);
                }
            }
        } catch (IOException reportedByTheUpload) {
            // The directory cannot be listed.
        }
        return List.copyOf(found);
    }

    private static boolean setsOnly(Set<String> names, Path file) {
        var own = namesIn(file);
        return !own.isEmpty() && names.containsAll(own);
    }

    /** Returns no names for a file of another kind. */
    private static Set<String> namesIn(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= FILE_BYTES_MAX
                    ? parse(UserText.decode(Files.readAllBytes(file))).keySet()
                    : Set.of();
        } catch (IOException | InvalidTextException other) {
            return Set.of();
        }
    }

    private static String extension(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("^[^.]*$|.*\\.", "");
    }

    /** Returns the same flags for a shell, each with a leading space. */
    public String asArguments() {
        return enabled && assignments.isEmpty() && files.isEmpty()
                ? " --vars"
                : arguments("--var-file", files) + arguments("--var", assignments);
    }

    private static String arguments(String flag, List<String> values) {
        return values.stream()
                .map(value -> " %s '%s'".formatted(flag, value.replace("'", "'\\''")))
                .collect(Collectors.joining());
    }

    /** JSON is read as YAML, which keeps the spelling of numbers. */
    private static Map<String, String> parse(String text) {
        var source = new SourceMap();
        var values = new HashMap<String, String>();
        for (var document : YamlReader.parseAll(text, source)) {
            if (!document.isObject()) {
                throw new InvalidTextException(1, "expected lines of the form 'NAME: VALUE'");
            }
            document.forEachEntry((name, value) -> {
                if (!Variables.NAME.matcher(name).matches() || !value.isTextual()) {
                    throw new InvalidTextException(
                            source.line(document, name),
                            "expected 'NAME: VALUE' with one value, or \"\" for an empty one; a name has letters, digits, '_' and '-'");
                }
                values.put(name, value.asText());
            });
        }
        if (!source.duplicates().isEmpty()) {
            var duplicate = source.duplicates().getFirst();
            throw new InvalidTextException(
                    duplicate.line(),
                    "'%s' is already set on line %d".formatted(duplicate.key(), duplicate.earlierLine()));
        }
        return values;
    }
}
