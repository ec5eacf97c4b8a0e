package io.moorage.cli.workload.directory;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.cli.workload.importers.OlderKind;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.format.FieldTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The entries of a directory from which no definition is applied. A workload may be pruned only if none of them can define it. */
public final class SkippedFiles {
    private static final int NAMED_MAX = 5;
    private static final int IGNORED_BYTES_MAX = 1 << 20;
    private static final List<String> PROGRAM_KEYS =
            List.of("cmd", "args", "command", "container", "containers", "steps", "kind");

    private final Map<String, String> values;
    private final List<Path> ignored;
    private final Map<Path, String> unread;
    private final List<Definition> older = new ArrayList<>();

    SkippedFiles(DefinitionFiles files, Map<String, String> values) {
        this.values = values;
        ignored = files.ignored();
        unread = new TreeMap<>(files.unread());
    }

    /** Adds a YAML or JSON file that has no definition with {@code moorage: 1}. */
    void add(Path file, String text, Consumer<String> warnings) {
        List<JsonNode> documents;
        try {
            documents = DefinitionFile.documents(file.toString(), text, new SourceMap());
        } catch (InvalidTextException invalid) {
            if (mayHideDefinition(text)) {
                unread.put(file, "is not valid YAML or JSON");
            }
            return;
        }
        var found = parse(file, text).stream()
                .filter(definition -> !definition.id().isEmpty() && hasProgram(definition.json()))
                .toList();
        if (!found.isEmpty()) {
            older.addAll(found);
            warnings.accept(
                    "%1$s is skipped, because it lacks 'moorage: 1'. Convert it with 'moor convert %1$s', or run it separately."
                            .formatted(file));
        } else if (documents.stream().noneMatch(JsonNode::isContainerNode) && !hasOnlyComments(text)) {
            unread.put(file, "is empty or has no fields");
        } else if (documents.stream().anyMatch(SkippedFiles::resemblesDefinition)) {
            unread.put(file, "resembles a definition, but does not begin with 'moorage: 1'");
        }
    }

    /** Returns a sentence that names the entries that could not be read. */
    Optional<String> unread() {
        var named = unread.entrySet().stream()
                .limit(NAMED_MAX)
                .map(entry -> "'%s' %s".formatted(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining("; "));
        var more = unread.size() > NAMED_MAX ? "; and %d more".formatted(unread.size() - NAMED_MAX) : "";
        return Optional.of(named + more + ".").filter(any -> !unread.isEmpty());
    }

    /** Fails if a skipped entry defines one of these workloads, or might. */
    public void requireUndefined(List<String> ids) {
        if (ids.isEmpty()) {
            return;
        }
        refuse(older, ids, "lacks 'moorage: 1'", "Add that line, or delete the file.");
        unread().ifPresent(why -> {
            throw FailedException.refused(
                    "Cannot prune '%s', which a skipped file may still define.".formatted(String.join("', '", ids)),
                    why,
                    "Fix or delete what was skipped, or remove the workloads with 'moor rm'. Nothing was changed.");
        });
        for (var entry : ignored) {
            refuse(
                    definitionsIn(entry, true),
                    ids,
                    "is hidden or does not end in .yaml, .yml or .json",
                    "Rename or delete the file, or remove the workload with 'moor rm'.");
        }
    }

    private static void refuse(List<Definition> definitions, List<String> ids, String cause, String remedy) {
        for (var definition : definitions) {
            if (ids.stream().map(MasterClient::path).anyMatch(MasterClient.path(definition.id())::equals)) {
                throw FailedException.refused(
                        "Cannot prune '%s'.".formatted(definition.id()),
                        "'%s' still defines it, but %s.".formatted(definition.file(), cause),
                        remedy);
            }
        }
    }

    /** Searches an entry that does not count anyway, so errors are harmless. Dependencies and other checkouts are left out. */
    private List<Definition> definitionsIn(Path entry, boolean top) {
        try {
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                if (entry.endsWith(".git") || entry.endsWith("node_modules") || Files.exists(entry.resolve(".git"))) {
                    return List.of();
                }
                try (var entries = Files.list(entry)) {
                    return entries.flatMap(inner -> definitionsIn(inner, false).stream())
                            .toList();
                }
            }
            boolean searched = (top || DefinitionFiles.hasDefinitionName(entry))
                    && Files.isRegularFile(entry)
                    && Files.size(entry) <= IGNORED_BYTES_MAX;
            var text = searched ? DefinitionFiles.text(entry) : "";
            return text.contains(FieldTable.MARKER)
                    ? parse(entry, text).stream()
                            .filter(definition -> OlderKind.of(definition).isEmpty())
                            .toList()
                    : List.of();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private List<Definition> parse(Path file, String text) {
        try {
            return DefinitionFile.parse(file.toString(), text, Optional.of(values), warning -> {});
        } catch (InvalidTextException otherContent) {
            return List.of();
        }
    }

    /** Templates and other tools' dialects are invalid too, but lack the keys of a definition. An encrypted file may hide anything. */
    private static boolean mayHideDefinition(String text) {
        return text.indexOf('\0') >= 0 || (hasKey(text, "id") && hasKey(text, "kind") && !hasKey(text, "apiVersion"));
    }

    private static boolean hasKey(String text, String key) {
        return Pattern.compile("(?<![\\w.-])" + key + "[\"']?[ \\t]*:")
                .matcher(text)
                .find();
    }

    /** Unlike an empty file, which a failed generator leaves behind, such a file was written to define nothing. */
    private static boolean hasOnlyComments(String text) {
        return text.contains("#")
                && text.lines()
                        .map(String::strip)
                        .allMatch(line -> line.isEmpty() || line.equals("---") || line.startsWith("#"));
    }

    private static boolean hasProgram(JsonNode json) {
        return !json.has("apiVersion") && PROGRAM_KEYS.stream().anyMatch(json::has);
    }

    private static boolean resemblesDefinition(JsonNode document) {
        return document.isArray()
                ? document.valueStream().anyMatch(SkippedFiles::resemblesDefinition)
                : (document.path("id").isTextual() && hasProgram(document))
                        || document.findParents(FieldTable.MARKER).stream().anyMatch(inner -> inner.has("id"));
    }
}
