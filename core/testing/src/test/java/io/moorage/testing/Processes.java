package io.moorage.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the processes of tasks. The same test may run elsewhere on the host, so a match needs a directory or a unique argument. */
public final class Processes {
    private Processes() {}

    /** Returns the processes, in whatever container, that have this argument. */
    public static List<ProcessHandle> withArgument(String argument) {
        return ProcessHandle.allProcesses()
                .filter(process -> commandLine(process).contains("\0" + argument + "\0"))
                .toList();
    }

    /** Returns a process that has this argument and works in or below the directory. */
    public static Optional<ProcessHandle> find(Path directory, String argument) {
        return withArgument(argument).stream()
                .filter(process -> worksBelow(directory, process))
                .findFirst();
    }

    public static boolean worksBelow(Path directory, ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
                    .startsWith(directory.toRealPath());
        } catch (IOException exitedOrForeign) {
            return false;
        }
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
        } catch (IOException exited) {
            return "";
        }
    }
}
