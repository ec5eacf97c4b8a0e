package io.moorage.agent.daemon.volumes.guard;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** One way to pause a task. Both methods may be repeated, and a thaw needs no state from the freeze. */
sealed interface Freezer {
    String V1 = "freezer";
    String V1_STATE = "freezer.state";
    String V2_STATE = "cgroup.freeze";

    /** Requests the freeze, and returns whether every process has stopped. */
    boolean freeze() throws IOException;

    void thaw() throws IOException;

    /** Returns the best way that this host has for the task. */
    static Freezer of(GuardedTask task) {
        var unified = task.cgroup(Cgroup.V2)
                .filter(cgroup -> cgroup.canWrite(V2_STATE))
                .<Freezer>map(Unified::new);
        if (task.image()) {
            return task.cgroup(V1)
                    .filter(cgroup -> cgroup.canWrite(V1_STATE))
                    .<Freezer>map(Legacy::new)
                    .or(() -> unified)
                    .or(() -> task.dockerId().map(DockerPause::new))
                    .orElseGet(() -> new Signals(task));
        }
        return unified.or(() -> Cgroup.top(V1)
                        .filter(top -> top.canWrite("cgroup.procs"))
                        .map(top -> new Temporary(task, top)))
                .orElseGet(() -> new Signals(task));
    }

    /** The task's cgroup of version 2. */
    record Unified(Cgroup cgroup) implements Freezer {
        @Override
        public boolean freeze() throws IOException {
            cgroup.write(V2_STATE, "1");
            return cgroup.read("cgroup.events").contains("frozen 1");
        }

        @Override
        public void thaw() throws IOException {
            if (cgroup.canWrite(V2_STATE)) {
                cgroup.write(V2_STATE, "0");
            }
        }
    }

    /** A freezer cgroup of version 1. */
    record Legacy(Cgroup cgroup) implements Freezer {
        @Override
        public boolean freeze() throws IOException {
            cgroup.write(V1_STATE, "FROZEN");
            return cgroup.read(V1_STATE).startsWith("FROZEN");
        }

        @Override
        public void thaw() throws IOException {
            if (cgroup.canWrite(V1_STATE)) {
                cgroup.write(V1_STATE, "THAWED");
            }
        }
    }

    /** In version 1, a process task has a freezer cgroup only during a freeze, because each cgroup slows launches down. */
    record Temporary(GuardedTask task, Cgroup top) implements Freezer {
        private static final int PASSES_MAX = 20;

        private Cgroup own() {
            return new Cgroup(top.directory().resolve("moorage-frozen-" + task.containerId()));
        }

        @Override
        public boolean freeze() throws IOException {
            Files.createDirectories(own().directory());
            boolean frozen = new Legacy(own()).freeze();
            var inside = own().processes().collect(Collectors.toSet());
            var outside = task.processes().stream()
                    .filter(pid -> !inside.contains(pid) && !allThreadsIn("ZX", pid))
                    .toList();
            outside.forEach(own()::take);
            return frozen && outside.isEmpty();
        }

        @Override
        public void thaw() throws IOException {
            new Legacy(own()).thaw();
            var home = Cgroup.of(ProcessHandle.current().pid(), V1).orElse(top);
            var directory = own().directory().toFile();
            for (int pass = 0; pass < PASSES_MAX && directory.exists() && !directory.delete(); pass++) {
                own().processes().forEach(home::take);
                LockSupport.parkNanos(Duration.ofMillis(pass).toNanos());
            }
        }
    }

    /** For an agent that may not write to Docker's cgroups. */
    record DockerPause(String id) implements Freezer {
        @Override
        public boolean freeze() throws IOException {
            if (!Proc.run("docker", "pause", id)) {
                throw new IOException("'docker pause' failed. Run the agent as root, or set 'freeze: off'");
            }
            return true;
        }

        @Override
        public void thaw() throws IOException {
            Proc.run("docker", "unpause", id);
        }
    }

    /** For a host without cgroups. */
    record Signals(GuardedTask task) implements Freezer {
        @Override
        public boolean freeze() throws IOException {
            var all = task.processes();
            var running = all.stream().filter(pid -> !allThreadsIn("TtZX", pid)).toList();
            Proc.signal("STOP", running);
            // A parent in vfork(2) cannot stop before its child has called exec.
            var blocked = running.stream()
                    .filter(pid -> Proc.stat(pid, Proc.STATE).equals("D"))
                    .map(String::valueOf)
                    .toList();
            Proc.signal(
                    "CONT",
                    all.stream()
                            .filter(pid -> blocked.contains(Proc.stat(pid, Proc.PARENT)))
                            .toList());
            return running.isEmpty() && all.containsAll(task.processes());
        }

        @Override
        public void thaw() throws IOException {
            Proc.signal("CONT", task.processes());
        }
    }

    private static boolean allThreadsIn(String states, long pid) {
        return Proc.ids("/proc/" + pid + "/task").stream()
                .allMatch(thread -> states.contains(Proc.stat(thread, Proc.STATE)));
    }
}
