package io.moorage.server.plugins;

import io.moorage.api.PluginId;
import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.codec.Sha256;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.process.OperatorProcess;
import io.moorage.hosting.process.PluginProcess;
import io.moorage.hosting.process.SupervisedProcess;
import io.moorage.workload.operator.ProgramOperator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Hosts a plugin's zip or an operator's program from this process, in the foreground. */
public final class HostedPlugin {
    /** A program's version is the start of its SHA-256. */
    private static final int VERSION_LENGTH = 8;

    private HostedPlugin() {}

    /** Returns when the master refuses it for good; SIGTERM and Ctrl-C end the process with exit code 0. */
    public static void serve(
            Invocation invocation,
            Path file,
            MasterClient client,
            boolean trusted,
            Map<String, String> values,
            Consumer<String> say)
            throws InterruptedException {
        var master = client.address();
        var token = client.token().orElse("");
        var authorities = client.cluster()
                .map(Set::of)
                .orElseGet(() -> master.secure() ? new Authorities(invocation).known() : Set.of());
        var settings = new PluginProcess.Settings(
                file,
                invocation.moorHome().resolve("cache/plugins"),
                master.authority(),
                trusted,
                token,
                authorities,
                values);
        try {
            if (file.toString().endsWith(".zip")) {
                run(PluginProcess.open(settings, say, HostedPlugin::halt), file, say);
            } else {
                serveProgram(settings, say);
            }
        } catch (IOException | PluginRefusedException e) {
            throw failed(file, String.valueOf(e.getMessage()));
        }
    }

    /** The program exits when this process does, because its standard input closes. */
    private static void serveProgram(PluginProcess.Settings settings, Consumer<String> say)
            throws InterruptedException {
        var file = settings.zip();
        if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
            throw failed(file, "It is neither a .zip file nor an executable program.");
        }
        if (!settings.values().isEmpty()) {
            throw failed(file, "A program has no settings. Pass environment variables instead of --set.");
        }
        try (var program =
                new OperatorProcess(List.of(file.toAbsolutePath().toString()), OperatorProcess.CALL_TIMEOUT)) {
            var operator = new ProgramOperator(program.declaration(), program::call);
            var sha256 = Sha256.of(file);
            var plugin = new PluginProcess.Plugin(
                    new PluginId(operator.kind()), sha256.substring(0, VERSION_LENGTH), sha256, operator);
            run(new PluginProcess(plugin, settings, say, HostedPlugin::halt), file, say);
        } catch (IOException | IllegalArgumentException e) {
            throw failed(file, "The program did not declare an operator: %s.".formatted(e.getMessage()));
        }
    }

    private static void run(PluginProcess process, Path file, Consumer<String> say) throws InterruptedException {
        var stop = new Thread(() -> stop(process, say), "moor-stop");
        Runtime.getRuntime().addShutdownHook(stop);
        var refused = process.run();
        if (refused.isPresent()) {
            Runtime.getRuntime().removeShutdownHook(stop);
            throw failed(file, refused.get());
        }
    }

    private static void halt() {
        Runtime.getRuntime().halt(SupervisedProcess.STUCK);
    }

    private static void stop(PluginProcess process, Consumer<String> say) {
        process.close();
        say.accept("The plugin host has stopped; its framework's tasks keep running.");
        // A JVM that a signal ends exits with 128 and more, which reads like a crash.
        Runtime.getRuntime().halt(0);
    }

    private static FailedException failed(Path file, String why) {
        return FailedException.refused(
                "Cannot host plugin '%s'.".formatted(file),
                why,
                "Fix the error above and retry. Check the plugins with 'moor plugin list'.");
    }
}
