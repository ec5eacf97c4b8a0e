package io.moorage.agent.runtime.isolation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What containers use now, by the names that Mesos has for it ({@code ResourceStatistics}). One is found by its first process, whoever started that:
 * Docker, too, gives each container cgroups and a network of its own. Where it has no cgroup of its own, its processes are counted one by one, and those of the
 * host are looked through once for all containers that are asked for. One look is for one thread; it blocks as long as the kernel takes.
 */
public final class ContainerUsage {
    private static final Path PROC = Path.of("/proc");
    private static final double TICKS_PER_SECOND = 100; // USER_HZ, the same for all of Linux' user space
    private static final double MICROS_PER_SECOND = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long PAGE_BYTES = pageBytes();
    private static final List<String> NET = List.of("bytes", "packets", "errors", "dropped");
    private static final int NET_SENT = 8;

    private final List<String> mounts = lines(PROC.resolve("self/mountinfo")).stream()
            .filter(line -> line.contains(" - cgroup"))
            .toList();
    private final CgroupMounts ours = new CgroupMounts(mounts, lines(PROC.resolve("self/cgroup")));
    /** By their parents; empty until it is needed. */
    private Map<Long, List<Process>> processes = Map.of();

    /** A line of /proc/PID/stat; times are those of the process and of the dead that it has waited for. */
    private record Process(long pid, long parent, long userTicks, long systemTicks, long threads, long residentPages) {
        private static final int FIELDS = 22;

        /** See proc(5); the name may hold anything, so fields are counted from its end. */
        static Optional<Process> of(long pid) {
            var line = String.join("", lines(PROC.resolve(pid + "/stat")));
            var fields = line.substring(line.lastIndexOf(')') + 1).trim().split(" ", -1);
            return fields.length < FIELDS
                    ? Optional.empty()
                    : Optional.of(new Process(
                            pid,
                            Long.parseLong(fields[1]),
                            Long.parseLong(fields[11]) + Long.parseLong(fields[13]),
                            Long.parseLong(fields[12]) + Long.parseLong(fields[14]),
                            Long.parseLong(fields[17]),
                            Long.parseLong(fields[21])));
        }
    }

    private ContainerUsage() {}

