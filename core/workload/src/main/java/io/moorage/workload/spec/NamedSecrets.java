package io.moorage.workload.spec;

import io.moorage.api.ConfigFile;
import io.moorage.api.SecretRules;
import io.moorage.api.template.FileTemplate;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The reader of a task's secrets in the format {@code moorage: 1}, in which each use has the secret's own name as its alias. */
final class NamedSecrets {
    private final Values task;
    private final Map<String, String> sources = new HashMap<>();
    private final Set<String> generated = new HashSet<>();

    NamedSecrets(Values task) {
        this.task = task;
    }

    boolean canRestart() {
        return task.root().is("kind", "service");
    }

    SecretSpec read(Optional<Values> image) {
        var env = new HashMap<String, String>();
        task.objectByName("env").forEach((variable, use) -> {
            report(use, SecretRules.variableProblem(variable));
            env.put(variable, useOrGenerate(use));
        });
        var files = new HashMap<String, String>();
        task.objectByName("files").forEach((path, file) -> {
            if (file.has("secret")) {
                report(file, SecretRules.fileProblem(path, image.isPresent()));
                files.put(path, useOrGenerate(file));
                if (file.has("text") || file.has("onChange")) {
                    file.invalid(
                            "secret",
                            "Cannot be combined with 'text' or 'onChange'. To follow a secret, list it in 'secrets'.");
                }
            } else if (file.flag("generate")) {
                file.invalid("generate", "Needs 'secret', the name under which the value is stored.");
            } else if (file.flag("template")) {
                useInTemplate(file);
            }
        });
        var login = image.flatMap(fields -> fields.optionalText("login").map(name -> use(fields, name)));
        report(task, SecretRules.countProblem(env.size() + files.size() + (login.isPresent() ? 1 : 0)));
        return new SecretSpec(sources, env, files, login, reactions(env.values()), generated);
    }

    private void useInTemplate(Values file) {
        List<FileTemplate.Secret> secrets;
        try {
            secrets = FileTemplate.parse(file.optionalText("text").orElse("")).secrets();
        } catch (IllegalArgumentException invalid) {
            return; // ConfigFileReader reports it.
        }
        secrets.forEach(secret -> use(file, secret.alias()));
    }

    private Map<String, ConfigFile.OnChange> reactions(Collection<String> inVariables) {
        var reactions = new HashMap<String, ConfigFile.OnChange>();
        task.objectByName("secrets")
                .forEach((name, entry) -> OnChangeField.read(entry.cursor(), canRestart())
                        .ifPresent(reaction -> {
                            // A part of a workload inherits the entries of the secrets that only other parts use.
                            if (sources.containsKey(name)) {
                                report(entry, SecretRules.onChangeProblem(reaction, inVariables.contains(name), false));
                                report(entry, SecretRules.pinProblem(name, "onChange"));
                                reactions.put(name, reaction);
                            } else if (task.cursor().path().isEmpty()) {
                                entry.invalid(
                                        "",
                                        "No variable or file uses this secret. Add one, as in env: {KEY: {secret: %s}}.",
                                        Cursor.shorten(name));
                            }
                        }));
        return reactions;
    }

    private String useOrGenerate(Values at) {
        var name = use(at, at.text("secret"));
        if (at.flag("generate")) {
            report(at, SecretRules.pinProblem(name, "generate"));
            generated.add(name);
        }
        return name;
    }

    private String use(Values at, String name) {
        report(at, SecretRules.referenceProblem(name));
        sources.put(name, name);
        return name;
    }

    private static void report(Values at, Optional<String> problem) {
        problem.ifPresent(message -> at.invalid("", "%s", message));
    }
}
