package io.moorage.plugin.sandbox;

import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the bwrap(1) command that confines a process task. A later mount covers an earlier one.
 *
 * @param hidden the host paths that appear empty
 * @param writable the host paths and devices that every task may write
 * @param launcher the command that starts bwrap; empty to start it directly
 */
record Bubblewrap(List<Path> hidden, List<Path> writable, List<String> launcher) {
    /** To enter the user's sandbox directory and become that user, which clears them. */
    private static final List<String> USER_SWITCH = List.of("CAP_SETUID", "CAP_SETGID", "CAP_DAC_READ_SEARCH");

    /**
     * Returns the launchers to try, in order. bwrap keeps receiving the host's mounts and does not make them read-only,
     * so it starts in a namespace that receives none. An agent that is not root needs a user namespace for that, which
     * some hosts allow to bwrap alone.
     */
    static List<List<String>> launchers(boolean root) {
        return root
                ? List.of(List.of("unshare", "--mount", "--propagation", "private", "--"))
                : List.of(
                        List.of("unshare", "--map-current-user", "--mount", "--propagation", "private", "--"),
                        List.of());
    }

    /** Returns the arguments that are the same for all tasks. */
    List<String> common() throws IOException {
        var command = new ArrayList<>(launcher);
        command.addAll(List.of("bwrap", "--unshare-pid", "--unshare-ipc", "--cap-drop", "ALL"));
        command.addAll(List.of("--ro-bind", "/", "/", "--dev", "/dev", "--proc", "/proc"));
        // Root needs no capability to write most kernel settings.
        command.addAll(bind("--ro-bind", Path.of("/proc/sys")));
        // A read-only mount would not protect the sockets in /run.
        for (var directory : List.of("/tmp", "/var/tmp", "/run", "/dev/shm")) {
            if (Files.isDirectory(Path.of(directory))) {
                command.addAll(List.of("--perms", "1777", "--tmpfs", directory));
            }
        }
        // This is often a link into /run.
        var resolver = Path.of("/etc/resolv.conf");
        if (Files.exists(resolver)) {
            command.addAll(bind("--ro-bind", resolver));
        }
        for (var path : writable) {
            command.addAll(bind("--dev-bind", path));
        }
        for (var path : hidden) {
            if (Files.isDirectory(path)) {
                command.addAll(List.of("--tmpfs", path.toRealPath().toString()));
            } else if (Files.exists(path)) {
                command.addAll(
                        List.of("--dev-bind", "/dev/null", path.toRealPath().toString()));
            }
        }
        return command;
    }

    List<String> prefix(Launch launch) throws IOException {
        var config = launch.config();
        var command = new ArrayList<>(common());
        command.addAll(bind(
                "--bind",
                Path.of(config.parent().map(ContainerConfig.Parent::sandbox).orElse(config.sandbox()))));
        for (var volume : config.volumes()) {
            command.addAll(bind(config.isReadOnly(volume) ? "--ro-bind" : "--bind", Path.of(volume.hostPath())));
        }
        // The agent has already mounted these. Those with a relative target are inside the sandbox directory.
        for (var mount : launch.mounts()) {
            if (mount.containerPath().startsWith("/")) {
                command.addAll(bindResolved(
                        mount.readOnly() ? "--ro-bind" : "--dev-bind", resolve(Path.of(mount.containerPath()))));
            }
        }
        if (launch.uid().orElse(0) != 0) {
            USER_SWITCH.forEach(capability -> command.addAll(List.of("--cap-add", capability)));
        }
        command.addAll(List.of("--chdir", config.sandbox(), "--"));
        return command;
    }

    /** Resolves links first, because bwrap cannot mount on a path with an absolute link. */
    private static List<String> bind(String option, Path path) throws IOException {
        return bindResolved(option, path.toRealPath());
    }

    /** Resolves the links of a mount point, which may exist only for the task. */
    private static Path resolve(Path path) throws IOException {
        var parent = path.getParent();
        return parent == null || Files.exists(path)
                ? path.toRealPath()
                : resolve(parent).resolve(path.getFileName()).normalize();
    }

    private static List<String> bindResolved(String option, Path real) {
        // A bind alone would create the missing parent directories with mode 0700.
        return List.of("--dir", real.resolve("..").normalize().toString(), option, real.toString(), real.toString());
    }
}
