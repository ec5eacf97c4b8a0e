package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.HostConfig;
import io.moorage.api.task.SettingVariables;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Graceful termination of a container that runs a shell command. Docker signals only PID 1, a shell does not forward
 * signals, and the kernel kills the other processes when PID 1 exits. So the shell gets a handler that waits for the
 * others, and a second shell in the container signals them. A command that uses {@code exec} is still PID 1.
 */
final class ShellTermination {
    private static final Logger LOG = LoggerFactory.getLogger(ShellTermination.class);
    static final String SHELL = "/bin/sh";

    /** Has no line break, so that the command keeps its line numbers. Also identifies the containers of earlier runs. */
    private static final String HANDLER =
            "trap 'while kill -0 -1; do sleep 0.1 || sleep 1; done 2>/dev/null; exit 143' TERM; ";

    private ShellTermination() {}

    /** Adds the handler if the container is to run {@code /bin/sh -c COMMAND}. */
    static void install(CreateContainerCmd create) {
        var arguments = create.getCmd();
        if (Arrays.equals(create.getEntrypoint(), new String[] {SHELL})
                && hasOwnPids(create.getHostConfig())
                && arguments != null
                && arguments.length == 2
                && arguments[0].equals("-c")) {
            create.withCmd("-c", HANDLER + arguments[1]);
        }
    }

    /**
     * Sends the container's own stop signal if its task asks for that, or else SIGTERM to every process. Returns false if the
     * container has no handler or cannot run the second shell.
     */
    static boolean signalAll(DockerEngine engine, String name) throws EngineUnavailableException {
        try {
            var container =
                    engine.call(docker -> docker.inspectContainerCmd(name).exec());
            var own = stopSignal(engine, container);
            if (own.isPresent()) {
                engine.call(docker ->
                        docker.killContainerCmd(name).withSignal(own.get()).exec());
                return true;
            } else if (!installed(container)) {
                return false;
            }
            // Docker's init would forward the signal, and the command would receive it twice.
            int skipped = Boolean.TRUE.equals(container.getHostConfig().getInit()) ? 1 : 0;
            // Lists the processes first, so that commands started by a signal handler are not signalled.
            String script = "trap '' TERM; cd /proc && set -- [0-9]* && shift %d && kill \"$@\"".formatted(skipped);
            var exec = engine.call(docker ->
                    docker.execCreateCmd(name).withCmd(SHELL, "-c", script).exec());
            return engine.post("/exec/" + exec.getId() + "/start", "{\"Detach\":true}");
        } catch (DockerException e) {
            LOG.debug("Cannot signal all processes of container '{}': {}", name, e.getMessage());
            return false;
        }
    }

    /** The client library has no accessor for the signal. */
    private static Optional<String> stopSignal(DockerEngine engine, InspectContainerResponse container)
            throws EngineUnavailableException {
        var env = container.getConfig().getEnv();
        var labels = container.getConfig().getLabels();
        if ((labels == null || !"true".equals(labels.get(ContainerLabels.STOP_SIGNAL)))
                && (env == null || !Arrays.asList(env).contains(SettingVariables.USE_STOP_SIGNAL + "=true"))) {
            return Optional.empty();
        }
        var json = engine.json("/containers/" + container.getId() + "/json");
        return Optional.of(json.at("/Config/StopSignal").asText())
                .filter(signal -> !signal.matches("(?i)|15|(SIG)?TERM"));
    }

    /** Returns whether the container runs a shell command with the handler, in its own PID namespace. */
    static boolean installed(InspectContainerResponse container) {
        var arguments = container.getConfig().getCmd();
        return hasOwnPids(container.getHostConfig())
                && arguments != null
                && arguments.length == 2
                && arguments[1].startsWith(HANDLER);
    }

    /** In a shared PID namespace, "every process" would include those of the host or of another container. */
    private static boolean hasOwnPids(@Nullable HostConfig host) {
        return host != null && Objects.requireNonNullElse(host.getPidMode(), "").isEmpty();
    }
}
