package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.AttachedChild;
import io.moorage.agent.runtime.ShellTraps;
import io.moorage.api.CommandInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Signals the main process of a task. A shell would die of the signal, so the programs that it runs get it instead.
 *
 * <p>In a task with {@code tty_info}, the {@code script} process gets the signal instead of the program.
 */
final class MainProcess {
    private static final String CAUGHT = "SigCgt:";

    /** Limits the search in a task that keeps starting shells. */
    private static final int SHELLS_MAX = 100;

    private MainProcess() {}

    static void signal(CommandInfo command, long pid, int signal) throws IOException {
        var first = ConfinedProcess.below(pid);
        boolean sent = false;
        for (var target : command.shell() ? programs(first, command.value(), signal) : List.of(first)) {
            sent |= AttachedChild.signalProcess(target.handle(), signal);
        }
        if (!sent) {
            throw new IOException("the process has exited, or the agent may not signal it");
        }
    }

    private static List<ConfinedProcess> programs(ConfinedProcess first, String command, int signal) {
        boolean trapped = ShellTraps.mentions(command, signal);
        var programs = new ArrayList<ConfinedProcess>();
        var pending = new ArrayDeque<>(List.of(first));
        int shells = 0;
        while (!pending.isEmpty()) {
            var process = pending.remove();
            try {
                var children = isShell(process) && !(trapped && catches(process, signal)) && shells++ < SHELLS_MAX
                        ? process.handle().children().map(ConfinedProcess::new).toList()
                        : List.<ConfinedProcess>of();
                if (children.isEmpty()) {
                    programs.add(process);
                }
                pending.addAll(children);
            } catch (IOException exited) {
                // The other processes still get the signal.
            }
        }
        return programs;
    }

    /** True for the command's shell and its subshells, until they call exec. */
    private static boolean isShell(ConfinedProcess process) throws IOException {
        var argv = Invocation.strings(process.directory().resolve("cmdline"));
        return argv.size() > 2 && argv.subList(0, 2).equals(List.of("/bin/sh", "-c"));
    }

    private static boolean catches(ConfinedProcess process, int signal) throws IOException {
        return Files.readAllLines(process.directory().resolve("status"), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.startsWith(CAUGHT))
                .map(line ->
                        Long.parseUnsignedLong(line.substring(CAUGHT.length()).strip(), 16))
                .anyMatch(mask -> ((mask >>> (signal - 1)) & 1) == 1);
    }
}
