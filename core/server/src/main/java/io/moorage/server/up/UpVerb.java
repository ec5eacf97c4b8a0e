package io.moorage.server.up;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Failures;
import io.moorage.cli.text.Words;
import io.moorage.master.settings.Settings;
import io.moorage.server.agent.AgentOptions;
import io.moorage.server.discovery.DnsOption;
import io.moorage.server.master.MasterOptions;
import io.moorage.server.options.ConfigFile;
import io.moorage.server.options.DomainOption;
import io.moorage.server.options.HostVerb;
import io.moorage.server.process.Background;
import io.moorage.server.process.Detaching;
import io.moorage.server.process.StartCache;
import io.moorage.server.process.Stopping;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "up",
        description = "Start a master, agents and the bundled frameworks in one process.",
        footer = {
            "",
            "Stop it with Ctrl-C or 'moor down'. Tasks survive Ctrl-C and crashes; 'moor down' also kills them."
        })
public final class UpVerb extends HostVerb {
    private static final int AGENTS_MAX = 64;
    /** A small device or an emulated CPU needs minutes. A start that fails is reported at once. */
    private static final Duration START_MAX = Duration.ofMinutes(5);

    private static final long LOOK_MILLIS = 10;

    @Mixin
    private MasterOptions master = new MasterOptions();

    @Option(
            names = "--agents",
            paramLabel = "N",
            description = "number of agents sharing this host's resources (default: ${DEFAULT-VALUE})")
    private int agents = 1;

    @Option(
            names = "--masters",
            paramLabel = "N",
            description =
                    "run 3, 5 or 7 masters as separate processes, on every tenth port from --http (default: 1, or as before)")
    private Optional<Integer> masters = Optional.empty();

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(names = "--detach", description = "run in the background; return when the cluster is ready")
    private boolean detach;

    @Option(names = "--trial", description = "exit as soon as the cluster is ready")
    private boolean trial;

    @Mixin
    private AgentOptions options = new AgentOptions();

    @Mixin
    private DomainOption domain = new DomainOption();

    @Mixin
    private DnsOption dns = new DnsOption();

