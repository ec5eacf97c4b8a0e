package io.moorage.agent.daemon.nested;

import io.moorage.agent.daemon.nested.ContainerOperations.Request;
import io.moorage.agent.daemon.nested.NestedContainers.Nested;
import io.moorage.agent.daemon.session.Sessions;
import io.moorage.agent.engine.AgentImage;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.endpoints.CallerProof;
import io.moorage.endpoints.OperatorCalls;
import io.moorage.endpoints.OperatorCalls.Call;
import io.moorage.endpoints.Refused;
import io.moorage.wire.Message;
import io.moorage.wire.WireException;
import io.netty.channel.ChannelOption;
import io.netty.handler.timeout.IdleStateHandler;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Validates and authorizes container calls. The master decides and audits each one, even if this agent does not
 * authenticate other requests. Only an executor that acts within its own container needs no master.
 */
public final class ContainerCalls {
    private static final Pattern TYPES = Pattern.compile("(LAUNCH|WAIT|KILL|REMOVE|ATTACH)_(NESTED_)?CONTAINER.*");

    private final Supplier<AgentImage> image;
    private final Authorizer master;
    private final NestedContainers containers;
    private final ContainerOperations operations;

    /** Asks the master about a call, on the caller's behalf, and returns the HTTP status. */
    public interface Authorizer {
        Future<Integer> authorize(CallerProof proof, JsonObject call);
    }

    public ContainerCalls(Supplier<AgentImage> image, Sessions sessions, Authorizer master) {
        this.image = image;
        this.master = master;
        containers = new NestedContainers(sessions);
        operations = new ContainerOperations(sessions, containers, image);
    }

    /** Serves the calls that carry an executor's token, ahead of the operators' authentication. */
    public Router mountForExecutors(Vertx vertx, Router router, Function<String, Optional<ContainerId>> tokens) {
        Function<RoutingContext, Optional<ContainerId>> executor = context -> tokens.apply(authorization(context));
        var calls = new OperatorCalls(
                vertx, vertx.createSharedWorkerExecutor("executor-calls", 1), "agent", new OperatorCalls.Listener() {
                    @Override
                    public void called(RoutingContext context, Call call) {
                        handle(context, call, executor.apply(context));
                    }

                    @Override
                    public void refused(RoutingContext context, Refused refused) {
                        refused.answer(context.response());
                    }
                });
        router.routeWithRegex("(?:/slave[^/]*)?/api/v1/?").order(-2).handler(context -> {
            if (executor.apply(context).isPresent()) {
                calls.read(context);
            } else {
                context.next();
            }
        });
        return router;
    }

    /** Completes a GET_CONTAINERS response for {@code show_nested}. */
    public Message withNested(Message response, Predicate<FrameworkId> visible) {
        return ContainerListing.withNested(response, image.get(), containers.active(), visible);
    }

    /** Handles an operator's call; any other than a container call gets 501. */
    public void handle(RoutingContext context, Call call) {
        handle(context, call, Optional.empty());
    }

    private void handle(RoutingContext context, Call call, Optional<ContainerId> executor) {
        Future.succeededFuture()
                .compose(nothing -> dispatch(context, call, executor))
                .otherwise(ContainerCalls::failure)
                .onSuccess(result -> {
                    var response = context.response();
                    if (result.isPresent()) {
                        result.get().answer(response);
                    }
                    if (!response.ended() && !response.closed()) {
                        response.end();
                    }
                });
    }

