package io.moorage.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.cron.Jobs;
import io.moorage.cli.service.App;
import io.moorage.cli.service.Cluster;
import io.moorage.cli.service.FieldDiff;
import io.moorage.cli.service.Following;
import io.moorage.cli.service.Services;
import io.moorage.cli.service.Task;
import io.moorage.cli.text.Words;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "run",
        description = "Run the service or job defined in a file and follow its progress.",
        footer = {
            "",
            "A file with 'schedule' or 'parents' is a cron job, with 'tasks' or 'array' a batch job, "
                    + "otherwise a service.",
            "An existing service is updated; fields omitted from the file keep their values."
        })
final class RunVerb extends AskingVerb {
    @Parameters(paramLabel = "FILE", description = "a JSON file, or - for standard input")
    private String file = "";

    @Option(names = "--detach", description = "submit and return without waiting")
    private boolean detach;

    @Option(names = "--dry-run", description = "preview the changes and check for capacity without applying anything")
    private boolean dryRun;

    @Option(names = "--force", description = "override a deployment in progress")
    private boolean force;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "stop waiting after this long without progress (default: ${DEFAULT-VALUE})")
    private int timeoutSeconds = 60;

    RunVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() throws InterruptedException {
        JsonNode definition = Json.readFile(text(), file);
        if (BatchRun.takes(definition)) {
            return batch(definition);
        }
        if (isJob(definition)) {
            return runJob(new Jobs(master()), definition);
        }
        requireService(definition);
        MasterClient master = master();
        String id = absolute(definition.path("id").asText());
        Optional<App> current = new Services(master).app(id);
        return dryRun ? dryRun(master, id, definition, current) : start(master, id, definition, current);
    }

    private ExitCode batch(JsonNode definition) {
        if (force) {
            throw FailedException.usage(
                    "Cannot use '--force' with '%s'.".formatted(file),
                    "The file defines a batch job, and batch jobs have no deployments.",
                    "Retry without --force.");
        }
        var run = new BatchRun(this, master(), file);
        return dryRun ? run.dryRun(definition) : run.start(definition, detach, Duration.ofSeconds(timeoutSeconds));
    }

    private ExitCode start(MasterClient master, String id, JsonNode definition, Optional<App> current)
            throws InterruptedException {
        var services = new Services(master);
        Optional<String> never = Cluster.read(master).neverFits(merged(current, definition));
        try (var following = Following.of(master, id, this::say)) {
            Answer answer = current.isEmpty() ? services.create(definition) : services.update(id, definition, force);
            answer.orFail(
                    "Cannot deploy '%s' from '%s'.".formatted(id, file),
                    answer.conflict()
                            ? "Wait for the current deployment ('moor describe %s'), or override it with --force."
                                    .formatted(id)
                            : "Fix the file and retry.");
            say("%s %s.".formatted(current.isEmpty() ? "Created" : "Changed", id));
            if (never.isPresent()) {
                throw FailedException.refused(
                        "'%s' cannot be placed on any agent.".formatted(id),
                        never.get(),
                        "Request fewer resources and retry, or add a larger agent and the app will start automatically. To remove it, run 'moor rm %s'."
                                .formatted(id));
            }
            if (detach) {
                answer(services.app(id).map(App::json).orElse(answer.json()));
                say("Check progress with 'moor describe %s%s'.".formatted(id, sameMaster()));
                return ExitCode.OK;
            }
            App app = following.until(id, Duration.ofSeconds(timeoutSeconds));
            answer(app.json());
            say("%s is running: %d of %s%s."
                    .formatted(
                            id,
                            app.running(),
                            Words.count(app.instances(), "instance"),
                            app.checked() ? ", healthy" : ""));
            app.tasks().stream()
                    .filter(Task::running)
                    .flatMap(task -> task.url().stream())
                    .findFirst()
                    .ifPresent(this::say);
            return ExitCode.OK;
        }
    }

    private ExitCode dryRun(MasterClient master, String id, JsonNode definition, Optional<App> current) {
        List<FieldDiff.Entry> diff = FieldDiff.between(current.map(App::json).orElse(Json.object()), definition);
        Cluster cluster = Cluster.read(master);
        JsonNode wanted = merged(current, definition);
        Optional<String> never = cluster.neverFits(wanted);
        Optional<String> notNow = never.isPresent() ? never : cluster.doesNotFitNow(wanted);
        var json = Json.object().put("id", id).put("exists", current.isPresent());
        var changes = json.putArray("changes");
        diff.forEach(entry -> {
            var change = changes.addObject().put("field", entry.path());
            entry.before().ifPresent(before -> change.set("before", before));
            entry.after().ifPresent(after -> change.set("after", after));
        });
        json.put("replacesInstances", current.isPresent() && FieldDiff.replaces(diff));
        json.put("fits", notNow.isEmpty());
        notNow.ifPresent(reason -> json.put("whyNot", reason));
        answer(json);
        say("%s %s".formatted(current.isPresent() ? (diff.isEmpty() ? "=" : "~") : "+", id));
        diff.forEach(entry -> say("  %s %s: %s".formatted(entry.sign(), entry.path(), values(entry))));
        say(consequence(current, diff, wanted));
        notNow.ifPresent(reason ->
                say(never.isPresent() ? "Cannot be placed on any agent: " + reason : "Would have to wait: " + reason));
        current.filter(app -> app.explanation().waiting() > 0)
                .ifPresent(app -> app.explanation().sentences().forEach(this::say));
        say("To apply: moor run %s%s".formatted(file, sameMaster()));
        return ExitCode.OK;
    }

    private static String consequence(Optional<App> current, List<FieldDiff.Entry> diff, JsonNode wanted) {
        int instances = wanted.path("instances").asInt(1);
        if (current.isEmpty()) {
            return "Would start %s.".formatted(Words.count(instances, "instance"));
        }
        if (diff.isEmpty()) {
            return "No changes.";
        }
        if (FieldDiff.replaces(diff)) {
            return "Would replace %s.".formatted(Words.count(current.get().running(), "running instance"));
        }
        int more = instances - current.get().instances();
        return more > 0
                ? "Would start %d more; existing instances keep running.".formatted(more)
                : "Would stop %s.".formatted(Words.count(-more, "instance"));
    }

    private static String values(FieldDiff.Entry entry) {
        String before = entry.before().map(Json::compact).orElse("");
        String after = entry.after().map(Json::compact).orElse("");
        return before.isEmpty() ? after : after.isEmpty() ? before : before + " -> " + after;
    }

    private static JsonNode merged(Optional<App> current, JsonNode definition) {
        ObjectNode merged =
                current.map(app -> (ObjectNode) app.json().deepCopy()).orElse(Json.object());
        definition.properties().forEach(field -> merged.set(field.getKey(), field.getValue()));
        return merged;
    }

    private static boolean isJob(JsonNode definition) {
        return definition.has("schedule") || definition.has("parents");
    }

    private ExitCode runJob(Jobs jobs, JsonNode definition) {
        String name = definition.path("name").asText();
        if (dryRun) {
            throw FailedException.usage(
                    "Cannot preview the changes in '%s'.".formatted(file),
                    "The file defines a cron job, which --dry-run does not support.",
                    "Show the current job with 'moor jobs NAME'.");
        }
        jobs.put(definition).orFail("Cannot save job '%s' from '%s'.".formatted(name, file), "Fix the file and retry.");
        var job = jobs.get(name);
        answer(job.json());
        say("Saved job '%s'. %s".formatted(name, String.join(" ", job.sentences())));
        return ExitCode.OK;
    }

    private void requireService(JsonNode definition) {
        if (!definition.isObject() || !definition.path("id").isTextual()) {
            throw FailedException.usage(
                    "'%s' is not a service or job definition.".formatted(file),
                    definition.isArray()
                            ? "The file contains a list; 'moor run' accepts one definition per file."
                            : "A service is a JSON object with an \"id\", such as {\"id\": \"/web\", \"cmd\": \"...\"}.",
                    definition.isArray() ? "Put each definition in a separate file." : "Add an \"id\".");
        }
    }

    private String text() {
        try {
            return "-".equals(file)
                    ? new String(System.in.readAllBytes(), StandardCharsets.UTF_8)
                    : Files.readString(Path.of(file));
        } catch (NoSuchFileException absent) {
            throw FailedException.usage(
                    "File '%s' does not exist.".formatted(file),
                    "Looked in %s.".formatted(Path.of("").toAbsolutePath()),
                    "Specify a JSON file that defines a service or job.");
        } catch (IOException unreadable) {
            throw FailedException.usage(
                    "Cannot read '%s'.".formatted(file),
                    unreadable.toString(),
                    "Check the file's path and permissions.");
        }
    }

    private static String absolute(String id) {
        return id.startsWith("/") ? id : "/" + id;
    }
}
