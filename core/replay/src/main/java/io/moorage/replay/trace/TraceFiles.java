package io.moorage.replay.trace;

import io.moorage.replay.trace.Workload.BatchTask;
import io.moorage.replay.trace.Workload.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The reader of a directory of traces. */
public final class TraceFiles {
    public static final String POD_LISTS = "*pod_list*.csv{,.gz}";
    public static final String NODE_LISTS = "*node_list*.csv{,.gz}";

    private static final String USE = "used_cpus_every_300s";
    private static final double CPUS_MIN = 0.01;
    private static final int SECONDS_MAX = 366 * 24 * 3600;

    private TraceFiles() {}

    public static Workload read(Path directory) {
        var services = TraceTable.read(find(directory, "services.csv.gz", "services.csv"), "cpus", "mem", USE).stream()
                .map(row -> new Service(
                        row.number("cpus", CPUS_MIN, Workload.MACHINE_CPUS),
                        row.number("mem", 0, Workload.MACHINE_MEM_MIB),
                        row.numbers(USE, 0, Workload.MACHINE_CPUS)))
                .toList();
        return new Workload(services, readBatch(directory).tasks());
    }

    /** Reads only the batch tasks. */
    public static Workload readBatch(Path directory) {
        return readBatchFile(find(directory, "batch.csv", "batch.csv.gz"));
    }

    static Workload readBatchFile(Path file) {
        var tasks = TraceTable.read(file, "submit", "seconds", "cpus", "used_cpus").stream()
                .map(row -> new BatchTask(
                        row.number("submit", 0, SECONDS_MAX),
                        row.number("seconds", 0, SECONDS_MAX),
                        row.number("cpus", CPUS_MIN, Workload.MACHINE_CPUS),
                        row.number("used_cpus", 0, Workload.MACHINE_CPUS)))
                .toList();
        return new Workload(List.of(), tasks);
    }

    /** Returns a message for each of the batch and service files at the path that has columns which are not read. */
    static List<String> ignoredColumns(Path path) {
        var notes = new ArrayList<String>();
        for (var file : Files.isDirectory(path) ? matching(path, "{batch,services}.csv{,.gz}") : List.of(path)) {
            var ignored =
                    new ArrayList<>(TraceTable.read(file, "cpus").getFirst().header());
            ignored.removeAll(
                    ignored.contains(USE)
                            ? List.of("", "id", "cpus", "mem", USE)
                            : List.of("", "id", "submit", "seconds", "cpus", "used_cpus"));
            if (!ignored.isEmpty()) {
                notes.add("These columns of '%s' are ignored: %s."
                        .formatted(file.getFileName(), String.join(", ", ignored)));
            }
        }
        return notes;
    }

    /** Returns the files whose lower-case name matches the glob, sorted by name. */
    public static List<Path> matching(Path directory, String glob) {
        var matcher = directory.getFileSystem().getPathMatcher("glob:" + glob);
        try (var files = Files.list(directory)) {
            return files.filter(file -> matcher.matches(
                            Path.of(file.getFileName().toString().toLowerCase(Locale.ROOT))))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw TraceTable.invalid(directory, "It is not a readable directory.");
        }
    }

    private static Path find(Path directory, String name, String alternative) {
        boolean useAlternative = !Files.exists(directory.resolve(name)) && Files.exists(directory.resolve(alternative));
        return directory.resolve(useAlternative ? alternative : name);
    }
}
