package io.moorage.plugin.podman;

import io.moorage.api.CommandInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.SigtermScope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Signals the processes of a container from the host, which is faster than Podman and reaches more than the first one. */
final class ContainerSignals {
    private static final int SIGKILL = 9;
    private static final int SIGTERM = 15;
    private static final Map<Integer, String> NAMES =
            Map.of(1, "HUP", 2, "INT", 3, "QUIT", 10, "USR1", 12, "USR2", 15, "TERM");

    /** The kernel kills all processes when the first exits, so the shell waits for the others. */
    private static final String HANDLER =
            "trap 'while kill -0 -1; do sleep 0.1 || sleep 1; done 2>/dev/null; exit 143' TERM; ";

    private ContainerSignals() {}

    /** Returns the line that the shell of a container runs. */
    static String shellLine(ContainerConfig config) {
        return (stopsAll(config) ? HANDLER : "") + config.task().command().value();
    }

    private static boolean stopsAll(ContainerConfig config) {
        return config.task().command().shell() && !SigtermScope.sessionOnly(config);
    }

    /** Does not block. */
    static void send(ProcessHandle first, ContainerConfig config, int signal, String stopSignal) {
        if (signal == SIGKILL) {
            first.destroyForcibly();
            return;
        }
        boolean replaced =
                signal == SIGTERM && config.settings().image().stopSignal() && !stopSignal.matches("|15|(SIG)?TERM");
        var name = replaced ? stopSignal.replaceFirst("^SIG", "") : Integer.toString(signal);
        boolean all = signal == SIGTERM && !replaced && stopsAll(config);
        Podman.inBackground(
                "signal a container",
                () -> kill(name, Stream.concat(Stream.of(first), all ? first.descendants() : Stream.empty())));
    }

    /** Signals the program that a shell command runs, unless the command traps the signal. */
    static void sendToMain(ProcessHandle first, CommandInfo command, int signal) throws IOException {
        var trap = "(?is).*\\btrap\\s.*\\s(%d|(SIG)?%s)([\\s;&)].*)?"
                .formatted(signal, NAMES.getOrDefault(signal, "WINCH"));
        var main = first;
        if (command.shell() && !command.value().matches(trap)) {
            // Subshells have the command line of the shell.
            while (read(main, "cmdline").endsWith(command.value() + "\0")) {
                var child = main.children().findFirst();
                if (child.isEmpty()) {
                    break;
                }
                main = child.get();
            }
        }
        kill(Integer.toString(signal), Stream.of(main));
    }

    /** A process that has exited is not an error. */
    static void kill(String signal, Stream<ProcessHandle> processes) throws IOException {
        var command = new ArrayList<>(List.of("/bin/sh", "-c", "kill \"$@\" 2>/dev/null; true", "sh", "-" + signal));
        processes.filter(ProcessHandle::isAlive).forEach(process -> command.add(Long.toString(process.pid())));
        Podman.output(new ProcessBuilder(command).start(), Duration.ofMinutes(1));
    }

    /** Returns a file of a process, or an empty text if it has exited. */
    static String read(ProcessHandle process, String file) {
        try {
            return new String(Files.readAllBytes(Path.of("/proc/" + process.pid(), file)), StandardCharsets.UTF_8);
        } catch (IOException exited) {
            return "";
        }
    }
}
