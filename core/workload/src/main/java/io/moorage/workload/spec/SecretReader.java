package io.moorage.workload.spec;

import io.moorage.api.ConfigFile;
import io.moorage.api.SecretRules;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The reader of a workload's secrets and their uses, which the readers of variables and volumes skip. */
final class SecretReader {
    private final Cursor workload;
    private final Map<String, String> sources = new HashMap<>();

    SecretReader(Cursor workload) {
        this.workload = workload;
    }

    /** Reads the secrets. {@code restarts} is whether the framework can restart tasks. */
    SecretSpec read(boolean hasImage, boolean customExecutor, boolean restarts) {
        var declared = workload.entries("secrets", SecretRules.USES_MAX);
        var onChange = new HashMap<String, ConfigFile.OnChange>();
        var generated = new HashSet<String>();
        declared.forEach((alias, entry) -> {
            var source = entry.requiredText("source", Cursor.NAME_LENGTH_MAX);
            if (!source.isEmpty()) {
                report(entry, SecretRules.referenceProblem(source));
            }
            OnChangeField.read(entry, restarts).ifPresent(reaction -> {
                report(entry, SecretRules.pinProblem(source, "onChange"));
                onChange.put(alias, reaction);
            });
            if (entry.bool("generate", false)) {
                report(entry, SecretRules.pinProblem(source, "generate"));
                generated.add(alias);
            }
            entry.rejectUnknown();
            sources.put(alias, source);
        });
        // Other readers have validated the enclosing fields, so they are read again only if they mention a secret.
        var container = mentionsSecret("container") ? workload.object("container") : Optional.<Cursor>empty();
        var spec = new SecretSpec(
                sources,
                variables(),
                container.map(at -> files(at, hasImage)).orElse(Map.of()),
                container.flatMap(at -> pull(at, hasImage)),
                onChange,
                generated);
        declared.forEach((alias, entry) -> Optional.ofNullable(onChange.get(alias))
                .flatMap(reaction ->
                        SecretRules.onChangeProblem(reaction, spec.env().containsValue(alias), customExecutor))
                .ifPresent(problem -> entry.invalidAt("onChange", "%s", problem)));
        report(
                workload,
                SecretRules.countProblem(
                        spec.env().size() + spec.files().size() + (spec.pull().isPresent() ? 1 : 0)));
        return spec.equals(SecretSpec.NONE) ? SecretSpec.NONE : spec;
    }

    private boolean mentionsSecret(String field) {
        var node = workload.node().path(field);
        return node.findValue("secret") != null || node.findValue("pullConfig") != null;
    }

    private Map<String, String> variables() {
        var aliases = new HashMap<String, String>();
        BiConsumer<String, Cursor> read = (name, entry) -> {
            if (entry.has("secret")) {
                report(entry, SecretRules.variableProblem(name));
                rejectBeside(entry, "value");
                aliases.put(name, alias(entry));
            }
        };
        if (workload.dialect() != Dialect.CHRONOS) {
            if (mentionsSecret("env")) {
                workload.entries("env", SpecLimits.ENV_MAX).forEach(read);
            }
        } else if (mentionsSecret("env")) {
            workload.invalidAt("env", "Use 'environmentVariables', with a 'name' and a 'secret' in each entry.");
        } else if (mentionsSecret("environmentVariables")) {
            workload.objects("environmentVariables", SpecLimits.ENV_MAX)
                    .forEach(entry -> read.accept(entry.get("name").asText(), entry));
        }
        return aliases;
    }

    private Map<String, String> files(Cursor container, boolean hasImage) {
        var aliases = new HashMap<String, String>();
        for (var entry : container.objects("volumes", SpecLimits.VOLUMES_MAX)) {
            if (entry.has("secret")) {
                var path = entry.text("containerPath", "", Cursor.VALUE_LENGTH_MAX);
                report(entry, SecretRules.fileProblem(path, hasImage));
                rejectBeside(entry, "hostPath", "persistent", "external");
                entry.get("mode"); // Accepted, but the file is always read-only.
                if (aliases.put(path, alias(entry)) != null) {
                    entry.invalidAt("containerPath", "Another secret has this path.");
                }
            }
        }
        return aliases;
    }

    private Optional<String> pull(Cursor container, boolean hasImage) {
        var docker = workload.dialect() == Dialect.CHRONOS ? Optional.of(container) : container.object("docker");
        var config = docker.flatMap(at -> at.object("pullConfig"));
        if (!hasImage) {
            config.ifPresent(at -> at.invalid("Pull credentials need an image."));
        }
        return config.map(this::alias);
    }

    private String alias(Cursor use) {
        var alias = use.requiredText("secret", Cursor.NAME_LENGTH_MAX);
        if (!alias.isEmpty() && !sources.containsKey(alias)) {
            use.invalid(
                    "References an undefined secret. Add \"%s\": {\"source\": NAME} to 'secrets'.",
                    Cursor.shorten(alias));
        }
        use.rejectUnknown();
        return alias;
    }

    private static void rejectBeside(Cursor use, String... fields) {
        Stream.of(fields)
                .filter(use.node()::hasNonNull)
                .forEach(field -> use.invalidAt(field, "Must not be combined with 'secret'."));
    }

    private static void report(Cursor at, Optional<String> problem) {
        problem.ifPresent(message -> at.invalid("%s", message));
    }
}
