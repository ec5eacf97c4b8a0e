package io.moorage.agent.daemon.session;

import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.link.ToAgent;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Starts the agent's sessions, and kills them when their container exits or the agent stops. Thread-safe. */
public final class Sessions implements AutoCloseable {
    static final int SESSIONS_MAX = 256;
    private static final int CLOSE_SECONDS = 3;

    private final Map<Session, ContainerId> running = new ConcurrentHashMap<>();
    private final Map<ContainerId, CompletableFuture<ExitStatus>> awaited = new ConcurrentHashMap<>();
    private final Semaphore free = new Semaphore(SESSIONS_MAX);
    private final Launcher launcher;
    private final Predicate<ContainerId> runs;

    private volatile PortConnector ports = (config, pid, port, hostPort) -> {
        throw new IOException("the agent is starting");
    };

    /** Opens a connection to a port of a container, as {@link ToAgent.OpenPort} describes it. */
    public interface PortConnector {
        Socket connect(ContainerConfig config, long pid, int port, Optional<Integer> hostPort) throws IOException;
    }

    /** Starts a command through the runtime of its container. */
    public interface Launcher {
        ExecProcess exec(ContainerConfig config, long pid, ExecRequest request) throws IOException;
    }

    public Sessions(Launcher launcher, Predicate<ContainerId> runs) {
        this.launcher = launcher;
        this.runs = runs;
    }

    /** Starts a command. {@link Session#started} reports a failure. */
    public Session start(Target target, ExecRequest request, Session.Output output) {
        return start(
                target,
                new Session(request.terminal().isPresent()),
                output,
                () -> launcher.exec(target.config(), target.pid(), request));
    }

    public void connectPortsWith(PortConnector connector) {
        ports = connector;
    }

    /** Connects to a port of the container. {@link Session#started} reports a failure. */
    Session connect(Target target, ToAgent.OpenPort open, Session.Output output) {
        return start(
                target,
                new Session(false),
                output,
                () -> new PortConnection(ports.connect(target.config(), target.pid(), open.port(), open.hostPort())));
    }

    private Session start(Target target, Session session, Session.Output output, Callable<ExecProcess> launch) {
        session.attach(output);
        if (!free.tryAcquire()) {
            session.fail(new IOException("the agent has reached its limit of %d sessions".formatted(SESSIONS_MAX)));
            return session;
        }
        running.put(session, target.id());
        Thread.ofPlatform().daemon().name("session-output").start(() -> {
            session.run(() -> launch(target, launch));
            running.remove(session);
            free.release();
        });
        return session;
    }

    private ExecProcess launch(Target target, Callable<ExecProcess> launch) throws Exception {
        if (target.pid() == 0 || !runs.test(target.id())) {
            throw new IOException("the container has no running process");
        }
        return launch.call();
    }

    /** Completes when the container of a task or executor exits. */
    public CompletableFuture<ExitStatus> exitOf(ContainerId id) {
        var exit = awaited.computeIfAbsent(id, absent -> new CompletableFuture<>());
        if (!runs.test(id)) {
            containerExited(id, new ExitStatus.Unknown());
        }
        return exit;
    }

    public void containerExited(ContainerId id, ExitStatus status) {
        Optional.ofNullable(awaited.remove(id)).ifPresent(exit -> exit.complete(status));
        running.forEach((session, container) -> {
            if (container.equals(id)) {
                session.kill();
            }
        });
    }

    @Override
    public void close() {
        running.keySet().forEach(Session::kill);
        try {
            // The next run of the agent kills what is left after this.
            var unused = free.tryAcquire(SESSIONS_MAX, CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
