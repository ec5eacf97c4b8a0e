package io.moorage.agent.runtime.process;

import io.moorage.agent.runtime.Turns;
import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the mounts over system files in running tasks. Linux removes such a mount from every namespace when the host
 * replaces the file, as {@code useradd} and DHCP clients do. {@link MountTree} keeps a spare mount in the task's staging
 * directory, so an agent that has restarted needs no record of its own. Thread-safe.
 *
 * <p>It does not restore them in further mount namespaces of a task, such as those of the {@code sandbox} plugin.
 */
final class MountRepair implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MountRepair.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(10);

    private final Path staging;
    private final Turns turns = new Turns("mount-repair");
    private final Map<ContainerId, ProcessHandle> watched = new HashMap<>();

    MountRepair(Path staging) {
        this.staging = staging;
    }

    /** Returns the spare mount with a number. They count from zero. */
    static Path spare(Path staging, int index) {
        return staging.resolve("spare-" + index);
    }

    /** Returns the link that names the target of a spare mount. */
    static Path targetLink(Path staging, int index) {
        return staging.resolve("target-" + index);
    }

    /** Watches a container until its first process exits. */
    void watch(ContainerId id, long pid) {
        ProcessHandle.of(pid)
                .ifPresent(process -> turns.post(() -> {
                    if (watched.put(id, process) == null && watched.size() == 1) {
                        turns.later(INTERVAL, this::poll);
                    }
                }));
    }

    private void poll() {
        watched.entrySet().removeIf(entry -> !repair(entry.getKey(), entry.getValue()));
        if (!watched.isEmpty()) {
            turns.later(INTERVAL, this::poll);
        }
    }

    /** Returns whether to keep watching. */
    private boolean repair(ContainerId id, ProcessHandle process) {
        var proc = Path.of("/proc/" + process.pid());
        try {
            // A task with its own user namespace controls what its paths lead to.
            if (!process.isAlive() || !Files.exists(staging) || differs(proc, "ns/user")) {
                return false;
            }
            var real = staging.toRealPath();
            int i = 0;
            for (; Files.exists(inside(proc, targetLink(real, i)), LinkOption.NOFOLLOW_LINKS); i++) {
                var target = Files.readSymbolicLink(inside(proc, targetLink(real, i)));
                if (Files.isRegularFile(inside(proc, target), LinkOption.NOFOLLOW_LINKS)
                        && !Files.isSameFile(inside(proc, target), inside(proc, spare(real, i)))) {
                    mount(proc, spare(real, i), target);
                }
            }
            // A new task may not have entered its namespace yet.
            return i > 0 || !differs(proc, "ns/mnt");
        } catch (IOException e) {
            // A process that has exited counts as alive until it is reaped, but has no namespace.
            if (Files.exists(proc.resolve("ns/mnt"))) {
                LOG.warn("Cannot restore the mounts of container '{}': {}", id.value(), e.toString());
            }
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean differs(Path proc, String namespace) throws IOException {
        var own = TaskNamespaces.SELF.resolve(namespace);
        return Files.exists(own) && !Files.isSameFile(own, proc.resolve(namespace));
    }

    private static Path inside(Path proc, Path path) {
        return Path.of(proc + "/root" + path);
    }

    private static void mount(Path proc, Path spare, Path target) throws IOException, InterruptedException {
        try (var namespaces = new TaskNamespaces()) {
            var command = new ArrayList<>(List.of("/usr/bin/env", "-i", "PATH=" + MountNamespace.PATH));
            command.addAll(namespaces.enter(proc, true, Optional.empty()));
            if (!command.contains("nsenter")) {
                throw new IOException("the task is in the agent's namespace");
            }
            command.addAll(List.of("mount", "-n", "--bind", spare.toString(), target.toString()));
            var mount = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                if (!mount.waitFor(MOUNT_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS) || mount.exitValue() != 0) {
                    throw new IOException("mounting '%s' failed".formatted(target));
                }
            } finally {
                mount.destroyForcibly();
            }
        }
    }

    @Override
    public void close() {
        turns.close();
    }
}
