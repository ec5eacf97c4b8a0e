package io.moorage.cli.tasks.client;

import io.moorage.api.TaskKey;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A command in a task, connected to this process's streams.
 *
 * @param interactive whether it gets standard input
 * @param tty whether it runs on a terminal
 */
public record ExecSession(List<String> command, Map<String, String> environment, boolean interactive, boolean tty) {
    private static final TerminalSize SIZE_DEFAULT = new TerminalSize(24, 80);

    /** Returns the command's exit code. The command is validated before the task is looked up. */
    public int run(Invocation local, MasterClient master, Supplier<TaskKey> task) throws InterruptedException {
        var terminal = tty ? LocalTerminal.find() : Optional.<LocalTerminal>empty();
        var request = request(local, terminal);
        var raw = terminal.filter(any -> interactive);
        var input = Optional.of(interactive ? System.in : InputStream.nullInputStream())
                .filter(in -> interactive || !tty);
        try (var socket = new ExecSocket(master, task.get(), request)) {
            raw.ifPresent(LocalTerminal::enterRawMode);
            return new ExecStreams(socket, input, terminal).run(local.out(), local.err());
        } finally {
            raw.ifPresent(LocalTerminal::restore);
        }
    }

    private ExecRequest request(Invocation local, Optional<LocalTerminal> terminal) {
        var variables = new TreeMap<>(environment);
        if (tty) {
            variables.putIfAbsent("TERM", local.variable("TERM").orElse("xterm"));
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
}
