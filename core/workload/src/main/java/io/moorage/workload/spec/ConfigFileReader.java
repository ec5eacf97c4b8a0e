package io.moorage.workload.spec;

import io.moorage.api.ConfigFile;
import io.moorage.api.ConfigFileRules;
import io.moorage.api.FileTemplate;
import io.moorage.api.SecretReference;
import io.moorage.api.SecretRules;
import io.moorage.workload.json.Cursor;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The reader of {@code files}, which checks paths and templates against the rest of the specification. */
record ConfigFileReader(Cursor workload, TaskSpec spec, Predicate<String> launchVariables) {
    private static final Set<String> AGENT_VARIABLES =
            Set.of("MESOS_SANDBOX", "MESOS_TASK_ID", "MESOS_AGENT_ID", "MESOS_FRAMEWORK_ID", "MOORAGE_HOST_IP");

    SortedMap<String, ConfigFile> read() {
        var entries = workload.entries("files", ConfigFile.FILES_MAX);
        var files = new TreeMap<String, ConfigFile>();
        if (entries.isEmpty()) {
            return files;
        }
        // Each framework reads its own kinds of volumes, but all of them have this field.
        var volumes = workload.node().at("/container/volumes").findValuesAsText("containerPath");
        entries.forEach((path, entry) -> {
            ConfigFileRules.pathProblem(path, spec.image().isPresent(), entries.keySet(), volumes)
                    .ifPresent(problem -> entry.invalid("%s", problem));
            file(entry).ifPresent(file -> files.put(path, file));
        });
        var secrets = spec.secrets();
        int uses = secrets.env().size()
                + secrets.files().size()
                + (secrets.pull().isPresent() ? 1 : 0)
                + files.values().stream()
                        .mapToInt(file -> file.secrets().size())
                        .sum();
        ConfigFileRules.sizeProblem(files.values())
                .or(() -> SecretRules.countProblem(uses))
                .ifPresent(problem -> workload.invalidAt("files", "%s", problem));
        return files;
    }

    private Optional<ConfigFile> file(Cursor entry) {
        if (!entry.node().isObject()) {
            return entry.asText(ConfigFile.LENGTH_MAX).flatMap(text -> template(entry, text));
        }
        if (!entry.node().hasNonNull("text")) {
            entry.invalid("Must be text, or an object with 'text'.");
        }
        boolean template = entry.bool("template", true);
        var text = entry.text("text", ConfigFile.LENGTH_MAX).orElse("");
        entry.rejectUnknown();
        return template ? template(entry, text) : Optional.of(ConfigFile.literal(text));
    }

    private Optional<ConfigFile> template(Cursor entry, String text) {
        FileTemplate template;
        try {
            template = FileTemplate.parse(text);
        } catch (IllegalArgumentException invalid) {
            entry.invalid("%s", String.valueOf(invalid.getMessage()));
            return Optional.empty();
        }
        template.variables().stream()
                .flatMap(variable -> variableProblem(variable).stream())
                .findFirst()
                .ifPresent(problem -> entry.invalid("%s", problem));
        var secrets = new TreeMap<String, SecretReference>();
        for (var secret : template.secrets()) {
            var source = spec.secrets().sources().get(secret.alias());
            if (source == null) {
                entry.invalid(
                        "Line %d of the template uses an undefined secret. Add \"%s\": {\"source\": NAME} to 'secrets'.",
                        secret.line(), Cursor.shorten(secret.alias()));
                return Optional.empty();
            }
            secrets.put(secret.alias(), new SecretReference(source, Optional.empty()));
        }
        return Optional.of(new ConfigFile(text, true, secrets));
    }

    private Optional<String> variableProblem(FileTemplate.Variable variable) {
        var name = variable.name();
        var start = "Line %d of the template uses '%s', ".formatted(variable.line(), Cursor.shorten(name));
        var alias = spec.secrets().env().get(name);
        if (alias != null) {
            return Optional.of(start + "which holds a secret. Write {{secret %s}}.".formatted(Cursor.shorten(alias)));
        }
        return variable.fallback().isPresent()
                        || spec.env().containsKey(name)
                        || AGENT_VARIABLES.contains(name)
                        || launchVariables.test(name)
                ? Optional.empty()
                : Optional.of(start
                        + "which is not a variable of the task. Define it, or give a default as in {{NAME:-DEFAULT}}.");
    }
}
