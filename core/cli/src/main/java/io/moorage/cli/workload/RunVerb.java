package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Outage;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.compose.ComposeRun;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.PassedVariables;
import io.moorage.cli.workload.definition.VariableOptions;
import io.moorage.cli.workload.directory.DefinitionDirectory;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.cli.workload.kind.ChangeOptions;
import io.moorage.cli.workload.kind.Submission;
import io.moorage.cli.workload.local.PreparationJobs;
import io.moorage.cli.workload.prepare.Preparations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "run",
        description =
                "Run the services, jobs or other workloads defined in a file or directory and follow their progress.",
        footer = {
            "",
            "A definition with 'moorage: 1' is complete: an omitted field has its default, and an unchanged file changes nothing.",
            "In a directory and its subdirectories, every YAML or JSON file with 'moorage: 1' counts, except hidden ones. All are validated first, and then applied in the order of 'after', which may name another kind.",
            "A directory owns its workloads. It is identified by its git remote and path, or else by its host and path, and by the values of the variables in IDs.",
            "",
            "In the older syntax, a definition with 'kind' goes to the plugin that serves that kind.",
            "Without it, a definition with 'schedule' or 'parents' is a cron job, with 'tasks', 'array', 'matrix' "
                    + "or 'steps' a batch job, otherwise a service.",
            "With 'kind', the fields 'command', 'image', 'env' and 'workdir' mean the same in all three.",
            "A Compose file runs as a group of services; 'moor convert' prints their definitions.",
            "An existing service is updated; fields omitted from the file keep their values unless --replace is set.",
            "In an existing workflow, steps that have failed or not started are corrected, and earlier results are kept.",
            "A batch definition with 'parameters' is only stored; run it with 'moor batch dispatch'."
        })
public final class RunVerb extends AskingVerb {
    @Parameters(paramLabel = "FILE", description = "a JSON or YAML file, a directory, or - for standard input")
    private String file = "";

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Mixin
    private VariableOptions variables = new VariableOptions();

    @Option(names = "--dry-run", description = "validate, preview the changes and check for capacity; apply nothing")
    private boolean dryRun;

    @Option(names = "--check", description = "like --dry-run, but exit with 1 if anything would change")
    private boolean check;

    @Option(
            names = "--prune",
            description = "remove the directory's workloads that it no longer defines; keep their volumes")
    private boolean prune;

    @Option(
            names = "--source",
            paramLabel = "NAME",
            description = "identify the directory by this name, such as in a checkout without a git remote")
    private Optional<String> source = Optional.empty();

    @Option(names = "--replace", description = "reset service fields that the file omits to their defaults")
    private boolean replace;

    @Option(
            names = "--take-over",
            description = "let a directory or Compose file replace workloads that come from another source")
    private boolean takeOver;

    @Option(
            names = "--watch",
            paramLabel = "TIME",
            description =
                    "how long new instances of a service or pod must stay up (default: MOOR_WATCH, or 3s; 0s with 'moorage: 1' and a health check)")
    private Optional<String> watch = Optional.empty();

    private Optional<Map<String, String>> values = Optional.empty();

