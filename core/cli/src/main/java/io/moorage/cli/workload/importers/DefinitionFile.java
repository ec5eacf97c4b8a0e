package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.DefinitionVariables;
import io.moorage.cli.workload.definition.NativeSyntax;
import io.moorage.cli.workload.definition.SubmissionOrder;
import io.moorage.cli.workload.definition.YamlReader;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.variables.Variables;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Extracts the definitions from a file's documents, lists, groups and API exports. */
public final class DefinitionFile {
    static final List<String> GROUP_MEMBERS = List.of("apps", "pods", "groups", "jobs", "*");
    static final List<String> GROUP_KEYS =
            List.of("id", "apps", "groups", "jobs", "*", "pods", "dependencies", "enforceRole", "version");

    /** Each member of a group gets a copy of its ID. */
    private static final int GROUP_ID_CHARS_MAX = 4096;

    /** Converts a file of another format. */
    @FunctionalInterface
    public interface Translator {
        /** Returns the definitions, with their lines added to {@code source}, or empty if the file has another format. */
        Optional<JsonNode> translate(List<JsonNode> documents, SourceMap source);
    }

    private final String file;
    private final Consumer<String> warnings;
    private final SourceMap source = new SourceMap();
    private final FieldCatalog catalog = new FieldCatalog(source, this::warn);
    private final List<Definition> definitions = new ArrayList<>();

    /** Has a copy of each definition that refers to variables, from before they were filled in. */
    private final IdentityHashMap<JsonNode, JsonNode> written = new IdentityHashMap<>();

    private final List<JsonNode> enclosingGroups = new ArrayList<>();

    private DefinitionFile(String file, Consumer<String> warnings) {
        this.file = file;
        this.warnings = warnings;
    }

    /**
     * Returns at least one definition, with each job after the jobs that it depends on.
     *
     * @throws InvalidTextException if the text is malformed or contains anything but definitions
     */
    public static List<Definition> parse(String file, String text, Consumer<String> warnings) {
        return parse(file, text, Optional.empty(), warnings);
    }

    /** The same, with the values of variables. If they are absent, references to variables are plain text in the older syntax. */
    public static List<Definition> parse(
            String file, String text, Optional<Map<String, String>> variables, Consumer<String> warnings) {
        return parse(file, text, variables, warnings, (documents, source) -> Optional.empty());
    }

    /** The same for a file that may need translation. The translator then handles the variables. */
    public static List<Definition> parse(
            String file,
            String text,
            Optional<Map<String, String>> variables,
            Consumer<String> warnings,
            Translator translator) {
        return new DefinitionFile(file, warnings).read(text, variables, translator);
    }

    /** Parses one file of a directory, whose files share their variables. Returns nothing unless it is in the format {@code moorage: 1}. */
    public static List<Definition> parseNative(
            String file, String text, Variables variables, Consumer<String> warnings) {
        var reader = new DefinitionFile(file, warnings);
        var documents = documents(file, text, reader.source);
        if (documents.stream().noneMatch(DefinitionFile::hasMarker)) {
            return List.of();
        }
        reader.reportDuplicates(true);
        reader.substitute(documents, variables, text);
        documents.forEach(document -> reader.collect(document, "", 1));
        for (var definition : reader.definitions) {
            if (OlderKind.of(definition).isPresent()) {
                throw new InvalidTextException(
                        definition.line(),
                        "the definition lacks 'moorage: 1', which a directory requires; see 'moor convert'");
            }
        }
        return reader.definitions;
    }

    /** Returns the documents of a JSON or YAML file. */
    public static List<JsonNode> documents(String file, String text, SourceMap source) {
        boolean json = UserJson.looksLikeJson(text) && !file.matches("(?i).*\\.ya?ml");
        return json ? UserJson.parseAll(text, source) : YamlReader.parseAll(text, source);
    }

