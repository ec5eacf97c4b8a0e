package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A JVM whose use of resources is measured from outside.
 *
 * @param data the directory whose inodes count as the process's
 */
record WatchedProcess(String name, long pid, Path data) {
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)$");

    /**
     * Collects the garbage, and returns the live objects by class. That pauses the JVM, on a busy machine for longer than
     * an election timeout, so the threads that do the work get the highest priority meanwhile. The other threads keep
     * theirs, because the processes that they start would inherit it.
     */
    String histogram(TestHost shell) {
        return shell.output("""
                pid=%d
                collectors() { grep -lsE '^(VM Thread|GC Thread#)' /proc/$pid/task/*/comm | cut -d/ -f5; }
                renice --priority -20 --pid $(collectors) >/dev/null
                %s/bin/jcmd -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC $pid GC.class_histogram
                renice --priority 0 --pid $(collectors) >/dev/null
                """.formatted(pid, System.getProperty("java.home")));
    }

    static long liveKib(String histogram) {
        var total = TOTAL.matcher(histogram);
        assertThat(total.find()).as("a total in " + histogram).isTrue();
        return Long.parseLong(total.group(1)) / 1024;
    }

    long threads() throws IOException {
        return entries("task");
    }

    long descriptors() throws IOException {
        return entries("fd");
    }

    private long entries(String directory) throws IOException {
        try (var entries = Files.list(Path.of("/proc", Long.toString(pid), directory))) {
            return entries.count();
        }
    }

    long inodes() {
        return inodes(data);
    }

    /** Unlike {@link Files#walk}, this tolerates files that are deleted meanwhile. */
    private static long inodes(Path path) {
        var children = Files.isSymbolicLink(path) ? null : path.toFile().listFiles();
        return 1
                + (children == null
                        ? 0
                        : Stream.of(children)
                                .mapToLong(child -> inodes(child.toPath()))
                                .sum());
    }
}
