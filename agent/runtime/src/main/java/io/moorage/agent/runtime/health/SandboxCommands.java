package io.moorage.agent.runtime.health;

import io.moorage.agent.runtime.HandedOver;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.process.PrivateViews;
import io.moorage.agent.runtime.process.StrayProcesses;
import io.moorage.api.CommandInfo;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Commands of checks as processes of the agent, in the sandbox and with the environment of the task, overlaid by the command's own. Output
 * is dropped. Whatever a command leaves behind is ended with it, found by a token in its environment.
 */
public final class SandboxCommands implements CommandProbes {
    private static final List<String> WITH_HOSTS_FILE = List.of(
            "unshare",
            "--mount",
            "--propagation",
            "slave",
            "/bin/sh",
            "-c",
            "mount -n --bind \"$0\" /etc/hosts && exec \"$@\"");

    private final HostUsers users;
    private final Function<ContainerConfig, Optional<Path>> hostsFiles;
    private final Optional<PrivateViews> views;

    /** @param users as whom tasks run, and with them what is asked of them */
    public SandboxCommands(HostUsers users) {
        this(users, container -> Optional.empty(), Optional.empty());
    }

    /** Creates probes whose commands see the same hosts file, account, {@code /tmp} and processes as their task. */
    public SandboxCommands(
            HostUsers users, Function<ContainerConfig, Optional<Path>> hostsFiles, Optional<PrivateViews> views) {
        this.views = views;
        this.users = users;
        this.hostsFiles = hostsFiles;
    }

    static final String TOKEN_VARIABLE = "MOORAGE_PROBE_TOKEN";

    @Override
    public ProbeResult run(ContainerConfig container, CommandInfo command, Duration timeout) {
        var environment = new TreeMap<>(container.environment());
        environment.putAll(command.environment());
        try (var view = views.isPresent() ? views.get().open(container) : PrivateViews.Entry.NONE) {
            view.variables().forEach(environment::putIfAbsent);
            var argv = argv(command);
            var hosts = hostsFiles.apply(container);
            var start = users.of(container.task())
                    .map(user -> user.asking(argv, environment))
                    .orElse(
                            hosts.isPresent()
                                    ? HandedOver.of("", argv, environment)
                                    : new HandedOver(argv, environment));
            var all = new ArrayList<>(view.prefix());
            all.addAll(hosts.map(file -> mounting(file, start)).orElse(start).argv());
            return run(new HandedOver(all, start.environment()), Path.of(container.sandbox()), timeout);
        } catch (IOException | IllegalArgumentException e) {
            return ProbeResult.noExit("Command cannot be started: %s".formatted(e.getMessage()));
        }
    }

    private static HandedOver mounting(Path hostsFile, HandedOver start) {
        var argv = new ArrayList<>(WITH_HOSTS_FILE);
        argv.add(hostsFile.toString());
        argv.addAll(start.argv());
        return new HandedOver(argv, start.environment());
    }

    private static ProbeResult run(HandedOver start, Path sandbox, Duration timeout) throws IOException {
        var token = UUID.randomUUID().toString();
        var builder = new ProcessBuilder(start.argv())
                .directory(sandbox.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(start.environment());
        builder.environment().put(TOKEN_VARIABLE, token);
        return await(builder.start(), token, timeout);
    }

    static List<String> argv(CommandInfo command) {
        if (command.shell()) {
            return List.of("/bin/sh", "-c", command.value());
        }
        var argv = new ArrayList<>(List.of(command.value()));
        command.arguments().stream().skip(1).forEach(argv::add);
        return argv;
    }

    private static ProbeResult await(Process process, String token, Duration timeout) {
        boolean ended = false;
        try {
            ended = process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!ended) {
            process.destroyForcibly();
            StrayProcesses.kill(TOKEN_VARIABLE, Set.of(token));
            return ProbeResult.noExit("Command has not returned after %d ms".formatted(timeout.toMillis()));
        }
        return ProbeResult.exited(process.exitValue());
    }
}
