package io.moorage.cli.tasks;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.workload.WorkloadResolver;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "exec",
        description = "Run a command in a running task and exit with its exit code.",
        showEndOfOptionsDelimiterInUsageHelp = true,
        footer = {"", "Example: moor exec -it web -- sh"})
public final class ExecVerb extends AskingVerb {
    private static final TerminalSize SIZE_DEFAULT = new TerminalSize(24, 80);

    @Parameters(
            index = "0",
            paramLabel = "ID",
            description = "ID or KIND:ID of a workload (its first running task; a cron job's latest), or a task ID")
    private String id = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "program and arguments")
    private List<String> command = new ArrayList<>();

    @Option(
            names = {"-i", "--interactive"},
            description = "pass standard input to the command")
    private boolean interactive;

    @Option(
            names = {"-t", "--tty"},
            description = "run the command on a terminal")
    private boolean tty;

    @Option(
            names = {"-e", "--env"},
            paramLabel = "NAME=VALUE",
            description = "set an environment variable")
    private Map<String, String> environment = new TreeMap<>();

    private int commandExitCode;

    public ExecVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var terminal = tty ? LocalTerminal.find() : Optional.<LocalTerminal>empty();
        var request = request(terminal);
        var master = master();
        var raw = terminal.filter(local -> interactive);
        var input = Optional.of(interactive ? System.in : InputStream.nullInputStream())
                .filter(in -> interactive || !tty);
        try (var socket = new ExecSocket(master, task(master), request)) {
            raw.ifPresent(LocalTerminal::enterRawMode);
            commandExitCode = new ExecStreams(socket, input, terminal)
                    .run(surroundings().out(), surroundings().err());
            return ExitCode.OK;
        } finally {
            raw.ifPresent(LocalTerminal::restore);
        }
    }

    @Override
    protected int processExitCode(ExitCode result) {
        return commandExitCode;
    }

    private ExecRequest request(Optional<LocalTerminal> terminal) {
        var variables = new TreeMap<>(environment);
        if (tty) {
            variables.putIfAbsent("TERM", surroundings().variable("TERM").orElse("xterm"));
        }
        try {
            return new ExecRequest(
                    command,
                    variables,
                    tty ? Optional.of(terminal.flatMap(LocalTerminal::size).orElse(SIZE_DEFAULT)) : Optional.empty());
        } catch (IllegalArgumentException e) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor exec'.",
                    String.valueOf(e.getMessage()),
                    "Example: moor exec web -- ls -l");
        }
    }

    private TaskKey task(MasterClient master) {
        var workload = new WorkloadResolver(master).find(id);
        var running = workload.running();
        var target = running.stream()
                .min(Comparator.comparing(Sandbox::taskId))
                .orElseThrow(() -> FailedException.refused(
                        "Cannot run the command in '%s'.".formatted(id),
                        "It has no running task.",
                        "List running tasks with 'moor ps --tasks'."));
        if (running.size() > 1) {
            warn("'%s' has %d running tasks; using '%s'.".formatted(workload.id(), running.size(), target.taskId()));
        }
        return new TaskKey(new FrameworkId(target.frameworkId()), new TaskId(target.taskId()));
    }
}
