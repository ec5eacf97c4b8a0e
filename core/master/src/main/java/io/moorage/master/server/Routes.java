package io.moorage.master.server;

import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.protocol.json.RecordReader;
import io.moorage.protocol.json.RecordWriter;
import io.vertx.core.Handler;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Collects the handlers of all features. Each needs an {@link Operation}, and so a permission. */
public final class Routes {
    private final MasterContext master;

    final List<Route> routes = new ArrayList<>();
    final List<Inclusion> inclusions = new ArrayList<>();
    final Map<String, Function<RoutingContext, Optional<String>>> aliases = new LinkedHashMap<>();
    Optional<ClaimedPaths> claimedPaths = Optional.empty();
    StateCopy stateCopy = (context, next) -> next.run();

    /** An operation and its handler. */
    public record Route(Operation<?, ?> operation, Handler<RoutingContext> handler) {}

    record Inclusion(List<? extends Operation<?, ?>> operations, Consumer<Router> mount) {}

    /** Paths that are claimed and released while the master runs. They take precedence over all others. */
    public interface ClaimedPaths {
        Optional<Route> find(RoutingContext context);

        /** Whether it is certain that nothing serves the path. */
        boolean isUnclaimed(String path);
    }

    /** A standby's copy of the leader's state. */
    public interface StateCopy {
        /** Pins the copy to the request if it is current, and then runs {@code next} in any case. */
        void pinIfCurrent(RoutingContext context, Runnable next);
    }

    Routes(MasterContext master) {
        this.master = master;
    }

    /** Serves a read. The function runs on a worker, and may throw {@link HttpException}. */
    public <R extends Record> void read(Operation<Empty, R> operation, Function<Call<Empty, R>, R> read) {
        handle(
                operation,
                call -> master.vertx()
                        .executeBlocking(() -> Answers.encode(RecordWriter.write(read.apply(call))), false)
                        .onSuccess(body -> Answers.send(call.context().response(), 200, body))
                        .onFailure(call.context()::fail));
    }

    /** Serves a change that is one command of the engine. */
    public <Q> void command(Operation<Q, Empty> operation, BiFunction<Call<Q, Empty>, Ticket, Command> command) {
        handle(operation, call -> call.submit(ticket -> command.apply(call, ticket)));
    }

    /** Reads the request record and calls the handler on the event loop. The handler must respond. */
    public <Q, R> void handle(Operation<Q, R> operation, Consumer<Call<Q, R>> handler) {
        var request = operation.request();
        add(operation, context -> {
            var published = master.visible().unfiltered(context);
            Consumer<Q> run = body -> handler.accept(new Call<>(master, context, operation, published, body));
            if (request.content().isEmpty()) {
                run.accept(request.type().cast(new Empty()));
                return;
            }
            JsonBody.read(context, request, json -> run.accept(RecordReader.REQUEST.read(json, request.type())));
        });
    }

    /** Adds a handler that reads the request and writes the response itself. */
    public void add(Operation<?, ?> operation, Handler<RoutingContext> handler) {
        var name = operation.method() + " " + operation.path();
        boolean changes =
                !operation.method().equals("GET") && !operation.method().equals(Operation.ANY_METHOD);
        if (changes && (operation.permission() == Permission.PUBLIC || operation.permission() == Permission.READ)) {
            throw new IllegalStateException("Route '%s' needs a permission to change something.".formatted(name));
        }
        if (routes.stream().map(Route::operation).anyMatch(other -> name.equals(other.method() + " " + other.path()))) {
            throw new IllegalStateException("Route '%s' has two handlers.".formatted(name));
        }
        routes.add(new Route(operation, handler));
    }

    /** Responds with 404 to operations that this master's configuration does not provide. */
    public void addUnavailable(Operation<?, ?>... operations) {
        for (var operation : operations) {
            add(operation, context -> context.fail(404));
        }
    }

    /** Includes routes that are written for Vert.x. The master does not start unless the operations cover them all. */
    public void include(List<? extends Operation<?, ?>> operations, Consumer<Router> mount) {
        operations.forEach(operation -> add(operation, RoutingContext::next));
        inclusions.add(new Inclusion(operations, mount));
    }

    /** Reroutes a GET of this path if {@code target} returns another. The target's permission applies. */
    public void alias(String path, Function<RoutingContext, Optional<String>> target) {
        aliases.put(path, target);
    }

    public void claim(ClaimedPaths paths) {
        claimedPaths = Optional.of(paths);
    }

    /** Sets the source of the operations that a standby may answer itself. */
    public void readFrom(StateCopy copy) {
        stateCopy = copy;
    }
}
