package io.moorage.agent.runtime.health;

import io.moorage.api.CommandInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Runs the commands of checks inside a container, with its mounts, network and restrictions. Output is dropped. */
public record ContainerCommands(Containerizer runtime, long pid) implements CommandProbes {
    private static final int SIGKILL = 9;

    @Override
    public ProbeResult run(ContainerConfig container, CommandInfo command, Duration timeout) {
        return run(
                container,
                command,
                timeout,
                cause -> ProbeResult.noExit("Command cannot be started: %s".formatted(cause)));
    }

    /** Uses other probes if the command cannot be started in the container. */
    public ProbeResult runOr(CommandProbes others, ContainerConfig container, CommandInfo command, Duration timeout) {
        return run(container, command, timeout, cause -> others.run(container, command, timeout));
    }

    private ProbeResult run(
            ContainerConfig container,
            CommandInfo command,
            Duration timeout,
            Function<String, ProbeResult> notStarted) {
        ExecProcess process;
        try {
            process = runtime.exec(
                    container,
                    pid,
                    new ExecRequest(SandboxCommands.argv(command), command.environment(), Optional.empty()));
        } catch (IOException | IllegalArgumentException e) {
            return notStarted.apply(String.valueOf(e.getMessage()));
        }
        process.closeInput();
        var exit = CompletableFuture.supplyAsync(
                () -> process.await(stdout -> {}, stderr -> {}),
                Thread.ofPlatform().daemon().name("check-command")::start);
        try {
            return exit.get(timeout.toNanos(), TimeUnit.NANOSECONDS) instanceof ExitStatus.Exited exited
                    ? ProbeResult.exited(exited.code())
                    : ProbeResult.noExit("Command was killed");
        } catch (ExecutionException e) {
            return ProbeResult.noExit("Command failed: %s".formatted(e.getCause()));
        } catch (TimeoutException | InterruptedException e) {
            process.signal(SIGKILL);
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            return ProbeResult.noExit("Command has not returned after %d ms".formatted(timeout.toMillis()));
        }
    }
}
