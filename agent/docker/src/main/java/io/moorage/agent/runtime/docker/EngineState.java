package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.NetworkSettings;
import io.moorage.api.ExitStatus;
import java.util.Optional;
import java.util.stream.Stream;

/** What the engine says of one container. */
sealed interface EngineState {
    /** It has no such container. */
    record Absent() implements EngineState {}

    /** It was made and never ran. */
    record Created() implements EngineState {}

    /**
     * It runs, or is paused.
     *
     * @param ip of its own; empty where it uses its host's, or none
     */
    record Running(long pid, String ip) implements EngineState {}

    /** It ran and has ended. */
    record Ended(int code, boolean outOfMemory) implements EngineState {
        private static final int SIGNAL_BASE = 128;
        private static final int SIGKILL = 9;

        /**
         * An engine says 128 + n of a process that signal n ended and of one that exited with that code. SIGKILL is told when somebody sent it
         * through the engine; any other signal, and any sent past the engine, cannot be told from the code.
         */
        ExitStatus exit(boolean sentSigkill) {
            if (outOfMemory && code != 0) {
                return new ExitStatus.OutOfMemory();
            }
            return code == SIGNAL_BASE + SIGKILL && sentSigkill
                    ? new ExitStatus.Signalled(SIGKILL)
                    : new ExitStatus.Exited(code);
        }

        String sentence(ExitStatus exit) {
            return switch (exit) {
                case ExitStatus.OutOfMemory oom ->
                    "Killed by the kernel for exceeding the memory limit. Increase 'mem' or reduce memory usage.";
                case ExitStatus.Signalled signalled -> "Container terminated with signal " + signalled.signal();
                case ExitStatus.Exited exited ->
                    exited.code() > SIGNAL_BASE && exited.code() <= SIGNAL_BASE + 64
                            ? "Container exited with status %d, which can also mean that it was killed by signal %d from outside Docker"
                                    .formatted(exited.code(), exited.code() - SIGNAL_BASE)
                            : "Container exited with status " + exited.code();
                case ExitStatus.Unknown unknown -> "The container terminated, but its exit status is unknown.";
            };
        }
    }

    static EngineState ask(DockerEngine engine, String name) throws EngineUnavailableException {
        try {
            var container =
                    engine.call(docker -> docker.inspectContainerCmd(name).exec());
            var state = of(container);
            var mode = Optional.ofNullable(container.getHostConfig())
                    .map(HostConfig::getNetworkMode)
                    .orElse("");
            if (state instanceof Running running
                    && mode.startsWith(GroupNetworks.JOIN)
                    && ask(engine, mode.substring(GroupNetworks.JOIN.length())) instanceof Running holder) {
                return new Running(running.pid(), holder.ip());
            }
            return state;
        } catch (NotFoundException e) {
            return new Absent();
        }
    }

    private static EngineState of(InspectContainerResponse container) {
        var state = container.getState();
        return switch (String.valueOf(state.getStatus())) {
            case "created" -> new Created();
            case "exited", "dead", "removing" ->
                new Ended(
                        state.getExitCodeLong() == null ? 0 : Math.toIntExact(state.getExitCodeLong()),
                        Boolean.TRUE.equals(state.getOOMKilled()));
            default -> new Running(state.getPidLong() == null ? 0 : state.getPidLong(), ip(container));
        };
    }

    private static String ip(InspectContainerResponse container) {
        return Optional.ofNullable(container.getNetworkSettings()).map(NetworkSettings::getNetworks).stream()
                .flatMap(networks -> Stream.concat(
                        Stream.ofNullable(networks.get(container.getHostConfig().getNetworkMode())),
                        networks.values().stream()))
                .map(ContainerNetwork::getIpAddress)
                .filter(address -> address != null && !address.isEmpty())
                .findFirst()
                .orElse("");
    }
}
