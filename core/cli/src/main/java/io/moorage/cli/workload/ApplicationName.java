package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workdir.Git;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.variables.Variables;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Derives the ID of an application from where its definitions come from. */
final class ApplicationName {
    static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");
    private static final int SLUG_LENGTH_MAX = 40;

    private ApplicationName() {}

    /** Appends the variables in IDs to a name, so that two sets of values have different owners whenever they have different workloads. */
    static String source(String name, List<Definition> definitions, Map<String, String> values) {
        var variables = new Variables(values);
        for (var definition : definitions) {
            JsonNode id = definition.notation().withVariables(definition).path("id");
            variables.substitute(Json.object().put(FieldTable.MARKER, 1).set("id", id));
        }
        var source = name
                + variables.usedInIds().entrySet().stream()
                        .map(variable -> " " + variable.getKey() + "=" + variable.getValue())
                        .collect(Collectors.joining());
        if (source.length() > Cursor.NAME_LENGTH_MAX) {
            var digest = " " + UUID.nameUUIDFromBytes(source.getBytes(StandardCharsets.UTF_8));
            source = source.substring(0, Cursor.NAME_LENGTH_MAX - digest.length()) + digest;
        }
        return source;
    }

    /** Returns a source itself if it is a valid ID, and otherwise its last two path segments with a hash. */
    static String of(String source) {
        return LABEL.matcher(source).matches()
                ? source
                : hashed(source.replaceFirst("^\\S*/(?=[^/\\s]+/)", ""), source);
    }

    /** Returns the ID for a plain file. A pipe has no name, so the IDs of its definitions identify it. */
    static String ofFile(AskingVerb verb, String file, List<Definition> definitions, Map<String, String> values) {
        var path = Path.of(file);
        if (file.equals("-") || file.matches("/dev/stdin|/(dev|proc/\\w+)/fd/\\d+") || !Files.isRegularFile(path)) {
            var ids = definitions.stream().map(Definition::id).sorted().toList();
            return hashed(ids.getFirst(), ids.toString());
        }
        var name = String.valueOf(path.getFileName());
        var origin = origin(verb, path.toAbsolutePath().resolveSibling(".")) + "/" + name;
        return hashed(name.replaceFirst("\\.\\w+$", ""), source(origin, definitions, values));
    }

    /** Returns the commit of the repository that has a file or directory. */
    static Optional<String> commit(AskingVerb verb, String file) {
        try {
            return file.equals("-")
                    ? Optional.empty()
                    : new Git(verb.invocation().environment(), verb::warn).commit(Path.of(file));
        } catch (IOException noRegularFile) {
            return Optional.empty();
        }
    }

    private static String hashed(String readable, String source) {
        var slug = readable.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        var hash = BundleManifest.digest(source.getBytes(StandardCharsets.UTF_8));
        return "%s-%.6s"
                .formatted(slug.substring(0, Math.min(slug.length(), SLUG_LENGTH_MAX)), hash)
                .replace("--", "-")
                .replaceFirst("^-", "");
    }

    /** Returns the name that a directory has in every clone of its repository, or else its host and path. */
    static String origin(AskingVerb verb, Path directory) {
        try {
            var origin = new Git(verb.invocation().environment(), verb::warn).origin(directory);
            if (!origin.startsWith("/") && !origin.equals(directory.toRealPath().toString())) {
                return origin;
            }
            return (Files.isReadable(HOST_NAME)
                            ? Files.readString(HOST_NAME).strip()
                            : InetAddress.getLocalHost().getHostName())
                    + ":" + origin;
        } catch (IOException e) {
            throw FailedException.usage(
                    "Cannot identify the directory '%s'.".formatted(directory),
                    e.toString(),
                    "Name it with --source NAME.");
        }
    }
}
