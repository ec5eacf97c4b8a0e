package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Outage;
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
import io.moorage.cli.workload.kind.PartResults;
import io.moorage.cli.workload.kind.Release;
import io.moorage.cli.workload.kind.Submission;
import io.moorage.cli.workload.local.PreparationJobs;
import io.moorage.cli.workload.prepare.Preparations;
import io.moorage.cli.workload.prepare.VariableFiles;
import io.moorage.workload.format.FieldTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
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
            "In a directory and its subdirectories, every YAML or JSON file with 'moorage: 1' counts, except hidden ones.",
            "A directory, a Compose file or a file with several such definitions becomes a release of an application. The master validates all parts, applies them in the order of 'after', and rolls them back together if one fails.",
            "A directory is identified by its git remote and path, or else by its host and path, and by the values of the variables in IDs.",
            "",
            "A Compose file runs as a group of services; 'moor convert' prints their definitions.",
            "In an existing workflow, steps that have failed or not started are corrected, and earlier results are kept.",
            "A batch definition with 'parameters' is only stored; run it with 'moor batch dispatch'.",
            "Files without 'moorage: 1' have their own rules; see docs/start/from-mesos.md."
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
            description = "remove the application's parts that the files no longer define; keep their volumes")
    private boolean prune;

    @Option(
            names = "--source",
            paramLabel = "NAME",
            description = "name the application, instead of deriving its name from the path")
    private Optional<String> source = Optional.empty();

    @Option(names = "--env", paramLabel = "NAME", description = "run a separate copy of the application with this name")
    private Optional<String> environment = Optional.empty();

    @Option(
            names = "--expire",
            paramLabel = "TIME",
            description = "with --env: remove the copy after this time, such as 3d")
    private Optional<String> expire = Optional.empty();

    @Option(
            names = "--volumes-from",
            paramLabel = "APPLICATION",
            description = "with --env: start new volumes from the newest snapshots of this application's volumes")
    private Optional<String> volumesFrom = Optional.empty();

    @Option(
            names = "--notify",
            paramLabel = "URL",
            description =
                    "send a webhook when a release of the application fails; secret:NAME reads the URL from a secret")
    private Optional<String> notifyUrl = Optional.empty();

    @Option(names = "--replace", description = "in the older syntax: reset the fields that a service omits")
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

    @Option(
            names = "--print-request",
            description = "upload an application's files and secrets, and print its request instead of sending it")
    private boolean printRequest;

    /** The ID of the application whose job reads its archive. The master validates the parts, with the rights of the submitter. */
    @Option(names = "--archive-of", hidden = true)
    private Optional<String> archiveOf = Optional.empty();

    private Optional<Map<String, String>> values = Optional.empty();
    private Optional<Runnable> beforeSubmission = Optional.empty();

    public RunVerb(Invocation invocation) {
        super(invocation);
    }

    /** Creates the command without flags, so that it can run without picocli, which takes a third of a short run. */
    public RunVerb(Invocation invocation, String file) {
        this(invocation);
        this.file = file;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        values = variables.values();
        dryRun |= check;
        checkFlags();
        archiveOf.ifPresent(id -> {
            printRequest = true;
            takeOver = true;
            source = Optional.of(id);
            file = DefinitionDirectory.composeFileInstead(file).orElse(file);
        });
        if (!file.equals("-") && !file.isEmpty() && Files.isDirectory(Path.of(file))) {
            return runDirectory(DefinitionDirectory.read(file, variables(), this::warn));
        }
        var compose = new ComposeRun(
                this,
                file,
                variables(),
                new ComposeRun.Flags(takeOver, prune, name -> applicationId(ApplicationName.of(source.orElse(name)))));
        var definitions = UserFile.read(file, text -> DefinitionFile.parse(file, text, values, this::warn, compose));
        if (compose.result().isPresent()) {
            return runCompose(compose, definitions);
        }
        boolean joins =
                definitions.stream().allMatch(definition -> definition.has(Definition.Trait.JOINS_APPLICATIONS));
        if (!joins && (source.isPresent() || environment.isPresent())) {
            throw FailedException.usage(
                    "Cannot use '%s' with '%s'.".formatted(source.isPresent() ? "--source" : "--env", file),
                    "The parts of an application need the format 'moorage: 1'.",
                    "Translate the file with 'moor convert'.");
        }
        if (prune && source.isEmpty()) {
            throw FailedException.usage(
                    "Cannot use '--prune' with '%s'.".formatted(file),
                    "A file owns workloads only with --source.",
                    "Name the directory, add --source NAME, or leave out the flag.");
        }
        if (source.isPresent()) {
            var name = ApplicationName.source(source.get(), definitions, variables());
            return release(application(ownedBy(name), definitions), definitions, true, removed -> {});
        }
        if (environment.isPresent()
                || (joins
                        && definitions.size() > 1
                        && definitions.stream()
                                .noneMatch(definition -> definition.json().has("source")))) {
            var id = ApplicationName.ofFile(this, file, definitions, variables());
            var application = application(request(applicationId(id)).put("shared", true), definitions);
            if (environment.isPresent() || !outage().bridge(application::hasOwnedPart)) {
                return release(application, definitions, false, removed -> {});
            }
        }
        return runOneByOne(definitions);
    }

    /** Standard output has nothing but a printed request. */
    @Override
    public void say(String line) {
        if (printRequest) {
            invocation().err().println(printable(line));
        } else {
            super.say(line);
        }
    }

    private void checkFlags() {
        var what = "Cannot run '%s'.".formatted(file);
        if (printRequest && dryRun) {
            throw FailedException.usage(what, "--print-request uploads files, unlike a dry run.", "Use only one.");
        }
        if (source.filter(String::isBlank).isPresent()) {
            throw FailedException.usage(what, "The value of --source is empty.", "Specify a name.");
        }
        if (environment
                .filter(ApplicationName.LABEL.asMatchPredicate().negate())
                .isPresent()) {
            throw FailedException.usage(
                    what,
                    "The value of --env must have only lower-case letters, digits and inner hyphens.",
                    "Specify a name such as 'staging'. To set a variable, use --var NAME=VALUE.");
        }
        if (environment.isEmpty() && (expire.isPresent() || volumesFrom.isPresent())) {
            throw FailedException.usage(
                    what,
                    "%s applies only to an environment.".formatted(expire.isPresent() ? "--expire" : "--volumes-from"),
                    "Add --env NAME.");
        }
    }

    private ExitCode runOneByOne(List<Definition> definitions) throws InterruptedException {
        if (notifyUrl.isPresent()) {
            throw FailedException.usage(
                    "Cannot use '--notify' with '%s'.".formatted(file),
                    "The file is not run as an application.",
                    "Add the field 'notify' to its definitions, or pass --source NAME.");
        }
        if (printRequest) {
            throw FailedException.usage(
                    "Cannot use '--print-request' with '%s'.".formatted(file),
                    "The file is not an application.",
                    "Add --source NAME.");
        }
        if (options.force()
                && definitions.stream().allMatch(definition -> definition.has(Definition.Trait.CREATED_ONCE))) {
            throw FailedException.usage(
                    "Cannot use '--force' with '%s'.".formatted(file),
                    "The file defines a batch job, and batch jobs have no deployments.",
                    "Retry without --force.");
        }
        expandPassedVariables(definitions);
        var variableFiles = new VariableFiles(variables.files(definitions));
        new Preparations(this, master(), new PreparationJobs(this, master()), dryRun, replace, variableFiles)
                .resolve(definitions);
        var flags = flags();
        master().get("/health"); // Without any master, the command fails at once.
        warnOfHosts(definitions);
        var sequence = RunSequence.of(this, definitions, flags, outage());
        var results = dryRun
                ? sequence.submissions().stream().map(Submission::preview).toList()
                : sequence.apply();
        answer(
                results.size() == 1
                        ? results.getFirst()
                        : Json.object().arrayNode().addAll(results));
        return dryRun
                ? endPreview(
                        definitions, results, sequence.submissions().stream().anyMatch(Submission::neverFits))
                : ExitCode.OK;
    }

    private ExitCode runDirectory(DefinitionDirectory directory) throws InterruptedException {
        var definitions = directory.definitions();
        var name = ApplicationName.source(
                source.orElseGet(() -> ApplicationName.origin(this, Path.of(file))), definitions, variables());
        return release(
                application(ownedBy(name), definitions), definitions, true, directory.skipped()::requireUndefined);
    }

    private ExitCode runCompose(ComposeRun compose, List<Definition> definitions) throws InterruptedException {
        var project = compose.result().orElseThrow();
        var request =
                request(project.application()).put("origin", project.source()).put("resolved", project.usesVariables());
        request.remove("variables"); // They are filled in, and those that the file does not use may be secret.
        if (environment.isEmpty()) {
            request.put("formerSource", project.source());
        }
        var application = application(request, definitions);
        beforeSubmission = compose.hasSecrets() ? Optional.of(compose::storeSecrets) : Optional.empty();
        return release(application, definitions, false, removed -> {});
    }

    /**
     * Previews or applies a release.
     *
     * @param complete whether the definitions are all that the application should have, so that other parts count as a difference
     * @param beforePruning receives the IDs of the parts that would be pruned, and may fail
     */
    private ExitCode release(
            ApplicationRun application,
            List<Definition> definitions,
            boolean complete,
            Consumer<List<String>> beforePruning)
            throws InterruptedException {
        expandPassedVariables(definitions);
        warnOfHosts(definitions);
        if (archiveOf.isPresent()) {
            application.prepareUnchecked();
            if (prune) {
                beforePruning.accept(application.obsolete());
            }
            return print(application.request().set("x-lines", PrintedRequest.lines(definitions)));
        }
        application.prepare(dryRun);
        boolean prunes = prune || (check && complete);
        // A new value of a secret restarts services, so the master must accept the release first.
        var plan = dryRun || prune || beforeSubmission.isPresent()
                ? Optional.of(application.plan())
                : Optional.<PartResults>empty();
        plan.filter(any -> prunes)
                .ifPresent(known -> beforePruning.accept(
                        known.removed().stream().map(PartResults::idOf).toList()));
        Consumer<PartResults> warnOfObsolete = known -> {
            if (complete && !prune && !known.removed().isEmpty()) {
                warn("The %s no longer defines %s. To remove, pass --prune."
                        .formatted(
                                Files.isDirectory(Path.of(file)) ? "directory" : "file",
                                String.join(", ", known.removed())));
            }
        };
        if (printRequest) {
            return print(application.request());
        }
        if (!dryRun) {
            storeSecrets();
            answer(Json.object().arrayNode().addAll(application.apply(warnOfObsolete)));
            return ExitCode.OK;
        }
        var results = plan.orElseThrow().preview(prunes);
        plan.ifPresent(warnOfObsolete);
        answer(Json.object().arrayNode().addAll(results));
        return endPreview(definitions, results, results.stream().anyMatch(result -> result.has("whyNot")));
    }

    private void storeSecrets() {
        outage().bridge(() -> {
            beforeSubmission.ifPresent(Runnable::run);
            return true;
        });
    }

    private ExitCode print(JsonNode request) {
        storeSecrets();
        invocation().out().println(PrintedRequest.text(request));
        return ExitCode.OK;
    }

    private ApplicationRun application(ObjectNode request, List<Definition> definitions) {
        master().get("/health"); // Without any master, the command fails at once.
        return new ApplicationRun(
                this, request, definitions, flags(), outage(), new VariableFiles(variables.files(definitions)));
    }

    private ObjectNode ownedBy(String name) {
        var request = request(applicationId(ApplicationName.of(name)));
        return environment.isPresent() ? request : request.put("formerSource", name);
    }

    private String applicationId(String name) {
        return archiveOf.orElse(name + environment.map("/"::concat).orElse(""));
    }

    /** Returns an application without its parts. */
    private ObjectNode request(String id) {
        var request = Json.object()
                .put(FieldTable.MARKER, 1)
                .put("kind", Release.KIND)
                .put("id", id)
                .put("prune", prune)
                .put("force", options.force())
                .put("takeOver", takeOver);
        new TreeMap<>(variables()).forEach(request.putObject("variables")::put);
        ApplicationName.commit(this, file).ifPresent(commit -> request.put("commit", commit));
        watchTime().ifPresent(time -> request.put("watch", time.toMillis() + "ms"));
        expire.ifPresent(time -> request.put("expire", time));
        notifyUrl.ifPresent(url -> request.putObject("notify")
                .put(url.startsWith("secret:") ? "secret" : "url", url.replaceFirst("^secret:", "")));
        volumesFrom.ifPresent(other -> request.put("volumesFrom", Release.applicationId(other)));
        return request;
    }

    private Map<String, String> variables() {
        return values.orElse(Map.of());
    }

    private ExitCode endPreview(List<Definition> definitions, List<JsonNode> results, boolean neverFits) {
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
                    + source.map(" --source '%s'"::formatted).orElse("")
                    + environment.map(" --env "::concat).orElse("")
                    + expire.map(" --expire "::concat).orElse("")
                    + volumesFrom.map(" --volumes-from "::concat).orElse("") + sameMaster());
        }
        return (check && differs) || neverFits ? ExitCode.REFUSED : ExitCode.OK;
    }

    private Outage outage() {
        return new Outage(master(), Outage.SUBMIT_MAX, line -> warn(line.strip()));
    }

    private void expandPassedVariables(List<Definition> definitions) {
        definitions.stream()
                .filter(definition -> definition.has(Definition.Trait.PASSES_VARIABLES))
                .forEach(definition ->
                        PassedVariables.expand(definition.json(), invocation().environment(), this::warn));
    }

    private void warnOfHosts(List<Definition> definitions) {
        outage().bridge(() -> {
            definitions.forEach(definition ->
                    new HostWarnings(master()).of(definition.json()).forEach(this::warn));
            return true;
        });
    }

    private RunSequence.Flags flags() {
        return new RunSequence.Flags(options, replace, takeOver, watchTime(), variables());
    }

    private Optional<Duration> watchTime() {
        return watch.or(() -> invocation().variable("MOOR_WATCH"))
                .map(text -> Words.parsedDuration(text)
                        .orElseThrow(() -> FailedException.usage(
                                "Invalid value for --watch or MOOR_WATCH: '%s'.".formatted(text),
                                "Expected a number followed by s, m or h.",
                                "moor run FILE --watch 10s")));
    }
}
