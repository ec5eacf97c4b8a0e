package io.moorage.master.server;

import io.moorage.api.Role;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.master.identity.Caller;
import io.moorage.master.loop.Published;
import io.moorage.protocol.Operation;
import io.vertx.ext.web.RoutingContext;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * An authorized request with its parsed body.
 *
 * @param published the state when the request passed its operation's consistency check, before any filtering
 * @param <Q> the request record
 * @param <R> the response record
 */
public record Call<Q, R>(
        MasterContext master, RoutingContext context, Operation<Q, R> operation, Published published, Q body) {
    public Caller caller() {
        return Caller.of(context);
    }

    public Sight sight() {
        return master.visible().sight(context);
    }

    /** Returns the state that the caller may see. For a tenant this visits every task, so call it on a worker. */
    public ClusterState state() {
        return published.seenBy(sight()).state();
    }

    /** Returns a decoded path parameter. */
    public String parameter(String name) {
        boolean rest = operation.path().endsWith("{" + name + "*}");
        return Objects.requireNonNullElse(context.pathParam(rest ? "*" : name), "");
    }

    /** Returns the parameter {@code {role*}}. It is not normalized, so that a role such as "a/../b" is rejected. */
    public Role role() {
        var path = context.request().path();
        var rest = path.substring(Math.min(operation.path().indexOf("{role*}"), path.length()));
        // A plus sign means a space only in forms.
        return new Role(URLDecoder.decode(rest.replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    public Optional<String> query(String name) {
        return context.queryParam(name).stream().findFirst();
    }

    /** Sends the operation's main response, once the request is in the audit log. */
    public void respond(R response) {
        Answers.json(context, operation.responses().getFirst().status(), (Record) response);
    }

    /** Authorizes and submits a command, and responds with an empty object once it is committed. */
    public void submit(Function<Ticket, Command> command) {
        master.tickets().submit(context, command);
    }

    /** The same, with this response. */
    public void submit(Function<Ticket, Command> command, R response) {
        master.tickets().submitWithResponse(context, command, (Record) response);
    }
}
