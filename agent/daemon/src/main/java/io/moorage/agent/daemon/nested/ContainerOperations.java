package io.moorage.agent.daemon.nested;

import io.moorage.agent.daemon.nested.NestedContainers.Nested;
import io.moorage.agent.daemon.session.Sessions;
import io.moorage.agent.daemon.session.Target;
import io.moorage.agent.engine.AgentImage;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.endpoints.OperatorCalls.Call;
import io.moorage.endpoints.Refused;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Performs authorized container calls. Each future completes when the response can be ended.
 *
 * <p>In Docker, LAUNCH_CONTAINER and REMOVE_CONTAINER need {@code sh}, {@code mkdir} and {@code rm} in the image. The
 * output of a nested container with {@code tty_info} is not saved.
 */
final class ContainerOperations {
    private static final Refused NO_STREAMS =
            new Refused(500, "I/O switchboard server was disabled for this container");
    private static final long SIGKILL = 9;
    private static final long SIGNAL_MAX = 64;

    private final Set<ContainerPath> attachedInputs = ConcurrentHashMap.newKeySet();
    private final Sessions sessions;
    private final NestedContainers containers;
    private final Supplier<AgentImage> image;

    /** A call and its container. Without {@code nested}, the path is the target's own or is about to be launched. */
    record Request(RoutingContext context, Call call, ContainerPath path, Target target, Optional<Nested> nested) {
        ExecRequest command() {
            return ContainerWire.launch(
                    call.member().orElseThrow(),
                    target.config().task().command().user().orElse(System.getProperty("user.name", "")));
        }

        boolean attachable() {
            return nested.map(found -> found.debug() || found.terminal())
                    .orElseGet(() -> TaskTerminal.present(target.config().task()));
        }

        Future<?> respond(Refused response) {
            response.answer(context.response());
            return Future.succeededFuture();
        }
    }

    ContainerOperations(Sessions sessions, NestedContainers containers, Supplier<AgentImage> image) {
        this.sessions = sessions;
        this.containers = containers;
        this.image = image;
    }

    Future<?> perform(Request request) {
        if (request.call().type().startsWith("LAUNCH")) {
            requireProcess(request.target());
        }
        return switch (request.call().type().replace("_NESTED", "")) {
            case "LAUNCH_CONTAINER" -> launch(request);
            case "LAUNCH_CONTAINER_SESSION" -> launchSession(request);
            case "WAIT_CONTAINER" -> await(request);
            case "KILL_CONTAINER" -> kill(request);
            case "REMOVE_CONTAINER" -> remove(request);
            case "ATTACH_CONTAINER_OUTPUT" ->
                request.attachable() ? attachOutput(request) : request.respond(NO_STREAMS);
            case "ATTACH_CONTAINER_INPUT" -> request.attachable() ? attachInput(request) : request.respond(NO_STREAMS);
            default ->
                throw new IllegalStateException(
                        "Not a container call: " + request.call().type());
        };
    }

    /** A command runs inside its parent's process, and the built-in executor has none. */
    private void requireProcess(Target parent) {
        var now = image.get();
        var executor = now.executors().get(parent.id());
        if (executor == null || executor.info().custom()) {
            return;
        }
        var example = now.containers().keySet().stream()
                .flatMap(id -> Target.find(now, id).stream())
                .filter(task -> task.parent().equals(Optional.of(parent.id())))
                .map(task -> ContainerPath.of(task).toString())
                .min(Comparator.naturalOrder());
        throw new IllegalArgumentException(
                "Parent container %s belongs to a DEFAULT executor, which has no process. Use the container of one of its tasks as the parent%s"
                        .formatted(
                                parent.id().value(),
                                example.map(path -> ", such as " + path).orElse("")));
    }

    private Future<?> launch(Request request) {
        var session = containers.launch(request.path(), request.target(), request.command(), Optional.empty());
        return session.isPresent() ? session.get().started() : request.respond(new Refused(202, ""));
    }

    private Future<?> launchSession(Request request) {
        var output = new OutputAttachment(request.context(), request.call().encoding());
        var session = containers.launch(request.path(), request.target(), request.command(), Optional.of(output));
        return session.isPresent() ? output.stream(session.get(), true) : request.respond(new Refused(202, ""));
    }

    private Future<?> await(Request request) {
        var call = request.call();
        return request.nested()
                .map(nested -> nested.session().exited())
                .orElseGet(() -> Future.fromCompletionStage(
                        sessions.exitOf(request.target().id()), Vertx.currentContext()))
                .compose(exit -> request.context()
                        .response()
                        .putHeader("content-type", call.encoding().mediaType())
                        .end(Buffer.buffer(
                                ContainerWire.CODEC.encode(call.encoding(), ContainerWire.exited(call.type(), exit)))));
    }

    private static Future<?> kill(Request request) {
        long signal = request.call().member().orElseThrow().number("signal").orElse(SIGKILL);
        if (signal < 1 || signal > SIGNAL_MAX) {
            throw new IllegalArgumentException("'signal' must be between 1 and " + SIGNAL_MAX);
        }
        request.nested()
                .orElseThrow(() -> new IllegalArgumentException(
                        "Container %s belongs to a task or executor. Kill it through its framework"
                                .formatted(request.path())))
                .session()
                .signal((int) signal);
        return Future.succeededFuture();
    }

    private Future<?> remove(Request request) {
        var exited = request.nested().filter(nested -> !nested.session().active());
        return exited.isPresent()
                ? containers.remove(
                        exited.get(), image.get().runs(request.target().id()))
                : request.respond(new Refused(500, "Nested container has not terminated yet"));
    }

    private Future<?> attachOutput(Request request) {
        var output = new OutputAttachment(request.context(), request.call().encoding());
        if (request.nested().isEmpty()) {
            return new TaskTerminal(sessions, request.target()).attachOutput(output);
        }
        var session = request.nested().get().session();
        session.attach(output);
        return output.stream(session, false);
    }

    private Future<?> attachInput(Request request) {
        if (!attachedInputs.add(request.path())) {
            return request.respond(new Refused(409, "Multiple input connections are not allowed"));
        }
        request.context().addEndHandler(done -> attachedInputs.remove(request.path()));
        if (request.nested().isEmpty()) {
            return new TaskTerminal(sessions, request.target()).attachInput(request.context());
        }
        var session = request.nested().get().session();
        return new InputAttachment(request.context(), session::write, size -> {
                    session.resize(size);
                    return Future.succeededFuture();
                })
                .copy(session);
    }
}