    public UpVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        long startedAt = System.nanoTime();
        if (agents < 1 || agents > AGENTS_MAX) {
            throw FailedException.usage(
                    "Cannot start %d agents.".formatted(agents),
                    "A host can run 1 to %d agents.".formatted(AGENTS_MAX),
                    "Set --agents to a value in that range.");
        }
        if (masters.isPresent() && !List.of(1, 3, 5, 7).contains(masters.get())) {
            throw FailedException.usage(
                    "Cannot start %d masters.".formatted(masters.get()),
                    "Writes need a majority, so the number must be odd.",
                    "Set --masters to 1, 3, 5 or 7.");
        }
        if (!detach) {
            return inForeground(startedAt);
        }
        return Detaching.isExpected() && !trial ? detached(startedAt) : inBackground(startedAt);
    }

    private Up start(Invocation invocation) throws InterruptedException {
        applyLogFormat();
        var ofMaster = master.flags(this, new UpFiles(data()).masterData(), domain.domain());
        var flags = new UpFlags(
                ofMaster,
                data(),
                agents,
                options.flags(
                        address("127.0.0.1:0"),
                        insecureListen(),
                        domain.domain(),
                        ofMaster.identity().secret(),
                        new Settings(ofMaster.config().settings())
                                .authentication(ofMaster.identity())
                                .coversAgents(),
                        pluginSettings()),
                masters,
                masterArguments());
        var names = dns.listen(this);
        Up up = Up.start(invocation, flags);
        names.ifPresent(server -> server.follow(up.masterApi()));
        return up;
    }

    private ExitCode inForeground(long startedAt) throws InterruptedException {
        Up up = start(invocation());
        answerLine(up.json());
        sayReady(up.address().url(), up.recovered(), up.warnings(), startedAt);
        if (!trial) {
            serve(up, invocation(), () -> {});
        } else if (TrainingLaunch.isRequested()) {
            TrainingLaunch.run(up, data());
        } else {
            up.close();
        }
        return ExitCode.OK;
    }

    private void serve(Up up, Invocation invocation, Runnable stoppable) throws InterruptedException {
        StartCache.makeUnlessUsed(invocation);
        Stopping.onSignal(
                up,
                up.ended(),
                invocation,
                () ->
                        "Stopped. Tasks keep running; recover them with 'moor up' or kill them with 'moor down --data %s'."
                                .formatted(data()),
                stoppable);
    }

    /** The options of this command that apply to masters, including those from a config file. */
    private List<String> masterArguments() {
        var arguments = new ArrayList<String>();
        var shared = Stream.of("master", "domain")
                .flatMap(mixin -> Objects.requireNonNull(spec.mixins().get(mixin)).options().stream());
        shared.filter(option -> !option.longestName().equals("--http")).forEach(option -> {
            var values = option.originalStringValues().stream();
            if (option.getValue() instanceof Boolean enabled) {
                if (option.arity().max() > 0 || enabled) {
                    arguments.add(option.longestName() + (option.arity().max() > 0 ? "=" + enabled : ""));
                }
                return;
            }
            if (option.originalStringValues().isEmpty() && spec.defaultValueProvider() instanceof ConfigFile config) {
                values = Stream.ofNullable(config.defaultValue(option));
            }
            values.forEach(value -> arguments.add(option.longestName() + "=" + value));
        });
        arguments.add("--log-format=" + logFormat());
        if (insecureListen()) {
            arguments.add("--insecure-listen");
        }
        return arguments;
    }

    private ExitCode inBackground(long startedAt) throws InterruptedException {
        var files = new UpFiles(data());
        Up.prepareStart(files, masters.orElse(1), agents, options.managesDisk());
        long logBefore = Background.size(files.log());
        Process process = Background.start(invocation(), arguments(), files.log());
        Optional<UpFiles.Record> ready = awaitReady(files, process);
        if (ready.isEmpty()) {
            boolean ended = !process.isAlive();
            process.destroy();
            throw notStarted(
                    ended ? "The process exited with code %d.".formatted(process.exitValue()) : tooSlow(files),
                    logBefore);
        }
        announce(ready.get(), startedAt);
        return ExitCode.OK;
    }

    /** As {@link #inBackground}, but this process is the server. */
    private ExitCode detached(long startedAt) throws InterruptedException {
        var files = new UpFiles(data());
        Up.prepareStart(files, masters.orElse(1), agents, options.managesDisk());
        long logBefore = Background.size(files.log());
        var detaching = new Detaching(invocation(), files.log());
        var logging = detaching.logging();
        var starting = new FutureTask<>(() -> start(logging));
        new Thread(starting, "up-start").start();
        try {
            Up up = starting.get(START_MAX.plus(files.loadAllowance()).toMillis(), TimeUnit.MILLISECONDS);
            announce(files.read().orElseThrow(), startedAt);
            serve(up, logging, detaching::release);
            return ExitCode.OK;
        } catch (TimeoutException slow) {
            throw notStarted(tooSlow(files), logBefore);
        } catch (ExecutionException broken) {
            if (broken.getCause() instanceof FailedException failed) {
                Failures.print(failed, false, logging);
            } else {
                broken.printStackTrace(logging.err());
                logging.err().println("moor: " + broken.getMessage());
            }
            throw notStarted("The start failed.", logBefore);
        }
    }

    private static String tooSlow(UpFiles files) {
        return "It was not ready within %s.".formatted(Words.duration(START_MAX.plus(files.loadAllowance())));
    }

    private FailedException notStarted(String why, long logBefore) {
        var log = new UpFiles(data()).log();
        return FailedException.refused(
                "Moorage did not start.",
                why + " Last lines of the log:\n" + Background.tail(log, logBefore),
                "Fix the error above and retry. The full log is in '%s'.".formatted(log));
    }

    private void announce(UpFiles.Record ready, long startedAt) {
        String url = ready.address().url();
        answer(Json.object()
                .put("url", url)
                .put("pid", ready.pid())
                .put("data", data().toString())
                .put("agents", agents)
                .putPOJO("warnings", ready.warnings())
                .put("recovered", ready.recovered()));
        sayReady(url, ready.recovered(), ready.warnings(), startedAt);
    }

    private static Optional<UpFiles.Record> awaitReady(UpFiles files, Process process) throws InterruptedException {
        long until = System.nanoTime() + START_MAX.plus(files.loadAllowance()).toNanos();
        while (System.nanoTime() < until) {
            Optional<UpFiles.Record> record = files.read().filter(r -> r.pid() == process.pid() && r.ready());
            if (record.isPresent() || process.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
                return record;
            }
        }
        return Optional.empty();
    }

    /** What this process was called with, but for --detach. */
    private List<String> arguments() {
        var arguments = new ArrayList<>(List.of("up"));
        arguments.addAll(invocation().arguments().stream()
                .skip(1)
                .filter(argument -> !argument.equals("--detach"))
                .toList());
        return arguments;
    }

    private void sayReady(String url, String recovered, List<String> warnings, long startedAt) {
        warnings.forEach(warning -> say("Warning: " + warning));
        if (!recovered.isEmpty()) {
            say(recovered);
        }
        Path data = data();
        say("Moorage is ready at %s after %s; data in '%s'."
                .formatted(url, Words.duration(Duration.ofNanos(System.nanoTime() - startedAt)), data));
        say("  moor run FILE    start a service");
        say("  moor ps          list services and jobs");
        say("  moor down        stop the cluster and its tasks");
    }
}
