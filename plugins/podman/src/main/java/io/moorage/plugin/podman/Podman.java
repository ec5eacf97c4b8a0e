package io.moorage.plugin.podman;

import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.RuntimeContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The podman command, for the containers of one agent. Each container has a directory from before its creation until after its removal,
 * whose lock the commands that create, inspect and remove it hold. A command of the agent's previous run may still be running. Blocks.
 */
final class Podman {
    private static final System.Logger LOG = System.getLogger(Podman.class.getName());
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(5);
    private static final String SECRET_SUFFIX = ".secret";

    private final List<String> command = new ArrayList<>(List.of("podman"));
    private final RuntimeContext context;

    interface Work {
        void run() throws IOException;
    }

    Podman(List<String> options, RuntimeContext context) {
        this.context = context;
        if (!Files.exists(Path.of("/run/systemd/system"))) {
            command.add("--cgroup-manager=cgroupfs");
        }
        // crun refuses a host that has both versions of cgroups.
        if (Files.exists(Path.of("/sys/fs/cgroup/unified"))) {
            command.add("--runtime=runc");
        }
        command.addAll(options);
    }

    static void inBackground(String action, Work work) {
        Thread.ofPlatform().daemon().name("podman").start(() -> {
            try {
                work.run();
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "Cannot %s: %s.".formatted(action, e.getMessage()));
            }
        });
    }

    String agentIp() {
        return context.agentIp();
    }

    /** Returns a name that no other agent of this host uses. */
    String nameOf(ContainerId id) {
        return "moorage-"
                + UUID.nameUUIDFromBytes(
                        (context.stateDirectory() + "/" + id.value()).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the directory of a container, which only root can read. */
    Path directoryOf(String name) throws IOException {
        return Files.createDirectories(
                Path.of(context.stateDirectory(), name),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Returns the names of this agent's containers, without asking Podman. */
    List<String> recordedNames() {
        return list(Path.of(context.stateDirectory()));
    }

    private static List<String> list(Path directory) {
        return List.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]));
    }

    /** Returns the names of all containers of this host. */
    List<String> containerNames() throws IOException {
        return run(List.of("ps", "--all", "--format={{.Names}}")).lines().toList();
    }

    ProcessBuilder builder(List<String> arguments) {
        var builder = new ProcessBuilder(
                Stream.concat(command.stream(), arguments.stream()).collect(Collectors.toCollection(ArrayList::new)));
        // Podman would take these as orders from systemd, and stay in the agent's cgroup.
        builder.environment().keySet().removeAll(List.of("NOTIFY_SOCKET", "INVOCATION_ID", "LISTEN_FDS"));
        return builder;
    }

    /** Returns a command that holds the container's lock, and that a Ctrl-C for the agent does not reach. */
    ProcessBuilder locked(String name, List<String> arguments) throws IOException {
        var directory = directoryOf(name);
        var builder = builder(arguments).directory(directory.toFile());
        builder.command().addAll(0, List.of("setsid", "--wait", "flock", "--close", directory.toString()));
        return builder;
    }

    String run(List<String> arguments) throws IOException {
        return output(builder(arguments).start(), COMMAND_TIMEOUT);
    }

    String runLocked(String name, List<String> arguments) throws IOException {
        return output(locked(name, arguments).start(), COMMAND_TIMEOUT);
    }

    /** Waits for a command and returns its output, or throws with its error message. */
    static String output(Process process, Duration timeout) throws IOException {
        process.getOutputStream().close();
        var out = read(process.getInputStream());
        var errors = read(process.getErrorStream());
        if (await(process, timeout) != 0) {
            throw new IOException(lastLine(errors.join()));
        }
        return out.join().strip();
    }

    static int await(Process process, Duration timeout) throws IOException {
        try {
            if (process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                return process.exitValue();
            }
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new IOException("Podman did not finish within %d s".formatted(timeout.toSeconds()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the wait for Podman was interrupted", e);
        }
    }

    static String lastLine(String errors) {
        return errors.strip()
                .lines()
                .reduce("Podman failed", (earlier, later) -> later)
                .replaceFirst("^Error: ", "");
    }

    private static CompletableFuture<String> read(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (stream) {
                        return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
                    } catch (IOException closed) {
                        return "";
                    }
                },
                Thread.ofPlatform().daemon().name("podman-output")::start);
    }

    /** Stores a value as a secret of Podman that is removed with the container, and returns the secret's name. */
    String createSecret(String name, String value) throws IOException {
        var secret = "moorage-" + UUID.randomUUID();
        var file = Files.writeString(directoryOf(name).resolve(secret + SECRET_SUFFIX), value);
        try {
            runLocked(name, List.of("secret", "create", secret, file.toString()));
        } finally {
            Files.writeString(file, "");
        }
        return secret;
    }

    /** Removes a container with all that it left. After a failure its directory stays, so the next recovery tries again. */
    void removeLater(String name) {
        inBackground("remove container '%s'".formatted(name), () -> {
            runLocked(name, List.of("rm", "--force", "--time=0", "--ignore", "--volumes", name));
            var directory = directoryOf(name);
            for (var file : list(directory)) {
                if (file.endsWith(SECRET_SUFFIX)) {
                    // It is missing if the agent stopped before it was created.
                    await(
                            builder(List.of("secret", "rm", file.replace(SECRET_SUFFIX, "")))
                                    .start(),
                            COMMAND_TIMEOUT);
                }
                Files.deleteIfExists(directory.resolve(file));
            }
            Files.deleteIfExists(directory);
        });
    }
}
