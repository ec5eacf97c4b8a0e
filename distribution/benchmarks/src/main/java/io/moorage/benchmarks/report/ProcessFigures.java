package io.moorage.benchmarks.report;

import io.moorage.server.process.StartCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What one process takes, as the kernel says. */
public record ProcessFigures(long pid) {
    private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    private static final Pattern HISTOGRAM_ROW = Pattern.compile(" *\\d+: +\\d+ +(\\d+) +(.*)");
    private static final String FULL_COLLECTIONS = "sun.gc.collector.1.invocations=";

    public static ProcessFigures ofThis() {
        return new ProcessFigures(ProcessHandle.current().pid());
    }

    public static ProcessFigures ofPidFile(Path file) throws IOException {
        return new ProcessFigures(Long.parseLong(Files.readString(file).strip()));
    }

    public double residentMib() {
        return status("VmRSS:") / 1024.0;
    }

    /** Resident memory without mapped files, whose pages the kernel may drop at any time. */
    public double anonymousMib() {
        return status("RssAnon:") / 1024.0;
    }

    public double threads() {
        return status("Threads:");
    }

    /** Resident memory, with each shared page divided among the processes that map it. */
    public double proportionalMib() {
        return read("smaps_rollup", "Pss:") / 1024.0;
    }

    /** Returns what it has passed to write calls. */
    public long writtenBytes() {
        return read("io", "wchar:");
    }

    private long status(String field) {
        return read("status", field);
    }

    private long read(String file, String field) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/%d/%s".formatted(pid, file)))) {
            return lines.filter(line -> line.startsWith(field))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElse(0);
        } catch (IOException | UncheckedIOException gone) {
            return 0;
        }
    }

    /** Whether its JVM was told to map a start-up cache. */
    public boolean cached() {
        return ProcessHandle.of(pid).flatMap(handle -> handle.info().arguments()).stream()
                .flatMap(Stream::of)
                .anyMatch(StartCache::maps);
    }

    public double cpuSeconds() {
        return ProcessHandle.of(pid)
                        .flatMap(handle -> handle.info().totalCpuDuration())
                        .map(Duration::toNanos)
                        .orElse(0L)
                / 1e9;
    }

    /**
     * Returns the size of the JVM's reachable objects, or empty if {@code jcmd} fails. The used heap after a collection also
     * includes what was allocated since, and gaps that the collector leaves in place.
     */
    public OptionalDouble liveObjectsMib() throws IOException, InterruptedException {
        var process = new ProcessBuilder(JCMD.toString(), Long.toString(pid), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        long bytes;
        try (var output = process.inputReader()) {
            bytes = output.lines()
                    .map(HISTOGRAM_ROW::matcher)
                    .filter(row -> row.matches() && !row.group(2).contains("jdk.internal.vm.Filler"))
                    .mapToLong(row -> Long.parseLong(row.group(1)))
                    .sum();
        }
        return process.waitFor() == 0 && bytes > 0 ? OptionalDouble.of(bytes / 1024.0 / 1024) : OptionalDouble.empty();
    }

    /** Returns how many full collections the JVM has run, or empty if there is no {@code jcmd} or it fails. */
    public OptionalLong fullCollections() throws IOException {
        if (!Files.isExecutable(JCMD)) {
            return OptionalLong.empty();
        }
        var process = new ProcessBuilder(JCMD.toString(), Long.toString(pid), "PerfCounter.print")
                .redirectErrorStream(true)
                .start();
        try (var output = process.inputReader()) {
            return output.lines()
                    .filter(line -> line.startsWith(FULL_COLLECTIONS))
                    .mapToLong(line -> Long.parseLong(line.substring(FULL_COLLECTIONS.length())))
                    .max();
        }
    }

    /** Runs a full collection in the JVM; returns false if there is no {@code jcmd} or it fails. */
    public boolean collectGarbage() throws IOException, InterruptedException {
        if (!Files.isExecutable(JCMD)) {
            return false;
        }
        var process = new ProcessBuilder(JCMD.toString(), Long.toString(pid), "GC.run")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        return process.waitFor() == 0;
    }
}
