package io.moorage.benchmarks.peer;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A network namespace with only a loopback interface. A peer must not reach cloud metadata or any other host. */
public final class NetworkNamespace {

    private NetworkNamespace() {}

    /** Whether this process has no way to another host. */
    public static boolean isClosed() throws IOException {
        for (var each : NetworkInterface.networkInterfaces().toList()) {
            if (each.isUp() && !each.isLoopback()) {
                return false;
            }
        }
        return true;
    }

    /** Returns a command that runs the given one in a new namespace. Nomad's mounts end with it too. */
    public static List<String> around(List<String> command) throws IOException {
        var wrapped = new ArrayList<>(List.of("unshare", "--net", "--mount"));
        if (!Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)) {
            wrapped.addAll(List.of("--map-current-user", "--keep-caps"));
        }
        wrapped.addAll(List.of("sh", "-c", "ip link set lo up && exec \"$@\"", "sh"));
        wrapped.addAll(command);
        return wrapped;
    }

    /** Runs a command in a new namespace with this process's streams, and returns its exit code. */
    public static int run(List<String> command) throws IOException, InterruptedException {
        return new ProcessBuilder(around(command)).inheritIO().start().waitFor();
    }

    /** The processes in this process's namespace. Unlike its descendants, they include those that have detached. */
    static Set<ProcessHandle> processes() throws IOException {
        var own = Files.readSymbolicLink(link(ProcessHandle.current()));
        return ProcessHandle.allProcesses()
                .filter(process -> {
                    try {
                        return Files.readSymbolicLink(link(process)).equals(own);
                    } catch (IOException goneOrForeign) {
                        return false;
                    }
                })
                .collect(Collectors.toSet());
    }

    private static Path link(ProcessHandle process) {
        return Path.of("/proc/%d/ns/net".formatted(process.pid()));
    }
}