    /** The first mapping of this process says it; 4 KB nearly everywhere, more on some ARM hosts. */
    private static long pageBytes() {
        try (var smaps = Files.newBufferedReader(PROC.resolve("self/smaps"), StandardCharsets.ISO_8859_1)) {
            return smaps.lines()
                    .limit(100)
                    .filter(line -> line.startsWith("KernelPageSize:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                    .findFirst()
                    .orElse(4096);
        } catch (IOException unseen) {
            return 4096;
        }
    }

    /** Begins to look. */
    public static ContainerUsage now() {
        return new ContainerUsage();
    }

    /** Empty if no such process runs here. */
    public SortedMap<String, Number> of(long pid) {
        var usage = new TreeMap<String, Number>();
        var cgroups = lines(PROC.resolve(pid + "/cgroup"));
        if (cgroups.isEmpty()) {
            return usage;
        }
        var directory = directories(cgroups);
        var memory = directory.apply("memory");
        count(processes(pid, directory.apply("pids").or(() -> memory)), usage);
        directory.apply("cpuacct").ifPresent(cgroup -> cpu(cgroup, usage));
        directory.apply("cpu").ifPresent(cgroup -> throttling(cgroup, usage));
        memory.ifPresent(cgroup -> memory(cgroup, usage));
        network(pid, usage);
        return usage;
    }

    /** Returns the counters that reclaim needs; empty if no such process runs here. */
    public Optional<ContainerReading> reading(long pid) {
        var cgroups = lines(PROC.resolve(pid + "/cgroup"));
        if (cgroups.isEmpty()) {
            return Optional.empty();
        }
        var directory = directories(cgroups);
        var memory = directory.apply("memory");
        var members = processes(pid, directory.apply("pids").or(() -> memory));
        var usage = new TreeMap<String, Number>();
        count(members, usage);
        directory.apply("cpuacct").ifPresent(cgroup -> cpu(cgroup, usage));
        memory.ifPresent(cgroup -> memory(cgroup, usage));
        double seconds = usage.getOrDefault("cpus_user_time_secs", 0).doubleValue()
                + usage.getOrDefault("cpus_system_time_secs", 0).doubleValue();
        var unified = apart(new CgroupMounts(mounts, cgroups).v2(), ours.v2());
        return Optional.of(new ContainerReading(
                Duration.ofNanos(Math.round(seconds * NANOS_PER_SECOND)),
                usage.getOrDefault("mem_rss_bytes", 0).longValue(),
                unified.flatMap(cgroup -> WaitTimes.stalled(cgroup.resolve("cpu.pressure")))
                        .orElseGet(() -> WaitTimes.queued(members.stream().map(Process::pid))),
                unified.flatMap(cgroup -> WaitTimes.stalled(cgroup.resolve("memory.pressure")))
                        .orElse(Duration.ZERO)));
    }

    /** Returns a container's own cgroups by controller, given the lines of {@code /proc/PID/cgroup}. */
    private Function<String, Optional<Path>> directories(List<String> cgroups) {
        var its = new CgroupMounts(mounts, cgroups);
        return controller -> apart(its.v1(controller), ours.v1(controller)).or(() -> apart(its.v2(), ours.v2()));
    }

    /** A cgroup that it does not share with the agent. */
    private static Optional<Path> apart(Optional<CgroupMounts.Mount> its, Optional<CgroupMounts.Mount> ours) {
        return its.filter(mount -> !mount.own().equals(mount.point()))
                .map(CgroupMounts.Mount::own)
                .filter(own ->
                        ours.map(CgroupMounts.Mount::own).filter(own::equals).isEmpty());
    }

    private List<Process> processes(long pid, Optional<Path> cgroup) {
        var listed = cgroup.stream()
                .flatMap(directory -> lines(directory.resolve("cgroup.procs")).stream())
                .flatMap(id -> Process.of(Long.parseLong(id)).stream())
                .toList();
        return listed.isEmpty() ? family(pid) : listed;
    }

    private List<Process> family(long pid) {
        if (processes.isEmpty()) {
            processes = ProcessHandle.allProcesses()
                    .flatMap(process -> Process.of(process.pid()).stream())
                    .collect(Collectors.groupingBy(Process::parent));
        }
        var family = new ArrayList<>(Process.of(pid).stream().toList());
        for (int next = 0; next < family.size(); next++) {
            family.addAll(processes.getOrDefault(family.get(next).pid(), List.of()));
        }
        return family;
    }

    private static void count(List<Process> processes, SortedMap<String, Number> usage) {
        usage.put("processes", processes.size());
        usage.put("threads", processes.stream().mapToLong(Process::threads).sum());
        usage.put(
                "cpus_user_time_secs",
                processes.stream().mapToLong(Process::userTicks).sum() / TICKS_PER_SECOND);
        usage.put(
                "cpus_system_time_secs",
                processes.stream().mapToLong(Process::systemTicks).sum() / TICKS_PER_SECOND);
        usage.put(
                "mem_rss_bytes",
                processes.stream().mapToLong(Process::residentPages).sum() * PAGE_BYTES);
    }

    private static void cpu(Path cgroup, SortedMap<String, Number> usage) {
        var v1 = numbers(cgroup.resolve("cpuacct.stat"));
        put(usage, "cpus_user_time_secs", v1.get("user"), TICKS_PER_SECOND);
        put(usage, "cpus_system_time_secs", v1.get("system"), TICKS_PER_SECOND);
        var v2 = numbers(cgroup.resolve("cpu.stat"));
        put(usage, "cpus_user_time_secs", v2.get("user_usec"), MICROS_PER_SECOND);
        put(usage, "cpus_system_time_secs", v2.get("system_usec"), MICROS_PER_SECOND);
    }

    private static void throttling(Path cgroup, SortedMap<String, Number> usage) {
        var stat = numbers(cgroup.resolve("cpu.stat"));
        put(usage, "cpus_nr_periods", stat.get("nr_periods"));
        put(usage, "cpus_nr_throttled", stat.get("nr_throttled"));
        put(usage, "cpus_throttled_time_secs", stat.get("throttled_time"), NANOS_PER_SECOND);
        put(usage, "cpus_throttled_time_secs", stat.get("throttled_usec"), MICROS_PER_SECOND);
        if (stat.getOrDefault("nr_periods", 0L) > 0) {
            cpuLimit(cgroup, usage);
        }
    }

    /** Cgroup v2 has the quota and the period in one file, and v1 in two. An unlimited quota is "max" or -1. */
    private static void cpuLimit(Path cgroup, SortedMap<String, Number> usage) {
        var words = Stream.of("cpu.max", "cpu.cfs_quota_us", "cpu.cfs_period_us")
                .flatMap(name -> lines(cgroup.resolve(name)).stream())
                .flatMap(line -> Stream.of(line.split(" ", -1)))
                .filter(word -> word.matches("\\d+"))
                .toList();
        if (words.size() == 2) {
            usage.put("cpus_limit", Double.parseDouble(words.get(0)) / Double.parseDouble(words.get(1)));
        }
    }

    /**
     * Version 1 has its sums over inner cgroups under names of their own. The kernel counts shared memory and tmpfs as
     * file memory, but cannot reclaim them like the page cache, so they count as resident here.
     */
    static void memory(Path cgroup, SortedMap<String, Number> usage) {
        put(usage, "mem_total_bytes", number(cgroup.resolve("memory.usage_in_bytes")));
        put(usage, "mem_total_bytes", number(cgroup.resolve("memory.current")));
        put(usage, "mem_total_memsw_bytes", number(cgroup.resolve("memory.memsw.usage_in_bytes")));
        put(usage, "mem_swap_bytes", number(cgroup.resolve("memory.swap.current")));
        var stat = numbers(cgroup.resolve("memory.stat"));
        for (var names : List.of(
                List.of("anon", "file", "file_mapped", "shmem"),
                List.of("total_rss", "total_cache", "total_mapped_file", "total_shmem"))) {
            Long anonymous = stat.get(names.get(0));
            Long file = stat.get(names.get(1));
            long shared = stat.getOrDefault(names.get(3), 0L);
            put(usage, "mem_rss_bytes", anonymous == null ? null : anonymous + shared);
            put(usage, "mem_anon_bytes", anonymous);
            put(usage, "mem_file_bytes", file);
            put(usage, "mem_cache_bytes", file == null ? null : Math.max(0, file - shared));
            put(usage, "mem_mapped_file_bytes", stat.get(names.get(2)));
        }
        put(usage, "mem_swap_bytes", stat.get("total_swap"));
        put(usage, "mem_unevictable_bytes", stat.get("unevictable"));
        put(usage, "mem_unevictable_bytes", stat.get("total_unevictable"));
    }

    /** Of all its interfaces but loopback, if it has a network of its own. */
    private static void network(long pid, SortedMap<String, Number> usage) {
        try {
            var its = Files.readSymbolicLink(PROC.resolve(pid + "/ns/net"));
            if (its.equals(Files.readSymbolicLink(PROC.resolve("self/ns/net")))) {
                return;
            }
        } catch (IOException unseen) {
            return;
        }
        for (var line : lines(PROC.resolve(pid + "/net/dev"))) {
            int colon = line.indexOf(':');
            if (colon < 0 || line.substring(0, colon).strip().equals("lo")) {
                continue;
            }
            var fields = line.substring(colon + 1).strip().split("\\s+", -1);
            for (int i = 0; i < NET.size() && fields.length > NET_SENT + i; i++) {
                usage.merge("net_rx_" + NET.get(i), Long.parseLong(fields[i]), ContainerUsage::sum);
                usage.merge("net_tx_" + NET.get(i), Long.parseLong(fields[NET_SENT + i]), ContainerUsage::sum);
            }
        }
    }

    private static Number sum(Number one, Number other) {
        return one.longValue() + other.longValue();
    }

    private static void put(SortedMap<String, Number> usage, String name, @Nullable Long value) {
        if (value != null) {
            usage.put(name, value);
        }
    }

    private static void put(SortedMap<String, Number> usage, String name, @Nullable Long value, double unitsPerSecond) {
        if (value != null) {
            usage.put(name, value / unitsPerSecond);
        }
    }

    static @Nullable Long number(Path file) {
        var lines = lines(file);
        return lines.size() == 1 && lines.getFirst().matches("\\d{1,18}") ? Long.valueOf(lines.getFirst()) : null;
    }

    /** Of lines "key value". */
    static SortedMap<String, Long> numbers(Path file) {
        var numbers = new TreeMap<String, Long>();
        for (var line : lines(file)) {
            var words = line.split(" ", -1);
            if (words.length == 2 && words[1].matches("\\d{1,18}")) {
                numbers.put(words[0], Long.valueOf(words[1]));
            }
        }
        return numbers;
    }

    /** None of what is not there, or not any more. */
    static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException gone) {
            return List.of();
        }
    }
}
