package io.moorage.workload.spec;

import io.moorage.api.ConfigFile;
import io.moorage.api.ConfigFileRules;
import io.moorage.api.SecretReference;
import io.moorage.api.SecretRules;
import io.moorage.api.template.FileTemplate;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The reader of {@code files}, which checks paths and templates against the rest of the specification. */
record ConfigFileReader(Cursor workload, TaskSpec spec, Predicate<String> launchVariables, boolean restarts) {

    SortedMap<String, ConfigFile> read() {
        // Marathon and Chronos ignore this key, so their definitions can have it for another purpose.
        if (workload.dialect() != Dialect.NATIVE && !workload.get("files").isObject()) {
            return new TreeMap<>();
        }
        // Each framework reads its own kinds of volumes, but all of them have this field.
        return read(
                workload.entries("files", ConfigFile.FILES_MAX),
                workload.node().at("/container/volumes").findValuesAsText("containerPath"));
    }

    SortedMap<String, ConfigFile> read(SortedMap<String, Cursor> entries, List<String> volumes) {
        var files = new TreeMap<String, ConfigFile>();
        if (entries.isEmpty()) {
            return files;
        }
        entries.forEach((path, entry) -> {
            ConfigFileRules.pathProblem(path, spec.image().isPresent(), entries.keySet(), volumes)
                    .ifPresent(problem -> entry.invalid("%s", problem));
            file(entry).ifPresent(file -> {
                ConfigFileRules.settingsProblem(file, spec.executor().isPresent())
                        .ifPresent(problem -> entry.invalid("%s", problem));
                files.put(path, file);
            });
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
            return entry.asText(ConfigFile.LENGTH_MAX).flatMap(text -> template(entry, text, Optional.empty()));
        }
        if (!entry.node().hasNonNull("text")) {
            entry.invalid("Must be text, or an object with 'text'.");
        }
        boolean template = entry.bool("template", true);
        var text = entry.text("text", ConfigFile.LENGTH_MAX).orElse("");
        var onChange = OnChangeField.read(entry, restarts).filter(given -> !(given instanceof ConfigFile.Nothing));
        entry.rejectUnknown();
        return template
                ? template(entry, text, onChange)
                : Optional.of(new ConfigFile(text, false, new TreeMap<>(), List.of(), onChange));
    }

    private Optional<ConfigFile> template(Cursor entry, String text, Optional<ConfigFile.OnChange> onChange) {
        FileTemplate template;
        try {
            template = FileTemplate.parse(text);
        } catch (IllegalArgumentException invalid) {
            entry.invalid("%s", String.valueOf(invalid.getMessage()));
            return Optional.empty();
        }
        TemplateVariables.problem(template, spec, launchVariables).ifPresent(problem -> entry.invalid("%s", problem));
        var secrets = new TreeMap<String, SecretReference>();
        for (var secret : template.secrets()) {
            if (!spec.secrets().sources().containsKey(secret.alias())) {
                entry.invalid(
                        "Line %d of the template uses an undefined secret. Add \"%s\": {\"source\": NAME} to 'secrets'.",
                        secret.line(), Cursor.shorten(secret.alias()));
                return Optional.empty();
            }
            secrets.put(secret.alias(), spec.secrets().reference(secret.alias()));
        }
        return Optional.of(new ConfigFile(text, true, secrets, template.services(), onChange));
    }
}
