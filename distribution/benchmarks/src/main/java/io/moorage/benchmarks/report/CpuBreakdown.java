package io.moorage.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Splits the host's CPU time among the parts of {@code moor up}. Only {@link Part#KERNEL} includes system time. */
public final class CpuBreakdown {
    /** Linux reports times in units of USER_HZ, which is 100. */
    private static final long MICROS_PER_TICK = 10_000;

    private static final int USER_TIME_FIELD = 11;
    private static final Pattern MASTER_THREAD = Pattern.compile("master|plugin-|registry|hz\\.|@group");
    private static final Pattern AGENT_THREAD = Pattern.compile("agent|contain|keeper|sandbox|ForkJoin");

    public enum Part {
        MASTER("master"),
        AGENT("agent"),
        SHARED("network, GC and JIT of both"),
        KEEPER("keeper"),
        OTHER("tasks and other processes"),
        KERNEL("kernel");

        public final String title;

        Part(String title) {
            this.title = title;
        }
    }

    private CpuBreakdown() {}

    /** Returns the microseconds used so far. */
    public static Map<Part, Long> read(long upPid, long keeperPid) throws IOException {
        var ticks = new EnumMap<Part, Long>(Part.class);
        var threads = threadStats(upPid);
        long master = userTicks(threads, MASTER_THREAD);
        long agent = userTicks(threads, AGENT_THREAD);
        long up = userTicks(Files.readString(Path.of("/proc/" + upPid + "/stat")));
        long keeper = userTicks(Files.readString(Path.of("/proc/" + keeperPid + "/stat")));
        // user, nice, system, idle, iowait, irq, softirq
        var host = Stream.of(
                        Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +", -1))
                .skip(1)
                .mapToLong(Long::parseLong)
                .toArray();
        ticks.put(Part.MASTER, master);
        ticks.put(Part.AGENT, agent);
        ticks.put(Part.SHARED, up - master - agent);
        ticks.put(Part.KEEPER, keeper);
        ticks.put(Part.OTHER, host[0] + host[1] - up - keeper);
        ticks.put(Part.KERNEL, host[2] + host[5] + host[6]);
        ticks.replaceAll((part, count) -> count * MICROS_PER_TICK);
        return ticks;
    }

    private static List<String> threadStats(long pid) throws IOException {
        var stats = new ArrayList<String>();
        try (var threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (var thread : threads) {
                try {
                    stats.add(Files.readString(thread.resolve("stat")));
                } catch (IOException exited) {
                    // Its time counts as shared.
                }
            }
        }
        return stats;
    }

    private static long userTicks(List<String> stats, Pattern name) {
        return stats.stream()
                .filter(name.asPredicate())
                .mapToLong(CpuBreakdown::userTicks)
                .sum();
    }

    private static long userTicks(String stat) {
        return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[USER_TIME_FIELD]);
    }
}