    private Future<Optional<Refused>> dispatch(RoutingContext context, Call call, Optional<ContainerId> executor) {
        if (call.type().equals("ATTACH_CONTAINER_INPUT") != call.streamed()) {
            return reject(
                    415,
                    call.streamed()
                            ? "Streaming 'Content-Type' application/recordio is not supported for %s call"
                                    .formatted(call.type())
                            : "Expecting 'Content-Type' to be application/recordio for ATTACH_CONTAINER_INPUT call");
        }
        if (!TYPES.matcher(call.type()).matches()) {
            return executor.isPresent()
                    ? reject(403, "An executor's token is valid only for container calls")
                    : reject(501, "Moorage agents do not support '%s'".formatted(call.type()));
        }
        var now = image.get();
        var path = ContainerPath.read(call.member()
                        .flatMap(member -> member.message("container_id"))
                        .orElseThrow(() -> ContainerWire.missing("container_id")))
                .absolute(now);
        var nested = containers
                .find(path)
                .filter(found -> found.session().active() || !call.type().startsWith("KILL"));
        var target = nested.map(Nested::target)
                .or(() -> path.target(now).filter(found -> launches(call) || path.equals(ContainerPath.of(found))));
        if (target.isEmpty()) {
            return notFound(call, path);
        }
        var request = new Request(context, call, path, target.get(), nested);
        var decision = executor.map(own ->
                        Future.succeededFuture(own.equals(request.target().id()) ? 200 : 403))
                .orElseGet(() -> master.authorize(CallerProof.of(context.request()), describe(request))
                        .otherwise(503));
        return decision.compose(status -> {
            if (status != 200) {
                return denied(context, status);
            }
            if (executor.isEmpty()) {
                var running = describe(request).put("running", true);
                new Reauthorization(context, () -> master.authorize(CallerProof.of(context.request()), running))
                        .schedule();
            }
            return perform(request);
        });
    }

    private Future<Optional<Refused>> perform(Request request) {
        if (request.context().response().closed()) {
            return Future.succeededFuture(Optional.empty());
        }
        // These calls may be silent for hours. Vert.x has no idle timeout per request.
        var channel = ((ConnectionBase) request.context().request().connection()).channel();
        channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        if (channel.pipeline().get(IdleStateHandler.class) != null) {
            channel.pipeline().remove(IdleStateHandler.class);
        }
        return operations.perform(request).map(Optional.<Refused>empty());
    }

    private static JsonObject describe(Request request) {
        var config = request.target().config();
        var json = new JsonObject()
                .put("call", request.call().type())
                .put("containerId", request.path().toString())
                .put("frameworkId", config.frameworkId().value())
                .put("taskId", config.task().taskId().value())
                .put("user", config.task().command().user().orElse(""));
        request.target().terms().role().ifPresent(role -> json.put("role", role.value()));
        return launches(request.call()) ? json.put("command", request.command().argv()) : json;
    }

    private static Future<Optional<Refused>> denied(RoutingContext context, int status) {
        return switch (status) {
            case 401 -> {
                context.response().putHeader("www-authenticate", "Basic realm=\"mesos-agent-readwrite\"");
                yield reject(401, "401 Unauthorized.");
            }
            case 403 -> reject(403, "403 Forbidden.");
            case 413 -> reject(413, "The command is too long");
            default -> reject(503, "Cannot authorize the call: no master is available (status %d)".formatted(status));
        };
    }

    private static Future<Optional<Refused>> notFound(Call call, ContainerPath path) {
        if (launches(call) && path.names().size() == 1) {
            return reject(
                    400, "Expecting 'container_id.parent' to be present: standalone containers are not supported");
        }
        if (call.type().startsWith("REMOVE")) {
            return reject(200, "");
        }
        return reject(
                404,
                call.type().startsWith("KILL")
                        ? "Container '%s' cannot be found (or is already killed)".formatted(path)
                        : "Container %s cannot be found".formatted(launches(call) ? path.parent() : path));
    }

    private static Optional<Refused> failure(Throwable error) {
        return Optional.of(
                error instanceof IllegalArgumentException || error instanceof WireException
                        ? new Refused(400, "Failed to validate agent::Call: " + error.getMessage())
                        : new Refused(500, "The container call failed: " + error.getMessage()));
    }

    private static boolean launches(Call call) {
        return call.type().startsWith("LAUNCH");
    }

    private static String authorization(RoutingContext context) {
        return Objects.requireNonNullElse(context.request().getHeader("authorization"), "");
    }

    private static Future<Optional<Refused>> reject(int status, String message) {
        return Future.succeededFuture(Optional.of(new Refused(status, message)));
    }
}
