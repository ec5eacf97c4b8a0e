package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.SecretRules;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The secrets that the tasks of a {@code moorage: 1} definition receive. Those of notifications and certificates are not among them,
 * because the masters always use their newest values. The definition need not be valid.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class SecretUses {
    private static final Pattern TAG = Pattern.compile("(?<!\\\\)(\\{\\{\\s*secret\\s+)([^\\s}]+)");
    private static final List<String> PARTS = List.of("containers", "steps", "components");

    private SecretUses() {}

    /** Returns the names as the masters list them, without a leading slash or a version. */
    public static SortedSet<String> names(JsonNode definition) {
        var names = new TreeSet<String>();
        renamed(definition, reference -> {
            names.add(listed(reference));
            return reference;
        });
        return names;
    }

    /**
     * Returns a copy that refers to these versions, as {@code NAME@N}. It leaves alone the references that have a version, and the
     * secrets that a field {@code secrets} follows.
     *
     * @param versions by the names that {@link #names} returns
     */
    public static JsonNode pin(JsonNode definition, Map<String, Integer> versions) {
        var followed = tasks(definition)
                .flatMap(task -> task.path("secrets").propertyStream())
                .map(entry -> listed(entry.getKey()))
                .collect(Collectors.toSet());
        return renamed(definition, reference -> {
            var name = listed(reference);
            var version = versions.get(name);
            return version == null
                            || followed.contains(name)
                            || SecretRules.version(reference).isPresent()
                    ? reference
                    : reference + "@" + version;
        });
    }

    private static JsonNode renamed(JsonNode definition, UnaryOperator<String> rename) {
        JsonNode copy = definition.deepCopy();
        for (var task : tasks(copy).toList()) {
            task.path("env").forEach(variable -> renameUse(variable, rename));
            var files = task.path("files");
            files.propertyStream().toList().forEach(file -> {
                var entry = file.getValue();
                replace(files, file.getKey(), text -> renameInTemplate(text, rename));
                if (entry.path("template").asBoolean(true)) {
                    replace(entry, "text", text -> renameInTemplate(text, rename));
                }
                renameUse(entry, rename);
            });
            task.path("models").forEach(model -> replace(model.path("token"), "secret", rename));
            replace(task.path("image"), "login", rename);
            replace(task.path("build"), "login", rename);
            var ofBuild = task.path("build").path("secrets");
            ofBuild.propertyStream().toList().forEach(secret -> replace(ofBuild, secret.getKey(), rename));
        }
        return copy;
    }

    /** Returns the definition, an engine's own template, and the parts of both. */
    private static Stream<JsonNode> tasks(JsonNode definition) {
        return Stream.of(definition, definition.path("template"))
                .flatMap(whole -> Stream.concat(
                        Stream.of(whole),
                        PARTS.stream().flatMap(field -> whole.path(field).valueStream())));
    }

    /** A version cannot be generated. */
    private static void renameUse(JsonNode use, UnaryOperator<String> rename) {
        var before = use.path("secret");
        replace(use, "secret", rename);
        if (use instanceof ObjectNode fields && !before.equals(use.path("secret"))) {
            fields.remove("generate");
        }
    }

    /** Replaces the name in each {@code {{secret NAME}}}. */
    static String renameInTemplate(String text, UnaryOperator<String> rename) {
        return TAG.matcher(text).replaceAll(tag -> Matcher.quoteReplacement(tag.group(1) + rename.apply(tag.group(2))));
    }

    private static void replace(JsonNode owner, String field, UnaryOperator<String> change) {
        if (owner instanceof ObjectNode fields && fields.path(field).isTextual()) {
            fields.put(field, change.apply(fields.path(field).asText()));
        }
    }

    private static String listed(String reference) {
        var name = SecretRules.withoutVersion(reference);
        return name.startsWith("/") ? name.substring(1) : name;
    }
}
