package io.moorage.cli.workload.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.importers.FileTemplate;
import io.moorage.cli.workload.importers.OlderKind;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.workload.spec.PythonSpec;
import io.moorage.workload.spec.ServicePaths;
import io.moorage.workload.spec.SharedFields;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Has the master convert the definitions of a file, and keeps what only the CLI reads: variables, directories and groups. */
final class FileConversion {
    /** The warnings about settings that have no effect in the older syntax. */
    private static final Pattern IGNORED = Pattern.compile("Unknown key|is ignored|case-sensitive");

    private final MasterClient master;
    private final FileTemplate template;
    private final Consumer<String> warnings;
    private final Map<String, KindClient> kinds = new HashMap<>();

    FileConversion(MasterClient master, FileTemplate template, Consumer<String> warnings) {
        this.master = master;
        this.template = template;
        this.warnings = warnings;
    }

    /** Returns the definitions for the new file. {@code lost} receives each setting that they lack. */
    List<JsonNode> run(Consumer<String> lost) {
        var unknown = template.withoutValue();
        var expected = convert(template.parse(
                unknown, warning -> (IGNORED.matcher(warning).find() ? lost : warnings).accept(warning)));
        expected.forEach(converted -> converted.lost().forEach(lost));
        var kept = new HashSet<>(unknown);
        var result = restore(expected, kept);
        for (var name : template.withValue()) {
            kept.add(name);
            var attempt = keeping(kept, unknown, expected);
            if (attempt.isEmpty()) {
                kept.remove(name);
            }
            result = attempt.orElse(result);
        }
        var text = result.stream().map(Json::compact).collect(Collectors.joining());
        Predicate<String> absent =
                name -> !text.contains("${var." + name + "}") && !text.contains("${var." + name + ":-");
        template.withValue().stream()
                .filter(absent)
                .forEach(name -> warnings.accept(
                        "The variable '%s' cannot be kept, and is replaced by its value.".formatted(name)));
        unknown.stream()
                .filter(absent)
                .forEach(name -> lost.accept(
                        "The variable '%1$s' cannot be kept. Pass its value with --var %1$s=VALUE.".formatted(name)));
        return result;
    }

    /** Returns the definitions with references to these variables, if filling those gives the expected result. */
    private Optional<List<JsonNode>> keeping(Set<String> kept, Set<String> unknown, List<Converted> expected) {
        try {
            var restored = restore(convert(template.parse(kept, repeated -> {})), kept);
            var filled = convert(restored.stream()
                    .map(definition -> template.parseRestored(definition, unknown))
                    .toList());
            var wanted = convert(restore(expected, unknown).stream()
                    .map(definition -> template.parseRestored(definition, unknown))
                    .toList());
            return Optional.of(restored).filter(any -> completes(filled).equals(completes(wanted)));
        } catch (InvalidTextException invalid) {
            return Optional.empty();
        } catch (FailedException failed) {
            if (failed.exitCode() == ExitCode.UNREACHABLE) {
                throw failed;
            }
            return Optional.empty();
        }
    }

    private static List<JsonNode> completes(List<Converted> all) {
        return all.stream().map(Converted::complete).toList();
    }

    private List<JsonNode> restore(List<Converted> all, Set<String> kept) {
        return all.stream()
                .map(converted -> template.restore(converted.definition(), kept))
                .toList();
    }

    private List<Converted> convert(List<Definition> definitions) {
        var all = definitions.stream().map(this::convert).toList();
        var services = definitions.stream()
                .filter(definition -> definition.kindName().matches("service|pod"))
                .map(Definition::id)
                .toList();
        for (int i = 0; i < all.size(); i++) {
            var definition = definitions.get(i);
            if (OlderKind.of(definition).isPresent() && definition.has(Definition.Trait.PATH_ID)) {
                GroupSettings.apply(
                        all.get(i).definition(),
                        definition.groups(),
                        path -> services.stream().anyMatch(id -> ServicePaths.covers(path, id)));
            }
        }
        return all;
    }

    private Converted convert(Definition definition) {
        var json = definition.json().deepCopy();
        var passed = definition.has(Definition.Trait.PASSES_VARIABLES) ? json.remove("passEnv") : null;
        // In the older syntax, the master reads only an environment that the CLI has resolved.
        var python = definition.notation() == OlderKind.BATCH ? json.remove(PythonSpec.NAME) : null;
        var directories = new HashMap<String, String>();
        for (var holder : definition.has(Definition.Trait.UPLOADS_FILES)
                ? Definition.localWorkdirs(json)
                : List.<ObjectNode>of()) {
            var path = holder.get(SharedFields.WORKDIR).asText();
            var standIn = BundleManifest.idOf(UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8))
                    .toString()
                    .replace("-", "")
                    .repeat(2));
            directories.put(standIn, path);
            holder.put(SharedFields.WORKDIR, standIn);
        }
        var kind = kinds.computeIfAbsent(
                definition.kindName(), name -> KindClient.named(master, name.equals("pod") ? "service" : name));
        var label = "%s, '%s'".formatted(definition.file(), definition.id());
        var remedy = template.withoutValue().isEmpty()
                ? "Fix the error above and retry."
                : "Fix the error above, or pass values for the variables with --var: %s."
                        .formatted(String.join(", ", template.withoutValue()));
        var response = Rejections.check(
                        kind.put("convert=true", json),
                        definition,
                        "Cannot convert '%s' from '%s'.".formatted(definition.id(), definition.file()),
                        remedy)
                .json();
        var converted = Converted.of(
                FileTemplate.replaceValues(response, value -> directories.getOrDefault(value, value)), label);
        if (python != null) {
            converted.definition().set(PythonSpec.NAME, python);
        }
        if (passed != null) {
            converted.definition().set("passEnv", passed);
        }
        return converted;
    }
}
