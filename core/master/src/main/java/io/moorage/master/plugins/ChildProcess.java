package io.moorage.master.plugins;

import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.link.HostProtocol;
import io.moorage.hosting.process.SupervisedProcess;
import io.moorage.master.server.BoundedLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a plugin's JVM. It lives as long as its standard input is open, so it cannot outlive this process. A thread copies
 * its output to a log.
 */
final class ChildProcess {
    /** Flags of the JVM, after ours. */
    private static final String FLAGS_VARIABLE = "MOOR_PLUGIN_JAVA_OPTS";

    /** The master's start-up cache, and the flags without which a JVM cannot map it. */
    private static final Pattern INHERITED_FLAGS =
            Pattern.compile("-XX:(AOTCache=.*|SharedArchiveFile=.*|ArchiveRelocationMode=.*|[+]UseCompactObjectHeaders"
                    + "|[+]UnlockDiagnosticVMOptions|-AOTAdapterCaching)|-Xlog:(aot|cds)[*]=off|--sun-misc-unsafe-.*");

    private static final Logger LOG = LoggerFactory.getLogger(ChildProcess.class);
    private static final Duration END_MAX = Duration.ofSeconds(2);
    private static final int LINE_BYTES_MAX = 16 * 1024;

    /** The exit status of {@code -XX:+ExitOnOutOfMemoryError}, and the line that comes with it. */
    private static final int OUT_OF_MEMORY = 3;

    private static final String OUT_OF_MEMORY_LINE = "Terminating due to java.lang.OutOfMemoryError: ";

    private final String name;
    private final long heapMib;
    private final Process process;
    private final CompletableFuture<Exit> exit = new CompletableFuture<>();

    // Used only by the thread that copies the output.
    private String lastLine = "";
    private Optional<String> exhausted = Optional.empty();

    /**
     * How the process exited.
     *
     * @param refused whether it reported that the plugin cannot run, so that another attempt is useless
     */
    record Exit(String cause, boolean refused) {}

    private ChildProcess(String name, long heapMib, Process process) {
        this.name = name;
        this.heapMib = heapMib;
        this.process = process;
    }

    /** Starts {@link SupervisedProcess} with these arguments and this input. */
    static ChildProcess start(String name, long heapMib, List<String> arguments, String input, Path logFile)
            throws IOException {
        var builder = new ProcessBuilder(command(heapMib, arguments)).redirectErrorStream(true);
        builder.environment().remove("MOOR_TOKEN"); // whoever started this master did not mean it for plugins
        var child = new ChildProcess(name, heapMib, builder.start());
        Thread.ofPlatform().daemon().name("plugin-process-" + name).start(() -> child.follow(logFile));
        try {
            child.process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
            child.process.getOutputStream().flush();
        } catch (IOException e) {
            LOG.debug("The process of plugin '{}' exited before it read its settings.", name, e);
        }
        LOG.info("Plugin '{}' is starting in process {} with a heap of at most {} MiB.", name, child.pid(), heapMib);
        return child;
    }

    private static List<String> command(long heapMib, List<String> arguments) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(INHERITED_FLAGS.asMatchPredicate())
                .forEach(command::add);
        // The heap's limit is also that of direct buffers.
        command.addAll(List.of("-Xms16m", "-Xmx" + heapMib + "m", "-XX:MaxMetaspaceSize=256m"));
        command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC"));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        var more = System.getenv(FLAGS_VARIABLE);
        if (more != null && !more.isBlank()) {
            command.addAll(List.of(more.strip().split("\\s+", -1)));
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), SupervisedProcess.class.getName()));
        command.addAll(arguments);
        return command;
    }

    private void follow(Path logFile) {
        var output = process.getInputStream();
        try (var log = new BoundedLog(logFile)) {
            copy(output, log);
        } catch (IOException e) {
            LOG.warn("Cannot write the log of plugin '{}': {}", name, e.toString());
            discard(output);
        }
        exit.complete(describe(process.onExit().join().exitValue()));
    }

    /** Splits long lines, so that a plugin cannot fill the master's heap by printing. */
    private void copy(InputStream output, BoundedLog log) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = output.read(); next >= 0 || line.size() > 0; next = output.read()) {
            boolean ends = next < 0 || next == '\n';
            if (!ends) {
                line.write(next);
            }
            if (ends || line.size() == LINE_BYTES_MAX) {
                lastLine = line.toString(StandardCharsets.UTF_8);
                line.reset();
                if (lastLine.startsWith(OUT_OF_MEMORY_LINE)) {
                    exhausted = Optional.of(lastLine.substring(OUT_OF_MEMORY_LINE.length()));
                }
                log.write(lastLine);
            }
        }
    }

    /** A process would block on a full pipe. */
    private void discard(InputStream output) {
        try {
            output.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            LOG.debug("Cannot read the output of plugin '{}'.", name, e);
        }
    }

    private Exit describe(int status) {
        var last = HostProtocol.shortened(lastLine);
        if (status == SupervisedProcess.REFUSED) {
            return new Exit(last, true);
        }
        if (status == OUT_OF_MEMORY && exhausted.isPresent()) {
            return new Exit(
                    "The plugin ran out of memory (%s; its heap limit is %d MiB). Fix its leak, or run 'moor plugin restart %s --set %s=%dMiB'."
                            .formatted(exhausted.get(), heapMib, name, ExtensionKind.MAX_HEAP, 2 * heapMib),
                    false);
        }
        return new Exit(
                "The plugin process exited with status %d.%s"
                        .formatted(status, last.isEmpty() ? "" : " Last output: " + last),
                false);
    }

    long pid() {
        return process.pid();
    }

    CompletableFuture<Exit> exit() {
        return exit;
    }

    /** Makes the process exit, and kills it soon if it does not. Does not wait. */
    void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            LOG.debug("The process of plugin '{}' has already exited.", name, e);
        }
        process.onExit().orTimeout(END_MAX.toMillis(), TimeUnit.MILLISECONDS).exceptionally(late -> {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            return process.destroyForcibly();
        });
    }
}