    private static boolean hasMarker(JsonNode document) {
        return document.isArray()
                ? document.valueStream().anyMatch(DefinitionFile::hasMarker)
                : FieldTable.selects(document);
    }

    private void reportDuplicates(boolean fail) {
        for (var duplicate : source.duplicates()) {
            if (fail) {
                throw new InvalidTextException(
                        duplicate.line(),
                        "key '%s' is already set on line %d; combine the two, or separate definitions with '---'"
                                .formatted(duplicate.key(), duplicate.earlierLine()));
            }
            warn(
                    duplicate.line(),
                    "Duplicate key '%s' overrides the value on line %d."
                            .formatted(duplicate.key(), duplicate.earlierLine()));
        }
    }

    private void substitute(List<JsonNode> documents, Variables variables, String text) {
        variables.cautions(documents).forEach(caution -> warnings.accept(file + ": " + caution));
        if (text.contains("var.")) {
            documents.forEach(this::keepWritten);
        }
        documents.forEach(document -> DefinitionVariables.substitute(variables, document, source, text));
    }

    private void keepWritten(JsonNode node) {
        if (node.isArray()) {
            node.forEach(this::keepWritten);
        } else if (FieldTable.selects(node)) {
            written.put(node, node.deepCopy());
        }
    }

    private List<Definition> read(String text, Optional<Map<String, String>> values, Translator translator) {
        var documents = documents(file, text, source);
        reportDuplicates(documents.stream().anyMatch(DefinitionFile::hasMarker));
        var translated = translator.translate(documents, source);
        if (translated.isPresent()) {
            collect(translated.get(), "", 1);
            return List.copyOf(definitions);
        }
        var filled = documents.stream()
                .filter(document -> values.isPresent() || hasMarker(document))
                .toList();
        if (values.isEmpty()
                && documents.stream()
                        .filter(document -> !hasMarker(document))
                        .anyMatch(document -> Json.compact(document).contains("${var."))) {
            warnings.accept("%s is sent with its ${var.NAME} as text. To fill variables, pass --var or --vars."
                    .formatted(file));
        }
        var variables = new Variables(values.orElse(Map.of()));
        substitute(filled, variables, text);
        variables.unused().forEach(name -> warnings.accept("%s does not use the variable '%s'.".formatted(file, name)));
        documents.forEach(document -> collect(document, "", 1));
        if (definitions.isEmpty()) {
            throw new InvalidTextException(1, "the file is empty or defines no service or job");
        }
        return SubmissionOrder.sort(
                definitions, (definition, cause) -> new InvalidTextException(definition.line(), cause));
    }

    private void collect(JsonNode node, String group, int line) {
        if (node.isArray()) {
            node.forEach(element -> collect(element, group, line));
        } else if (!(node instanceof ObjectNode object)) {
            throw new InvalidTextException(line, "expected a JSON or YAML definition; 'moor init' writes one");
        } else if (FieldTable.selects(node)) {
            if (!group.isEmpty()) {
                throw new InvalidTextException(
                        line, "a group cannot contain the format 'moorage: 1'; write the full path in 'id'");
            }
            MixedSyntax.rejectOlderKind(object, source);
            definitions.add(
                    NativeSyntax.read(object, written.getOrDefault(object, MissingNode.getInstance()), file, source));
        } else if (node.path("kind").isTextual()) {
            // The output of 'moor describe -o json' wraps the definition.
            add(
                    node.has("components") && node.has("state") && node.get("definition") instanceof ObjectNode wrapped
                            ? wrapped.set("kind", node.get("kind"))
                            : object,
                    group);
        } else if (Stream.of("cmd", "args", "command", "container").anyMatch(node::has)) {
            add(object, group);
        } else if (node.path("app").isObject() && !node.has("id")) {
            catalog.checkKeys(node, List.of("app"), "");
            collect(node.get("app"), group, line);
        } else if (node.path("definition").isObject()) {
            collect(node.get("definition"), group, line);
        } else if (GROUP_MEMBERS.stream().anyMatch(node::has)) {
            collectGroup(node, group);
        } else {
            add(object, group);
        }
    }

