package io.moorage.agent.daemon.nested;

import io.moorage.agent.daemon.session.Session;
import io.moorage.agent.daemon.session.Sessions;
import io.moorage.agent.daemon.session.Target;
import io.moorage.api.containerizer.ExecRequest;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The nested containers of an agent. Their sandboxes are created and deleted by a shell inside the parent, so the agent
 * never follows a task's symbolic links. Thread-safe.
 */
final class NestedContainers {
    /** Beyond this number, the oldest exited container is dropped. */
    private static final int RETAINED_MAX = 2_000;

    private static final String ENTER =
            "export MESOS_SANDBOX=\"$MESOS_SANDBOX/$1\"; shift; mkdir -p \"$MESOS_SANDBOX\" && cd \"$MESOS_SANDBOX\" && exec \"$@\"";

    private final Map<ContainerPath, Nested> containers = new LinkedHashMap<>();
    private final Sessions sessions;

    /**
     * One nested container.
     *
     * @param sandbox relative to the target's sandbox; empty if it is the same
     * @param debug whether LAUNCH_NESTED_CONTAINER_SESSION started it, so that it shares its parent's sandbox
     */
    record Nested(
            ContainerPath path, Target target, Session session, String sandbox, boolean debug, boolean terminal) {}

    NestedContainers(Sessions sessions) {
        this.sessions = sessions;
    }

    synchronized Optional<Nested> find(ContainerPath path) {
        return Optional.ofNullable(containers.get(path));
    }

    synchronized List<Nested> active() {
        return containers.values().stream()
                .filter(nested -> nested.session().active())
                .toList();
    }

    /** Starts a container, as a debug session if it has an output. Returns empty if the ID is in use. */
    synchronized Optional<Session> launch(
            ContainerPath path, Target target, ExecRequest request, Optional<Session.Output> output) {
        var root = ContainerPath.of(target);
        if (path.equals(root) || containers.containsKey(path)) {
            return Optional.empty();
        }
        var parent = find(path.parent()).filter(nested -> nested.session().active());
        if (parent.isEmpty() && !(path.parent().equals(root) && target.pid() != 0)) {
            throw new IllegalArgumentException("Parent container %s has no running process".formatted(path.parent()));
        }
        boolean debug = output.isPresent();
        boolean terminal = request.terminal().isPresent();
        var inherited = parent.map(Nested::sandbox).orElse("");
        var sandbox = debug
                ? inherited
                : Path.of(inherited, "containers", path.names().getLast()).toString();
        var session = sessions.start(
                target,
                sandbox.isEmpty() ? request : inSandbox(request, sandbox, debug || terminal),
                output.orElse(Session.DISCARD));
        var launched = new Nested(path, target, session, sandbox, debug, terminal);
        containers.put(path, launched);
        session.started().onFailure(error -> drop(launched));
        session.exited()
                .onComplete(exit -> active().stream()
                        .filter(child -> child.path().parent().equals(path))
                        .forEach(child -> child.session().kill()));
        if (containers.size() > RETAINED_MAX) {
            containers.values().stream()
                    .filter(old -> !old.session().active())
                    .findFirst()
                    .ifPresent(this::drop);
        }
        return Optional.of(session);
    }

    private static ExecRequest inSandbox(ExecRequest request, String sandbox, boolean attached) {
        var argv = new ArrayList<>(List.of(
                "/bin/sh", "-c", attached ? ENTER : ENTER + " </dev/null >>stdout 2>>stderr", "nested", sandbox));
        argv.addAll(request.argv());
        return new ExecRequest(argv, request.environment(), request.terminal());
    }

    /** Removes an exited container. Once the task has exited, the sandbox is deleted with the task's. */
    Future<?> remove(Nested nested, boolean taskRuns) {
        var delete = new ExecRequest(
                List.of("/bin/sh", "-c", "rm -rf -- \"${MESOS_SANDBOX:?}/$1\"", "remove", nested.sandbox()),
                new TreeMap<>(),
                Optional.empty());
        Future<Void> deleted = nested.debug() || !taskRuns
                ? Future.succeededFuture()
                : sessions.start(nested.target(), delete, Session.DISCARD).succeeded();
        return deleted.andThen(done -> drop(nested));
    }

    private synchronized void drop(Nested nested) {
        containers.remove(nested.path(), nested);
    }
}
