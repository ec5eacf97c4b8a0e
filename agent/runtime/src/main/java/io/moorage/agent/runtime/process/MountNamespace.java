package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.Descriptor;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Gives process tasks their own mount namespaces. The host's mounts do not change. The agent builds a namespace, the
 * keeper opens it for the task's first process, and an exec prefix enters it. From then on, the launch does not need the
 * agent. Thread-safe.
 */
final class MountNamespace implements AutoCloseable {
    /** The search path of commands that run before the task's environment is set. */
    static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** A task that a later prefix confines to a directory could leave it through these descriptors. */
    static final String CLOSE_FILES = "exec 3<&- 4<&- 5<&-\n";

    /** The end of each prefix. A caller whose own shell comes next may run {@link #CLOSE_FILES} there instead. */
    static final List<String> CLOSING_SHELL = List.of("/bin/sh", "-c", CLOSE_FILES + "exec \"$@\"", "close-files");

    private static final List<String> NSENTER = Files.isExecutable(Path.of("/usr/bin/nsenter"))
            ? List.of("/usr/bin/nsenter")
            : List.of("/usr/bin/env", "nsenter");

    /** The agent may not create mount namespaces. */
    static final class UnavailableException extends IOException {
        private static final long serialVersionUID = 1;

        UnavailableException(String message, IOException cause) {
            super(message, cause);
        }
    }

    private final Path staging;
    private final MountRepair repair;

    /** Open until the container terminates: a slow keeper must not find a number reused for another task. */
    private final Map<ContainerId, List<Descriptor>> held = new ConcurrentHashMap<>();

    /** @param staging a directory in the agent's data, which stays empty on the host */
    MountNamespace(Path staging) {
        this.staging = staging;
        this.repair = new MountRepair(staging);
    }

    /** Builds a container's {@linkplain MountTree#build tree}, and returns the prefix that enters it through {@link #files}. Blocks. */
    List<String> prefix(
            ContainerConfig container, Map<Path, byte[]> files, List<Mount> mounts, Optional<PrivateView> view)
            throws IOException {
        release(container.containerId());
        if (files.isEmpty() && mounts.isEmpty() && view.isEmpty()) {
            return List.of();
        }
        held.put(container.containerId(), build(container, files, mounts, view));
        var prefix = new ArrayList<>(entering(
                Stream.of(3, 4, 5).map(fd -> Path.of("/proc/self/fd/" + fd)).toList()));
        prefix.addAll(CLOSING_SHELL);
        return prefix;
    }

    /** Returns the exec prefix that enters a namespace, given the paths of the descriptors from {@link #build}. */
    static List<String> entering(List<Path> paths) {
        var prefix = new ArrayList<>(NSENTER);
        Collections.addAll(prefix, "--mount=" + paths.get(0), "--root=" + paths.get(1), "--wd=" + paths.get(2), "--");
        return prefix;
    }

    /** Returns a new namespace, its root and the sandbox in it, which the caller closes. Blocks. */
    List<Descriptor> build(
            ContainerConfig container, Map<Path, byte[]> files, List<Mount> mounts, Optional<PrivateView> view)
            throws IOException {
        var tree = new MountTree(Files.createDirectories(staging).toRealPath());
        var sandbox = MountPoints.realSandbox(container);
        var descriptors = new CopyOnWriteArrayList<Descriptor>();
        try {
            onOwnThread(() -> {
                leaveHost(mounts);
                tree.build(files, mounts, view);
                descriptors.add(Descriptor.open(Path.of("/proc/thread-self/ns/mnt")));
                descriptors.add(tree.open(Path.of("/")));
                descriptors.add(tree.open(sandbox));
                tree.activate();
            });
        } catch (IOException | RuntimeException e) {
            descriptors.forEach(Descriptor::close);
            throw e;
        }
        return descriptors;
    }

    /** Returns the files that a container's last prefix expects as descriptors 3 to 5, or none. */
    List<Path> files(ContainerId id) {
        return held.getOrDefault(id, List.of()).stream().map(Descriptor::path).toList();
    }

    /** Keeps the mounts of a container in place from now on. One that an earlier agent started may have some too. */
    void started(ContainerId id, long pid, boolean adopted) {
        if (adopted || held.containsKey(id)) {
            repair.watch(id, pid);
        }
    }

    void release(ContainerId id) {
        var descriptors = held.remove(id);
        if (descriptors != null) {
            descriptors.forEach(Descriptor::close);
        }
    }

    /** Call this when no container is being prepared. */
    @Override
    public void close() {
        repair.close();
        held.keySet().forEach(this::release);
    }

    private static void leaveHost(List<Mount> mounts) throws IOException {
        try {
            MountCalls.leaveHost();
        } catch (IOException e) {
            throw new UnavailableException(
                    "mounting '%s' needs a mount namespace (%s). Run the agent as root, or use a writable volume at a relative path"
                            .formatted(
                                    mounts.isEmpty()
                                            ? "files"
                                            : mounts.getFirst().hostPath(),
                                    e.getMessage()),
                    e);
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    /** A thread cannot be reused after it has left the host's namespace. */
    private static void onOwnThread(Work work) throws IOException {
        try {
            CompletableFuture.runAsync(
                            () -> {
                                try {
                                    work.run();
                                } catch (IOException e) {
                                    throw new CompletionException(e);
                                }
                            },
                            Thread.ofPlatform().daemon().name("mount-namespace")::start)
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
