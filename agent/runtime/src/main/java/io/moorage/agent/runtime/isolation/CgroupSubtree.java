package io.moorage.agent.runtime.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** A version 2 cgroup below which the agent may write: a delegated unit, or the root of a container or host. */
record CgroupSubtree(Path root) {
    private static final String LEAF = "moorage-supervisor";
    private static final String PROCESSES = "cgroup.procs";
    private static final String ENABLED = "cgroup.subtree_control";
    private static final int MOVE_PASSES_MAX = 100;

    /** Returns the subtree for a process in the given cgroup, which may be the leaf that a previous run created. */
    static CgroupSubtree around(Path cgroup) {
        return new CgroupSubtree(cgroup.endsWith(LEAF) ? Objects.requireNonNull(cgroup.getParent()) : cgroup);
    }

    /** Whether our user may move a process here, which takes write access to the common ancestor. */
    boolean isReachableFrom(Path cgroup) {
        var ancestor = root;
        while (!cgroup.startsWith(ancestor)) {
            ancestor = Objects.requireNonNull(ancestor.getParent());
        }
        return Files.isWritable(ancestor.resolve(PROCESSES));
    }

    /** Creates the parent of the regular tasks' cgroups. */
    Path createBase(String name) throws IOException {
        var base = createParent(name);
        if (Files.exists(base.resolve("cpu.weight"))) {
            CgroupDirectory.write(base.resolve("cpu.weight"), CgroupsV2.weightOfHost());
        }
        return base;
    }

    /** Creates a parent of task cgroups, with every available controller that limits need. */
    Path createParent(String name) throws IOException {
        // Only the host's root has no type, and only it may have both processes and controllers for its children.
        if (Files.exists(root.resolve("cgroup.type"))) {
            moveProcessesToLeaf();
        }
        var base = Files.createDirectories(root.resolve(name));
        var controllers = words(root.resolve("cgroup.controllers")).stream()
                .filter(CgroupsV1.CONTROLLERS::contains)
                .sorted()
                .map(controller -> "+" + controller)
                .collect(Collectors.joining(" "));
        Files.writeString(root.resolve(ENABLED), controllers);
        Files.writeString(base.resolve(ENABLED), controllers);
        // Java 21 reads only its own cgroup's limits, and the agent derives its resources from them.
        for (var limit : List.of("memory.max", "cpu.max")) {
            if (Files.exists(root.resolve(LEAF).resolve(limit))) {
                Files.writeString(root.resolve(LEAF).resolve(limit), Files.readString(root.resolve(limit)));
            }
        }
        return base;
    }

    private void moveProcessesToLeaf() throws IOException {
        var type = Files.readString(root.resolve("cgroup.type")).strip();
        if (!type.equals("domain")) {
            throw new IOException(
                    "cgroup '%s' has type '%s' until its container or unit is restarted".formatted(root, type));
        }
        var leaf = Files.createDirectories(root.resolve(LEAF));
        var cause = "some are outside the agent's pid namespace, or keep forking";
        for (int pass = 0; pass < MOVE_PASSES_MAX; pass++) {
            var pids = Files.readAllLines(root.resolve(PROCESSES));
            if (pids.isEmpty()) {
                return;
            }
            for (var pid : pids) {
                try {
                    Files.writeString(leaf.resolve(PROCESSES), pid);
                } catch (IOException e) {
                    // A process that has exited is absent from the next pass.
                    cause = e.toString();
                }
            }
        }
        throw new IOException("cannot move the processes of cgroup '%s': %s".formatted(root, cause));
    }

    /** Returns the controllers of the cgroups in a base. */
    static Set<String> controllers(Path base) throws IOException {
        return words(base.resolve(ENABLED));
    }

    /** Stops the scope that {@link CgroupDelegation} started for a base, if any, by killing its placeholder. */
    static void releaseScope(Path base) throws IOException {
        if (Objects.requireNonNull(base.getParent()).endsWith(base.getFileName() + ".scope")) {
            for (var pid : Files.readAllLines(base.resolveSibling(LEAF).resolve(PROCESSES))) {
                ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    private static Set<String> words(Path file) throws IOException {
        return Set.of(Files.readString(file).strip().split(" ", -1));
    }
}
