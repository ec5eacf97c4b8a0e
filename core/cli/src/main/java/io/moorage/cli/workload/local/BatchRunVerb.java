package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.FetchUri;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskKey;
import io.moorage.api.bundle.StoredImage;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.ExecSession;
import io.moorage.cli.tasks.client.PortForward;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.cli.workdir.LocalImage;
import io.moorage.cli.workdir.OutputCopy;
import io.moorage.cli.workload.kind.FiniteWork;
import io.moorage.cli.workload.prepare.Builds;
import io.moorage.cli.workload.prepare.StoredImages;
import io.moorage.workload.format.Units;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "batch run",
        description = "Run one command in the cluster, stream its output and exit with its exit code.",
        showEndOfOptionsDelimiterInUsageHelp = true,
        footer = {
            "",
            "--output also takes a PATH: a file or directory to bring back. It can be repeated.",
            "Ctrl-C kills the task, unless it has an --id. Its outputs are kept for a day.",
            "Examples:",
            "  moor batch run --workdir . --output model.pt -- python train.py",
            "  moor batch run -it -- bash"
        })
public final class BatchRunVerb extends AskingVerb {
    /** Deletes the job if this process dies before it can. */
    private static final Duration FORGET_AFTER = Duration.ofHours(1);

    /** How long a job with an ID or with outputs stays, so that a retry finds it and its outputs can be fetched. */
    private static final Duration KEPT_FOR = Duration.ofDays(1);

    private static final Duration SAVED_WITHIN = Duration.ofMinutes(2);
    private static final int SIGNAL_BASE = 128;

    @Parameters(arity = "1..*", paramLabel = "COMMAND", description = "program and arguments")
    private List<String> command = new ArrayList<>();

    @Mixin
    private RunOptions options = new RunOptions();

    @Mixin
    private PythonOptions python = new PythonOptions();

    @Option(names = "--workdir", paramLabel = "DIR", description = "upload this directory and run in it")
    private Optional<Path> workdir = Optional.empty();

    @Option(names = "--overwrite", description = "let outputs replace local files")
    private boolean overwrite;

    @Option(
            names = {"-i", "--interactive"},
            description = "pass standard input to the command")
    private boolean interactive;

    @Option(
            names = {"-t", "--tty"},
            description = "run the command on a terminal")
    private boolean tty;

