package io.moorage.agent.daemon.volumes.guard;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the processes of a container without its runtime, which may have died with the agent.
 *
 * @param pid of the first process; 0 while it is unknown
 * @param startTime of that process, to detect a reused pid
 */
public record GuardedTask(String containerId, String token, boolean image, long pid, String startTime) {
    private static final Pattern DOCKER_ID = Pattern.compile("[0-9a-f]{64}");

    /** Describes a container whose runtime has just confirmed the pid. */
    public static GuardedTask of(String containerId, String token, boolean image, long pid) {
        return new GuardedTask(containerId, token, image, pid, pid > 1 ? Proc.stat(pid, Proc.START_TIME) : "");
    }

    static GuardedTask parse(String text) {
        var fields = text.split(",", -1);
        return new GuardedTask(
                fields[0], fields[1], Boolean.parseBoolean(fields[2]), Long.parseLong(fields[3]), fields[4]);
    }

    String format() {
        return String.join(",", containerId, token, Boolean.toString(image), Long.toString(pid), startTime);
    }

    /** A remote Docker engine reports pids that mean nothing on this host. */
    boolean firstProcessRuns() {
        return !startTime.isEmpty()
                && startTime.equals(Proc.stat(pid, Proc.START_TIME))
                && !Proc.stat(pid, Proc.STATE).equals("Z")
                && (!image || isMarked(pid));
    }

    private boolean isMarked(long other) {
        return image
                ? Proc.read(other, "mountinfo").contains("/" + containerId + " /mnt/mesos/sandbox ")
                : Proc.read(other, "cgroup").contains(containerId)
                        || Proc.read(other, "environ").contains("MOORAGE_TASK_TOKEN=" + token + "\0");
    }

    private Optional<Long> anyProcess() {
        return firstProcessRuns()
                ? Optional.of(pid)
                : Proc.ids("/proc").stream().filter(this::isMarked).findFirst();
    }

    /** The agent may itself run in a container, whose ID is then in the same paths. */
    Optional<String> dockerId() {
        var own = Proc.read(Path.of("/proc/self/cgroup"));
        return !image
                ? Optional.empty()
                : anyProcess()
                        .flatMap(member -> DOCKER_ID
                                .matcher(Proc.read(member, "cgroup"))
                                .results()
                                .map(MatchResult::group)
                                .filter(id -> !own.contains(id))
                                .findFirst());
    }

    /** Returns the cgroup that holds this container alone. */
    Optional<Cgroup> cgroup(String controller) {
        return anyProcess()
                .flatMap(member -> Cgroup.of(member, controller))
                .flatMap(cgroup -> (image ? dockerId() : Optional.of(containerId)).flatMap(cgroup::named));
    }

    Set<Long> processes() {
        return cgroup(Cgroup.V2)
                .or(() -> cgroup("pids"))
                .map(own -> own.processes().collect(Collectors.toSet()))
                .orElseGet(this::search);
    }

    /** Servers overwrite their environment, so descendants and the members of sessions count too. */
    private Set<Long> search() {
        var related = new HashMap<String, List<Long>>();
        var pending = new ArrayDeque<Long>();
        for (long other : Proc.ids("/proc")) {
            if (other > 1 && other != ProcessHandle.current().pid()) {
                related.computeIfAbsent(Proc.stat(other, Proc.PARENT), key -> new ArrayList<>())
                        .add(other);
                related.computeIfAbsent(Proc.stat(other, Proc.SESSION), key -> new ArrayList<>())
                        .add(other);
                if (isMarked(other) || (other == pid && firstProcessRuns())) {
                    pending.add(other);
                }
            }
        }
        var found = new HashSet<Long>();
        while (!pending.isEmpty()) {
            long next = pending.remove();
            if (found.add(next)) {
                pending.addAll(related.getOrDefault(Long.toString(next), List.of()));
            }
        }
        return found;
    }

    /** Sends SIGKILL to all processes, and returns whether there were any. */
    boolean kill() throws IOException {
        var all = processes();
        if (all.isEmpty()) {
            return false;
        }
        var docker = dockerId();
        var freezer = Freezer.of(this);
        long refused = all.stream()
                .flatMap(each -> ProcessHandle.of(each).stream())
                .filter(process -> !process.destroyForcibly() && process.isAlive())
                .count();
        // In version 1 of cgroups, a frozen process dies only when it is thawed.
        freezer.thaw();
        if (refused > 0 && docker.isPresent()) {
            Proc.run("docker", "kill", docker.get());
        }
        return true;
    }
}