    public RunVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        values = variables.values();
        dryRun |= check;
        if (!file.equals("-") && !file.isEmpty() && Files.isDirectory(Path.of(file))) {
            return runDirectory(DefinitionDirectory.read(file, values.orElse(Map.of()), this::warn));
        }
        if (prune || source.isPresent()) {
            throw FailedException.usage(
                    "Cannot use '%s' with '%s'.".formatted(prune ? "--prune" : "--source", file),
                    "Only a directory owns workloads.",
                    "Name the directory, or leave out the flag.");
        }
        var compose = new ComposeRun(this, file, values.orElse(Map.of()), takeOver);
        var definitions = UserFile.read(file, text -> DefinitionFile.parse(file, text, values, this::warn, compose));
        if (options.force()
                && definitions.stream().allMatch(definition -> definition.has(Definition.Trait.CREATED_ONCE))) {
            throw FailedException.usage(
                    "Cannot use '--force' with '%s'.".formatted(file),
                    "The file defines a batch job, and batch jobs have no deployments.",
                    "Retry without --force.");
        }
        var sequence = sequence(definitions);
        if (!dryRun) {
            outage().bridge(() -> {
                compose.storeSecrets();
                return true;
            });
        }
        var results = dryRun
                ? sequence.submissions().stream().map(Submission::preview).toList()
                : sequence.apply();
        answer(
                results.size() == 1
                        ? results.getFirst()
                        : Json.object().arrayNode().addAll(results));
        return dryRun ? endPreview(definitions, sequence, results) : ExitCode.OK;
    }

    /** Prunes last, so that a failure leaves the old workloads in place. */
    private ExitCode runDirectory(DefinitionDirectory directory) throws InterruptedException {
        if (source.filter(String::isBlank).isPresent()) {
            throw FailedException.usage(
                    "Cannot run '%s'.".formatted(file), "The value of --source is empty.", "Specify a name.");
        }
        var owned = OwnedWorkloads.of(this, file, source, directory);
        directory.definitions().forEach(definition -> definition.json().put("source", owned.source()));
        var sequence = sequence(directory.definitions());
        var obsolete = prune || dryRun
                ? outage().bridge(() -> owned.obsolete(sequence.submissions()))
                : List.<OwnedWorkloads.Owned>of();
        if (prune || check) {
            directory
                    .skipped()
                    .requireUndefined(
                            obsolete.stream().map(OwnedWorkloads.Owned::id).toList());
        }
        var results = new ArrayList<>(
                dryRun
                        ? sequence.submissions().stream()
                                .map(Submission::preview)
                                .toList()
                        : sequence.apply());
        if (prune || check) {
            results.addAll(dryRun ? obsolete.stream().map(owned::preview).toList() : owned.prune(obsolete));
        }
        if (!prune && !obsolete.isEmpty()) {
            warn("The directory no longer defines %s. To remove, pass --prune."
                    .formatted(
                            obsolete.stream().map(OwnedWorkloads.Owned::label).collect(Collectors.joining(", "))));
        }
        answer(Json.object().arrayNode().addAll(results));
        return dryRun ? endPreview(directory.definitions(), sequence, results) : ExitCode.OK;
    }

    private ExitCode endPreview(List<Definition> definitions, RunSequence sequence, List<JsonNode> results) {
        boolean differs = results.stream()
                .anyMatch(result -> !result.path("exists").asBoolean()
                        || result.path("changed").asBoolean()
                        || !result.path("changes").isEmpty());
        // Only the master knows what an omitted field would change.
        if (!differs && results.stream().allMatch(result -> result.has("changed"))) {
            say("No changes.");
        } else if (definitions.stream().anyMatch(definition -> !definition.has(Definition.Trait.CREATED_ONCE))) {
            say("To apply: moor run " + file + variables.asArguments() + (replace ? " --replace" : "")
                    + (options.force() ? " --force" : "") + (prune ? " --prune" : "") + (takeOver ? " --take-over" : "")
                    + source.map(" --source '%s'"::formatted).orElse("") + sameMaster());
        }
        return (check && differs) || sequence.submissions().stream().anyMatch(Submission::neverFits)
                ? ExitCode.REFUSED
                : ExitCode.OK;
    }

    private Outage outage() {
        return new Outage(master(), Outage.SUBMIT_MAX, line -> warn(line.strip()));
    }

    private RunSequence sequence(List<Definition> definitions) throws InterruptedException {
        definitions.stream()
                .filter(definition -> definition.has(Definition.Trait.PASSES_VARIABLES))
                .forEach(definition ->
                        PassedVariables.expand(definition.json(), surroundings().environment(), this::warn));
        new Preparations(this, master(), new PreparationJobs(this, master()), dryRun, replace).resolve(definitions);
        return submissions(definitions);
    }

    private RunSequence submissions(List<Definition> definitions) {
        var watchTime = watchTime();
        master().get("/health"); // Without any master, the command fails at once.
        outage().bridge(() -> {
            definitions.forEach(definition ->
                    new HostWarnings(master()).of(definition.json()).forEach(this::warn));
            return true;
        });
        return RunSequence.of(
                this,
                definitions,
                new RunSequence.Flags(options, replace, takeOver, watchTime, values.orElse(Map.of())),
                outage());
    }

    private Optional<Duration> watchTime() {
        return watch.or(() -> surroundings().variable("MOOR_WATCH"))
                .map(text -> Words.parsedDuration(text)
                        .orElseThrow(() -> FailedException.usage(
                                "Invalid value for --watch or MOOR_WATCH: '%s'.".formatted(text),
                                "Expected a number followed by s, m or h.",
                                "moor run FILE --watch 10s")));
    }
}
