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

    /** Collects the garbage, and returns the live objects by class. */
    String histogram(TestHost shell) {
        return shell.output("%s/bin/jcmd -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC %d GC.class_histogram"
                .formatted(System.getProperty("java.home"), pid));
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