    private void collectGroup(JsonNode group, String parent) {
        catalog.checkKeys(group, GROUP_KEYS, "");

        var path = resolve(parent, group.path("id").asText(""));
        if (path.length() > GROUP_ID_CHARS_MAX) {
            throw new InvalidTextException(
                    source.line(group, "id"),
                    "a group's ID is longer than %d characters".formatted(GROUP_ID_CHARS_MAX));
        }
        int depth = enclosingGroups.size();
        if (!group.path("dependencies").isEmpty() || group.path("enforceRole").asBoolean()) {
            var settings = Json.object().put("id", path);
            Stream.of("dependencies", "enforceRole")
                    .filter(group::hasNonNull)
                    .forEach(key -> settings.set(key, group.get(key)));
            enclosingGroups.add(settings);
        }
        for (var key : GROUP_MEMBERS) {
            var members = group.path(key);
            if (key.equals("groups")
                    && members.isArray()
                    && members.valueStream().allMatch(JsonNode::isObject)) {
                members.forEach(child -> collectGroup(child, path));
            } else if (group.hasNonNull(key)) {
                collect(members, path, source.line(group, key));
            }
        }
        enclosingGroups.subList(depth, enclosingGroups.size()).clear();
    }

    private void add(ObjectNode json, String group) {
        // The 'Service' and 'Pod' of a Kubernetes manifest are not ours.
        if (json.path("kind").isTextual() && !json.has("apiVersion")) {
            json.put("kind", json.get("kind").asText().toLowerCase(Locale.ROOT));
        }
        var kind = OlderKind.recognize(json);
        var definition = kind.read(json, file, source, List.copyOf(enclosingGroups));
        if (definition.has(Definition.Trait.PATH_ID) && json.has("revocable")) {
            warn(
                    source.line(json, "revocable"),
                    "'revocable' is ignored: services always run on regular resources. It applies to batch jobs, cron jobs and the workers of engines.");
            json.remove("revocable");
        }
        MixedSyntax.rejectImageSources(definition);
        MixedSyntax.misplacedKey(definition)
                .ifPresent(key -> warn(
                        source.line(json, key),
                        "This '%s' belongs to the format 'moorage: 1', but the definition is read in the older syntax. Add the line 'moorage: 1'."
                                .formatted(key)));
        catalog.apply(kind, json);
        IgnoredSettings.report(definition, this::warn);
        if (kind == OlderKind.POD && !enclosingGroups.isEmpty()) {
            warn(
                    definition.line(),
                    "A pod is submitted without its group's settings. Use PUT /v2/groups to apply them.");
        }
        if (definition.has(Definition.Trait.PATH_ID)) {
            if (!json.path("id").isTextual() || json.get("id").asText().isBlank()) {
                throw new InvalidTextException(definition.line(), "a service needs an 'id', such as \"/web\"");
            }
            if (!group.isEmpty()) {
                json.put("id", resolve(group, json.get("id").asText()));
            }
        } else if (kind == OlderKind.CRON && !OlderKind.isTriggered(json)) {
            throw new InvalidTextException(
                    definition.line(),
                    "a cron job needs 'schedule' or 'parents'; the schedule R1//P1D runs it once, now");
        } else if (kind == OlderKind.CRON
                && !json.path("parents").isEmpty()
                && !json.path("schedule").asText("").isEmpty()) {
            warn(source.line(json, "schedule"), "The 'schedule' is ignored because the job has 'parents'.");
        }
        definitions.add(definition);
    }

    private static String resolve(String group, String id) {
        return (id.startsWith("/") ? id : group + "/" + id.replaceFirst("^\\./", "")).replaceFirst("/$", "");
    }

    private void warn(int line, String message) {
        warnings.accept("%s, line %d: %s".formatted(file, line, message));
    }
}