    @Option(
            names = "--port",
            arity = "0..1",
            fallbackValue = "0",
            paramLabel = "LOCAL",
            description = "give the task a port in $PORT, and forward this local port to it (default: any free one)")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "name the job and keep it for a day; the same command then joins it")
    private Optional<String> id = Optional.empty();

    private final List<String> outputs = new ArrayList<>();
    private int commandExitCode;

    public BatchRunVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected boolean takeOutputPath(String path) {
        outputs.add(path.replace(File.separatorChar, '/').replaceAll("^\\./|/$", ""));
        return true;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        checkFlags();
        var jobs = new BatchJobs(master());
        var copy = new OutputCopy(workdir.orElse(Path.of(".")), outputs, overwrite, this::warn);
        var earlier = id.flatMap(name -> jobs.exists(name) ? Optional.of(jobs.get(name)) : Optional.empty());
        if (earlier.isEmpty()) {
            copy.checkFree();
        }
        options.image()
                .flatMap(StoredImage::parse)
                .ifPresent(image -> StoredImages.require(
                        jobs.master(), image, options.role().orElseGet(() -> LocalBundle.defaultRole(jobs.master()))));
        options.buildWith(directory -> build(jobs.master(), directory, earlier));
        var forward = port.map(PortForward::new);
        try {
            attend(submit(jobs, earlier), copy, forward);
            return ExitCode.OK;
        } finally {
            forward.ifPresent(PortForward::close);
        }
    }

    /** Follows the job, saves its outputs, and removes it unless it has an ID or its outputs could not be saved. */
    private void attend(BatchJob job, OutputCopy copy, Optional<PortForward> forward) throws InterruptedException {
        if (id.isPresent() && job.terminal()) {
            note("Job %s already %s%s, so this is its earlier output. For a new run, use another --id."
                    .formatted(job.id(), job.state(), FiniteWork.atEnd(job.json())));
        }
        var follower = new BatchTaskFollower(this, job.jobs(), job.id(), options.nodes(), id.isPresent());
        var saved = new CompletableFuture<Boolean>();
        var onSignal = new Thread(() -> leave(job, follower, saved));
        Runtime.getRuntime().addShutdownHook(onSignal);
        var lease = new Lease(job.jobs(), job.id(), hasLease());
        boolean keep = false;
        try {
            job.submittedNeverFits().ifPresent(why -> {
                throw FailedException.refused(
                        "The command cannot be placed on any agent.", why, "Request fewer resources.");
            });
            keep = id.isPresent();
            var results = follow(follower, job.jobs().master(), forward);
            keep = true;
            var tasks = results.stream().map(follower::sandbox).toList();
            saved.complete(new RunOutputs(copy, job.id(), this).save(tasks, commandExitCode == 0));
        } finally {
            lease.close();
            saved.complete(false);
            try {
                Runtime.getRuntime().removeShutdownHook(onSignal);
                if (id.isEmpty() && saved.join()) {
                    remove(job);
                } else if (!keep) {
                    abandon(job, follower);
                }
            } catch (IllegalStateException shuttingDown) {
                onSignal.join();
            }
        }
    }

    /** Runs when a signal stops this process. Ctrl-C is the usual end of a notebook, so its outputs are saved first. */
    private void leave(BatchJob job, BatchTaskFollower follower, CompletableFuture<Boolean> saved) {
        if (id.isPresent()) {
            note("Job %s continues. Repeat the command to follow it, or run 'moor batch cancel %s'."
                    .formatted(job.id(), job.id()));
            return;
        }
        if (hasLease() && mayHaveOutputs(follower) && !saved.isDone() && stop(job)) {
            note("Stopping the task to save its outputs.");
            saved.completeOnTimeout(false, SAVED_WITHIN.toSeconds(), TimeUnit.SECONDS)
                    .join();
        }
        if (saved.getNow(false)) {
            remove(job);
        } else {
            abandon(job, follower);
        }
    }

    /** Ends a job whose outputs have not been saved. It is deleted only if it can have none. */
    private void abandon(BatchJob job, BatchTaskFollower follower) {
        if (!mayHaveOutputs(follower)) {
            remove(job);
        } else if (stop(job)) {
            note("Job %s is stopped, and its outputs are kept for a day. %s"
                    .formatted(job.id(), RunOutputs.remedy(job.id(), options.nodes())));
        }
    }

    private boolean mayHaveOutputs(BatchTaskFollower follower) {
        return !outputs.isEmpty() && follower.firstResult().has("taskId");
    }

    private boolean stop(BatchJob job) {
        try {
            job.jobs().stop(job.id());
            return true;
        } catch (FailedException failed) {
            warn("%s %s It may still run. %s"
                    .formatted(failed.what(), failed.why(), RunOutputs.remedy(job.id(), options.nodes())));
            return false;
        }
    }

    @Override
    protected int processExitCode(ExitCode result) {
        return commandExitCode;
    }

    private boolean hasSession() {
        return interactive || tty;
    }

    private boolean hasLease() {
        return hasSession() || port.isPresent();
    }

    private void checkFlags() {
        var problem = outputs.stream()
                .filter(path -> !TaskFiles.isValidPath(path) || path.contains("*"))
                .findFirst()
                .map("The output '%s' must be a relative path without '..' or wildcards."::formatted)
                .or(() -> Optional.of(
                                "-i and -t cannot be combined with --nodes, --id, --attempts, --revocable or --interruptible.")
                        .filter(any -> hasSession() && (options.nodes() > 1 || id.isPresent() || options.restarts())));
        problem.or(options::imageUserProblem)
                .or(options::localImageProblem)
                .or(() ->
                        workdir.filter(path -> path.toString().isBlank()).map(empty -> "--workdir must not be empty."))
                .ifPresent(why -> {
                    throw FailedException.usage(
                            "Invalid arguments for 'moor batch run'.", why, "Run 'moor batch run --help' for usage.");
                });
    }

    private BatchJob submit(BatchJobs jobs, Optional<BatchJob> earlier) throws InterruptedException {
        var json = options.job(
                        id.orElseGet(() -> "run-" + UUID.randomUUID().toString().substring(0, 8)))
                .put("command", hasSession() ? InteractiveRun.HOLDER : shellLine())
                .put("forgetAfter", Units.text(id.isEmpty() && outputs.isEmpty() ? FORGET_AFTER : KEPT_FOR));
        outputs.forEach(output -> json.withArrayProperty("outputs").add(output));
        if (!outputs.isEmpty() && options.nodes() > 1) {
            json.put("outputsFrom", 0).put("partialOutputs", true);
        }
        port.ifPresent(local -> json.put("ports", 1));
        if (hasLease()) {
            json.put("lease", Units.text(Lease.DURATION));
        }
        // A retry takes the first run's bundle, because results and caches have changed the directory since.
        var sent = earlier.flatMap(job -> Optional.ofNullable(
                        job.json().at("/definition/fetch/0/uri").textValue()))
                .flatMap(uri -> FetchUri.of(uri).bundle());
        workdir.map(directory -> sent.orElseGet(() -> upload(jobs.master(), directory)))
                .ifPresent(bundle -> json.put("workdir", bundle));
        if (options.localImage().isPresent()) {
            json.withObjectProperty("image")
                    .put("name", uploadImage(jobs.master(), earlier).name());
        }
        python.addTo(
                json,
                earlier.map(BatchJob::json).orElseGet(Json::object).at("/definition/python"),
                this,
                jobs.master());
        jobs.master().get("/health"); // Without any master, the command fails at once.
        var outage = new Outage(jobs.master(), Outage.SUBMIT_MAX, line -> warn(line.strip()));
        var submitted = outage.bridge(() -> {
            var answer = jobs.createOnce(json);
            var remedy = BatchJobs.isTaken(answer) && id.isPresent()
                    ? "A retry needs the same command and flags. For a new run, use another --id."
                    : "Fix the error above and retry.";
            return answer.orFail("Cannot submit the command.", remedy).json();
        });
        if (id.isPresent() && !submitted.path("created").asBoolean()) {
            note("Job %s exists already; following it, with the files of its first run.".formatted(id.orElseThrow()));
        }
        return outage.bridge(() -> jobs.get(submitted.path("id").asText()));
    }

    private String upload(MasterClient master, Path directory) {
        var bundle = new LocalBundle(this, master, directory, outputs);
        return bundle.upload(options.role().orElseGet(bundle::defaultRole));
    }

    /** A retry takes the first run's image. */
    private StoredImage uploadImage(MasterClient master, Optional<BatchJob> earlier) throws InterruptedException {
        var sent = earlier.flatMap(job -> StoredImage.parse(
                job.json().at("/definition/container/docker/image").asText()));
        return sent.isPresent()
                ? sent.get()
                : new LocalImage(this, master, options.localImage().orElseThrow())
                        .upload(options.role().orElseGet(() -> LocalBundle.defaultRole(master)), false);
    }

    /** A retry takes the first run's image, as it does its bundle. */
    private String build(MasterClient master, Path directory, Optional<BatchJob> earlier) throws InterruptedException {
        var used = earlier.map(job ->
                        job.json().at("/definition/container/docker/image").asText())
                .flatMap(StoredImage::parse);
        return used.isPresent()
                ? used.get().name()
                : Builds.imageOf(
                        directory,
                        this,
                        master,
                        new PreparationJobs(this, master),
                        options.role().orElseGet(() -> LocalBundle.defaultRole(master)));
    }

    private String shellLine() {
        return command.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", "exec ", ""));
    }

    /** Waits for the job, sets the exit code, and returns the result of each task. */
    private List<JsonNode> follow(BatchTaskFollower follower, MasterClient master, Optional<PortForward> forward)
            throws InterruptedException {
        var running = hasLease() ? follower.awaitRunning() : Optional.<TaskKey>empty();
        running.ifPresent(task -> forward.ifPresent(local -> {
            // Fails now, and not at the first connection, if the caller may not reach the port.
            int remote = PortForward.request(master, task, "PORT0").port();
            local.start(
                    master,
                    () -> Optional.of(PortForward.request(master, follower.firstTask(), "PORT0")),
                    failure -> warn(failure.why()));
            note("Forwarding %s to port %d of %s."
                    .formatted(local.address(), remote, task.taskId().value()));
        }));
        List<JsonNode> results;
        if (hasSession() && running.isPresent()) {
            var words = outputs.isEmpty() ? command : InteractiveRun.inSandbox(command);
            results =
                    new InteractiveRun(this, master, follower).run(new ExecSession(words, Map.of(), interactive, tty));
        } else {
            results = follower.follow();
        }
        commandExitCode = exitCode(results);
        return results;
    }

    /** Follows the conventions of the shell, timeout(1) and docker run. In a gang, the member that failed first decides. */
    private int exitCode(List<JsonNode> results) {
        var result = results.stream()
                .filter(one -> one.has("outcome"))
                .min(Comparator.comparing(one -> one.path("outcome").asText().equals("killed")))
                .orElse(results.getFirst());
        if (result.has("exitCode")) {
            return result.path("exitCode").asInt();
        }
        if (BatchTaskFollower.lacksOutput(result)) {
            return 1; // The follower has named the output.
        }
        warn(result.path("sentence").asText());
        return switch (result.path("outcome").asText()) {
            case "signalled" -> SIGNAL_BASE + result.path("signal").asInt();
            case "out_of_memory" -> SIGNAL_BASE + 9;
            case "killed" -> SIGNAL_BASE + 15;
            case "timed_out" -> 124;
            default -> 125;
        };
    }

    private void remove(BatchJob job) {
        try {
            job.jobs().remove(job.id());
        } catch (FailedException failed) {
            warn(failed.what() + " " + failed.why());
        }
    }
}
