package io.moorage.plugin.local;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Starts {@code moor} in a new process. */
record MoorCommand(List<String> words) {
    /** The flags that concern the installation and its startup cache. Others, such as the master's heap size, do not suit an agent. */
    private static final Pattern INHERITED = Pattern.compile(String.join(
            "|",
            "(-Dmoorage\\.home=|-XX:AOTCache=|-XX:SharedArchiveFile=|-Xlog:.*=off|--sun-misc-).*",
            "-XX:.(UseCompactObjectHeaders|VerifySharedSpaces|UnlockDiagnosticVMOptions|AOTAdapterCaching)"));

    /** Returns the command for the Java and the classes of this process, which is the master. */
    static MoorCommand ofThisProcess() {
        return withFlagsOf(ManagementFactory.getRuntimeMXBean().getInputArguments());
    }

    static MoorCommand withFlagsOf(List<String> masterFlags) {
        var words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-Xms32m"));
        masterFlags.stream().filter(INHERITED.asMatchPredicate()).forEach(words::add);
        var classPath = System.getProperty("java.class.path");
        boolean packaged = classPath.endsWith("moor.jar") && !classPath.contains(File.pathSeparator);
        words.addAll(packaged ? List.of("-jar", classPath) : List.of("-cp", classPath, "io.moorage.cli.Moor"));
        return new MoorCommand(words);
    }

    /**
     * Starts a process that runs the command once {@link #release} is called, and exits if the master dies before that. So no agent runs
     * before its pid is recorded. It has its own session, so it outlives the master and its terminal.
     */
    Process startHeld(List<String> arguments, Path log) throws IOException {
        var command = new ArrayList<>(List.of("setsid", "sh", "-c", "read -r go && exec \"$@\" </dev/null", "sh"));
        command.addAll(words);
        command.addAll(arguments);
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // An agent would take the master's MESOS_ variables as its own flags.
        builder.environment().keySet().removeIf(name -> name.startsWith("MESOS_") || name.equals("MOOR_TOKEN"));
        return builder.start();
    }

    static void release(Process held) throws IOException {
        try (var input = held.getOutputStream()) {
            input.write('\n');
        }
    }
}
