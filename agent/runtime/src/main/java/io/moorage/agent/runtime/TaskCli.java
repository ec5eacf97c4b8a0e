package io.moorage.agent.runtime;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** This installation's command line, as process tasks with a token run it. A checkout's launcher would want to build. */
public final class TaskCli {
    private static final String JAR = "moor.jar";

    /** A task's memory limit also bounds the heap. */
    private static final String FLAGS =
            "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:MaxRAMPercentage=50 --enable-native-access=ALL-UNNAMED";

    private TaskCli() {}

    /** Returns a shell script that runs it. */
    public static String script() throws IOException {
        var classPath = classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        return "#!/bin/sh\nexec %s %s -cp %s io.moorage.cli.Moor \"$@\"\n"
                .formatted(quoted(System.getProperty("java.home") + "/bin/java"), FLAGS, quoted(classPath));
    }

    /** Returns what the script needs besides Java. That is not the whole installation, where an operator may have saved keys. */
    public static List<Path> files() throws IOException {
        return classPath().stream()
                .flatMap(
                        entry -> entry.endsWith(JAR) ? Stream.of(entry, entry.resolveSibling("lib")) : Stream.of(entry))
                .toList();
    }

    private static List<Path> classPath() throws IOException {
        var entries = new ArrayList<Path>();
        for (var entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.isEmpty() && Files.exists(Path.of(entry))) {
                entries.add(Path.of(entry).toRealPath());
            }
        }
        return entries;
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
