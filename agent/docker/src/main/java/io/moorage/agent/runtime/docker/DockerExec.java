package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectExecResponse;
import com.github.dockerjava.api.exception.DockerException;
import io.moorage.agent.runtime.process.ExecMarker;
import io.moorage.api.ExitStatus;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A command in a Docker container. The engine cannot signal an exec, so a root agent on the engine's host does that
 * itself, and any other agent runs a shell in the container.
 *
 * <p>That cleanup needs {@code sh} and {@code cat} in the image, misses processes that clear their environment, and may
 * not happen after an agent crash.
 */
final class DockerExec implements ExecProcess {
    private static final Logger LOG = LoggerFactory.getLogger(DockerExec.class);
    private static final int SIGKILL = 9;
    private static final Duration STATE_MAX = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(20);
    /** An empty environment is read again, because a process that is calling exec shows none. */
    private static final String SIGNAL_MARKED = "cd /proc; for p in [0-9]*; do e=$(cat $p/environ); "
            + "case ${e:-$(cat $p/environ)} in *\"$1\"*) kill -$2 $p;; esac; done";

    private final DockerEngine engine;
    private final String name;
    private final ExecMarker marker;
    private final String id;
    private final ExecStream stream;
    private final long pid;
    private final boolean sameHost;
    private final boolean signalsDirectly;
    private final Optional<ProcessHandle> handle;
    private volatile int lastSignal;

    DockerExec(DockerEngine engine, String name, ContainerConfig container, long containerPid, ExecRequest request)
            throws IOException {
        this.engine = engine;
        this.name = name;
        marker = ExecMarker.create(container);
        var environment = marker.addTo(request.environment());
        var argv = ImageHealthCheck.resolve(engine, name, request.argv());
        id = call(docker -> docker.execCreateCmd(name)
                .withCmd(argv.toArray(String[]::new))
                .withEnv(environment)
                .withTty(request.terminal().isPresent())
                .withAttachStdin(true)
                .withAttachStdout(true)
                .withAttachStderr(true)
                .exec()
                .getId());
        stream = new ExecStream(engine.address(), id, request.terminal());
        try {
            var started = awaitState(state -> state.getPidLong() != 0 || state.getExitCodeLong() != null);
            pid = started.getPidLong();
            sameHost = visible(containerPid, started.getContainerID());
            signalsDirectly = sameHost
                    && Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
        } catch (IOException e) {
            stream.close();
            throw e;
        }
        handle = sameHost && pid > 1 ? ProcessHandle.of(pid) : Optional.empty();
        request.terminal().ifPresent(this::resize); // Older engines ignore the initial size.
    }

    private static boolean visible(long containerPid, String containerId) {
        try {
            return Files.readString(Path.of("/proc/" + containerPid + "/cgroup"))
                    .contains(containerId);
        } catch (IOException onAnotherHost) {
            return false;
        }
    }

    @Override
    public long pid() {
        return pid;
    }

    @Override
    public ExitStatus await(Consumer<byte[]> stdout, Consumer<byte[]> stderr) {
        try (var thread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("docker-exec-output").factory())) {
            var output = new ExecOutput(
                    thread,
                    () -> sameHost && handle.filter(ProcessHandle::isAlive).isEmpty());
            // The engine resets the connection if the command leaves input unread.
            attempt(() -> stream.copy(output.to(stdout), output.to(stderr)));
        }
        try (stream) {
            int code = awaitState(state -> state.getExitCodeLong() != null)
                    .getExitCodeLong()
                    .intValue();
            return lastSignal != 0 && code == 128 + lastSignal
                    ? new ExitStatus.Signalled(lastSignal)
                    : new ExitStatus.Exited(code);
        } catch (IOException e) {
            LOG.info("Cannot get the exit code of a command in container '{}': {}", name, e.getMessage());
            return new ExitStatus.Unknown();
        } finally {
            signal(SIGKILL);
            if (signalsDirectly) {
                marker.killRemaining(pid);
            }
        }
    }

    private InspectExecResponse awaitState(Predicate<InspectExecResponse> wanted) throws IOException {
        long deadline = System.nanoTime() + STATE_MAX.toNanos();
        while (System.nanoTime() - deadline < 0) {
            var state = call(docker -> docker.inspectExecCmd(id).exec());
            if (wanted.test(state)) {
                return state;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        throw new IOException("timed out waiting for the Docker engine");
    }

    @Override
    public void write(byte[] bytes) {
        attempt(() -> stream.write(bytes));
    }

    @Override
    public void closeInput() {
        attempt(stream::closeInput);
    }

    @Override
    public void resize(TerminalSize size) {
        attempt(() -> engine.post("/exec/" + id + "/resize?h=" + size.rows() + "&w=" + size.columns(), ""));
    }

    @Override
    public void signal(int signal) {
        lastSignal = signal;
        if (signalsDirectly) {
            handle.ifPresent(command -> ExecMarker.signal(command, signal));
            return;
        }
        attempt(() -> {
            var shell = call(docker -> docker.execCreateCmd(name)
                    .withCmd("/bin/sh", "-c", SIGNAL_MARKED, "signal", marker.id(), Integer.toString(signal))
                    .exec());
            engine.post("/exec/" + shell.getId() + "/start", "{\"Detach\":true}");
        });
    }

    private <T> T call(Function<DockerClient, T> request) throws IOException {
        try {
            return engine.call(request);
        } catch (EngineUnavailableException | DockerException e) {
            throw new IOException("the Docker request failed: " + e.getMessage(), e);
        }
    }

    private interface Operation {
        void run() throws IOException, EngineUnavailableException;
    }

    /** Runs an operation that fails once the command has exited, which {@link #await} reports. */
    private void attempt(Operation operation) {
        try {
            operation.run();
        } catch (IOException | EngineUnavailableException e) {
            LOG.debug("An operation on a command in container '{}' failed: {}", name, e.toString());
        }
    }
}
