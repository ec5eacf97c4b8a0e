package io.moorage.cli.tasks;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.ExecSession;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.TaskEnding;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "exec",
        description = "Run a command in a running task and exit with its exit code.",
        showEndOfOptionsDelimiterInUsageHelp = true,
        footer = {
            "",
            "It needs only a connection to a master. The command and its background processes are killed when you disconnect, the task or agent stops, or the leading master changes.",
            "The command does not inherit Landlock rules unless an isolator sets them in its command prefix.",
            "",
            "Example: moor exec -it web -- sh"
        })
public final class ExecVerb extends AskingVerb {
    /** The exit codes after SIGKILL and SIGTERM. */
    private static final Set<Integer> KILLED = Set.of(137, 143);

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

    private Optional<Sandbox> task = Optional.empty();
    private int commandExitCode;

    public ExecVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var master = master();
        var session = new ExecSession(command, environment, interactive, tty);
        commandExitCode = session.run(invocation(), master, () -> {
            var found = runningTask(
                    this, new WorkloadResolver(master).find(id), "Cannot run the command in '%s'.".formatted(id));
            task = Optional.of(new Sandbox(
                    master, found.frameworkId().value(), found.taskId().value(), Optional.empty()));
            return found;
        });
        if (KILLED.contains(commandExitCode)) {
            explainKill();
        }
        return ExitCode.OK;
    }

    /** A task that stops takes its sessions with it, which their exit code does not show. */
    private void explainKill() {
        try {
            task.flatMap(TaskEnding::await).flatMap(TaskEnding::of).ifPresent(this::warn);
        } catch (FailedException unreachable) {
            // The exit code matters more than its explanation.
        }
    }

    @Override
    protected int processExitCode(ExitCode result) {
        return commandExitCode;
    }

    /** Returns the first running task of a workload, or the task with this ID. */
    static TaskKey runningTask(Verb verb, Workload workload, String failure) {
        var running = workload.running();
        var target = running.stream()
                .min(Comparator.comparing(Sandbox::taskId))
                .orElseThrow(() -> FailedException.refused(
                        failure,
                        "It has no running task.",
                        "Run 'moor describe %s' to see why.".formatted(workload.id())));
        if (running.size() > 1) {
            verb.warn(
                    "'%s' has %d running tasks; using '%s'.".formatted(workload.id(), running.size(), target.taskId()));
        }
        return new TaskKey(new FrameworkId(target.frameworkId()), new TaskId(target.taskId()));
    }
}
