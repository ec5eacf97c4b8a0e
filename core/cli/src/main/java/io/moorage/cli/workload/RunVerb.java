package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.MasterDefaults;
import io.moorage.cli.client.Outage;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.compose.ComposeRun;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.DefinitionFile;
import io.moorage.cli.workload.definition.VariableOptions;
import io.moorage.cli.workload.kind.BundledKind;
import io.moorage.cli.workload.kind.ChangeOptions;
import io.moorage.cli.workload.kind.KindRun;
import io.moorage.cli.workload.kind.RunHooks;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;
import io.moorage.cli.workload.service.JointDeployment;
import io.moorage.cli.workload.service.Pod;
import io.moorage.workload.spec.SharedFieldsOptIn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "run",
        description = "Run the services, jobs or other workloads defined in a file and follow their progress.",
        footer = {
            "",
            "A definition with 'kind' goes to the plugin that serves that kind.",
            "Without it, a definition with 'schedule' or 'parents' is a cron job, with 'tasks', 'array', 'matrix' "
                    + "or 'steps' a batch job, otherwise a service.",
            "With 'kind', the fields 'command', 'image', 'env' and 'workdir' mean the same in all three.",
            "A Compose file runs as a group of services; --dry-run prints their definitions.",
            "An existing service is updated; fields omitted from the file keep their values unless --replace is set.",
            "In an existing workflow, steps that have failed or not started are corrected, and earlier results are kept.",
            "A batch definition with 'parameters' is only stored; run it with 'moor batch dispatch'."
        })
public final class RunVerb extends AskingVerb {
    @Parameters(paramLabel = "FILE", description = "a JSON or YAML file, or - for standard input")
    private String file = "";

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Mixin
    private VariableOptions variables = new VariableOptions();

    @Option(names = "--dry-run", description = "validate, preview the changes and check for capacity; apply nothing")
    private boolean dryRun;

    @Option(names = "--replace", description = "reset service fields that the file omits to their defaults")
    private boolean replace;

    @Option(names = "--take-over", description = "let a Compose file replace services that come from another source")
    private boolean takeOver;

    @Option(
            names = "--watch",
            paramLabel = "TIME",
            description = "how long new instances of a service or pod must stay up (default: MOOR_WATCH, or 3s)")
    private Optional<String> watch = Optional.empty();

