package io.moorage.agent.runtime.isolation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The memory that is left on the host and in the cgroups that enclose an agent's tasks. */
public final class HostMemory {
    private HostMemory() {}

    /** Returns the smallest of MemAvailable and the room in a memory cgroup and each of its ancestors. */
    public static OptionalLong availableBytes(Optional<Path> cgroup) {
        return availableBytes(Path.of("/proc/meminfo"), cgroup);
    }

    static OptionalLong availableBytes(Path meminfo, Optional<Path> cgroup) {
        var host = ContainerUsage.lines(meminfo).stream()
                .filter(line -> line.startsWith("MemAvailable:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024);
        var enclosing = cgroup.stream().flatMap(HostMemory::withAncestors).flatMapToLong(HostMemory::room);
        return LongStream.concat(host, enclosing).min();
    }

    /** Returns a cgroup and its ancestors, innermost first. */
    static Stream<Path> withAncestors(Path cgroup) {
        return Stream.iterate(
                cgroup, path -> path != null && Files.exists(path.resolve("cgroup.procs")), Path::getParent);
    }

    /** The page cache counts as room, because the kernel frees it before it kills a process. */
    private static LongStream room(Path cgroup) {
        boolean v1 = Files.exists(cgroup.resolve("memory.limit_in_bytes"));
        var limit = ContainerUsage.number(cgroup.resolve(v1 ? "memory.limit_in_bytes" : "memory.max"));
        if (limit == null) {
            return LongStream.empty();
        }
        long used = Objects.requireNonNullElse(
                ContainerUsage.number(cgroup.resolve(v1 ? "memory.usage_in_bytes" : "memory.current")), 0L);
        var stat = ContainerUsage.numbers(cgroup.resolve("memory.stat"));
        var prefix = v1 ? "total_" : "";
        long cache = stat.getOrDefault(prefix + "inactive_file", 0L) + stat.getOrDefault(prefix + "active_file", 0L);
        return LongStream.of(Math.clamp(limit - used + cache, 0, limit));
    }
}
