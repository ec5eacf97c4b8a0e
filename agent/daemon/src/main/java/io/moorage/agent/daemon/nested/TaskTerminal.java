package io.moorage.agent.daemon.nested;

import io.moorage.agent.daemon.session.Session;
import io.moorage.agent.daemon.session.Sessions;
import io.moorage.agent.daemon.session.Target;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.TaskInfo;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ExecRequest;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The terminal of a task with {@code tty_info}. It must outlive the agent, so script(1) holds it inside the task: input
 * comes from a named pipe, and output goes to the stdout file. Attaching runs commands with the task's own privileges.
 *
 * <p>An attached client may miss what the task prints as it exits.
 */
public final class TaskTerminal {
    private static final byte CTRL_D = 4;

    private final Sessions sessions;
    private final Target target;

    TaskTerminal(Sessions sessions, Target target) {
        this.sessions = sessions;
        this.target = target;
    }

    static boolean present(TaskInfo task) {
        return task.terminal().isPresent()
                && task.container().map(ContainerInfo::image).orElse("").isEmpty();
    }

    /** Returns the container with its command on a terminal, if the task asks for one. */
    public static ContainerConfig wrap(ContainerConfig config) {
        var task = config.task();
        if (!present(task)) {
            return config;
        }
        var command = task.command();
        var shell = config.environment().get("SHELL");
        var inner = String.join(
                "; ",
                "ln -s \"$(tty)\" .tty",
                stty(task.terminal().orElseThrow()),
                shell == null ? "unset SHELL" : "SHELL=" + quote(shell),
                ContainerWire.argv(command.shell(), command.value(), command.arguments()).stream()
                        .map(TaskTerminal::quote)
                        .collect(Collectors.joining(" ", "exec ", "")));
        var outer = "mkfifo -m 600 .tty-input && export SHELL=/bin/sh && exec script -qefc %s /dev/null <>.tty-input"
                .formatted(quote(inner));
        return config.withTask(task.toBuilder()
                .command(CommandInfo.shell(outer, command.environment())
                        .fetching(command.uris())
                        .as(command.user()))
                .build());
    }

    Future<?> attachOutput(OutputAttachment output) {
        long size = Path.of(target.config().sandbox(), "stdout").toFile().length();
        return output.stream(run("exec tail -c +" + (size + 1) + " -f stdout", output), true);
    }

    Future<?> attachInput(RoutingContext context) {
        var pipe = run("[ -p .tty-input ] && exec cat >.tty-input", Session.DISCARD);
        context.addEndHandler(done -> pipe.kill());
        return new InputAttachment(
                        context,
                        bytes -> pipe.write(bytes.length == 0 ? new byte[] {CTRL_D} : bytes),
                        size -> run(stty(size) + " -F .tty", Session.DISCARD).exited())
                .copy(pipe)
                .compose(nothing -> pipe.write(new byte[0]))
                .compose(nothing -> pipe.succeeded());
    }

    private Session run(String script, Session.Output output) {
        return sessions.start(
                target, new ExecRequest(List.of("/bin/sh", "-c", script), new TreeMap<>(), Optional.empty()), output);
    }

    private static String stty(TerminalSize size) {
        return "stty rows " + size.rows() + " cols " + size.columns();
    }

    private static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