    public RunVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var values = variables.values();
        var compose = new ComposeRun(this, file, values.orElse(Map.of()), takeOver);
        var definitions = UserFile.read(file, text -> DefinitionFile.parse(file, text, values, this::warn, compose));
        if (compose.translated()) {
            return runCompose(compose, definitions);
        }
        if (options.force()
                && definitions.stream().allMatch(definition -> definition.kind() == Definition.Kind.BATCH)) {
            throw FailedException.usage(
                    "Cannot use '--force' with '%s'.".formatted(file),
                    "The file defines a batch job, and batch jobs have no deployments.",
                    "Retry without --force.");
        }
        definitions.forEach(this::removeIgnoredFields);
        definitions.forEach(new Workdirs(this, master(), !dryRun, replace)::resolve);
        var submissions = submissions(definitions);
        var results = dryRun ? submissions.stream().map(Submission::preview).toList() : apply(definitions, submissions);
        answer(
                results.size() == 1
                        ? results.getFirst()
                        : Json.object().arrayNode().addAll(results));
        if (dryRun && definitions.stream().anyMatch(definition -> definition.kind() != Definition.Kind.BATCH)) {
            say("To apply: moor run %s%s%s%s%s"
                    .formatted(
                            file,
                            variables.asArguments(),
                            replace ? " --replace" : "",
                            options.force() ? " --force" : "",
                            sameMaster()));
        }
        return submissions.stream().anyMatch(Submission::neverFits) ? ExitCode.REFUSED : ExitCode.OK;
    }

    /** The master would ignore these fields too, but a {@code workdir} must not be uploaded first. */
    private void removeIgnoredFields(Definition definition) {
        var keys = SharedFieldsOptIn.keysWithoutOptIn(definition.kindName(), definition.json());
        if (!definition.namesKind()
                || keys.isEmpty()
                || MasterDefaults.read(master()).hasBehaviorOf04()) {
            return;
        }
        for (var key : keys) {
            warn(
                    "%s, line %d: '%s' is ignored, because this cluster keeps the behavior of release 0.3. To use it, add '%s: true'."
                            .formatted(
                                    file,
                                    definition.source().line(key.parent(), key.name()),
                                    key.name(),
                                    SharedFieldsOptIn.FIELD));
            key.remove();
        }
    }

    private void warnOfIgnoredHold(Definition definition) {
        if (definition.json().path("onVolumeLoss").asText().equalsIgnoreCase("hold")
                && !MasterDefaults.hasRelease05(master())) {
            warn(
                    "'onVolumeLoss' is ignored by masters before release 0.5, so '%s' starts empty if its volume is lost. Upgrade the masters and run the file again."
                            .formatted(definition.id()));
        }
    }

    /** A Compose file describes its services completely, so it replaces them. */
    private ExitCode runCompose(ComposeRun compose, List<Definition> definitions) throws InterruptedException {
        replace = true;
        if (dryRun) {
            compose.preview(definitions);
            return ExitCode.OK;
        }
        var results = Json.object().arrayNode();
        for (var stage : compose.prepare(definitions, options.detach())) {
            results.addAll(apply(stage, submissions(stage)));
        }
        compose.printAddresses();
        answer(results);
        return ExitCode.OK;
    }

    /** Validates every definition before submitting any, and submits all before waiting for any. */
    private List<JsonNode> apply(List<Definition> definitions, List<Submission> submissions)
            throws InterruptedException {
        if (submissions.size() == 1) {
            return List.of(submissions.getFirst().run(repeating(definitions.getFirst())));
        }
        submissions.forEach(submission -> repeat(submission::validate));
        for (int i = 0; i < submissions.size(); i++) {
            repeating(definitions.get(i)).accept(submissions.get(i)::submit);
        }
        var results = new ArrayList<JsonNode>();
        for (var submission : submissions) {
            results.add(submission.await());
        }
        return results;
    }

    private Consumer<Runnable> repeating(Definition definition) {
        return definition.runsAtEachSubmission() ? Runnable::run : this::repeat;
    }

    private void repeat(Runnable step) {
        outage().bridge(() -> {
            step.run();
            return true;
        });
    }

    private Outage outage() {
        return new Outage(master(), Outage.SUBMIT_MAX, line -> warn(line.strip()));
    }

    private List<Submission> submissions(List<Definition> definitions) {
        var watchTime = watchTime();
        master().get("/health"); // Without any master, the command fails at once.
        repeat(() -> definitions.forEach(this::warnOfIgnoredHold));
        return outage().bridge(() -> submissions(master(), definitions, watchTime));
    }

    private List<Submission> submissions(MasterClient master, List<Definition> definitions, Duration watchTime) {
        var byKind = definitions.stream()
                .collect(Collectors.groupingBy(
                        Definition::kindName, Collectors.toMap(Definition::id, Function.identity())));
        var resolver = new WorkloadResolver(master);
        var submissions = new ArrayList<Submission>();
        for (var definition : definitions) {
            var siblings = byKind.getOrDefault(definition.kindName(), Map.of());
            var request = new RunRequest(this, definition, siblings, options, replace, watchTime);
            var bundled = resolver.bundled(definition.kindName());
            var hooks = bundled.map(BundledKind::runHooks).orElse(RunHooks.NONE);
            submissions.add(bundled.filter(kind -> !definition.namesKind()
                            || definition.isStored()
                            || definition.kind() == Definition.Kind.SERVICE)
                    .map(kind -> kind.submission(request))
                    .orElseGet(() -> definition.kindName().equals("pod")
                            ? Pod.submission(master, request)
                            : new KindRun(master, request, hooks)));
        }
        return JointDeployment.combine(master, submissions);
    }

    private Duration watchTime() {
        var text = watch.or(() -> surroundings().variable("MOOR_WATCH")).orElse("3s");
        return Words.parsedDuration(text)
                .orElseThrow(() -> FailedException.usage(
                        "Invalid value for --watch or MOOR_WATCH: '%s'.".formatted(text),
                        "Expected a number followed by s, m or h.",
                        "moor run FILE --watch 10s"));
    }
}
