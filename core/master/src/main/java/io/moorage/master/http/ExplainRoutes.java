package io.moorage.master.http;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.command.Command;
import io.moorage.engine.explain.Question;
import io.moorage.engine.explain.Question.Subject;
import io.moorage.engine.explain.Question.Subject.OfFramework;
import io.moorage.engine.explain.Question.Subject.OfRole;
import io.moorage.master.identity.Caller;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Why a framework or a role is not offered what it waits for. With {@code agent} one agent is asked about, with {@code role} one role of the
 * framework; amounts as {@code cpus}, {@code mem}, {@code disk}, {@code gpus} and {@code resource.NAME} are what one task asks for.
 */
final class ExplainRoutes {
    private static final List<String> AMOUNTS = List.of(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.GPUS);
    private static final String CUSTOM = "resource.";

    private final PendingTickets tickets;

    ExplainRoutes(PendingTickets tickets) {
        this.tickets = tickets;
    }

    void mount(Router router, String root) {
        router.get(root + "/frameworks/:id").handler(this::framework);
        var roles = root + "/roles";
        router.get(roles + "/*")
                .handler(context -> RoleRoutes.inRole(context, roles, role -> ask(context, new OfRole(role))));
    }

    private void framework(RoutingContext context) {
        var role = parameter(context, "role").map(Role::new);
        ask(
                context,
                new OfFramework(
                        new FrameworkId(context.pathParam("id")),
                        role,
                        Caller.of(context).roles()));
    }

    private void ask(RoutingContext context, Subject subject) {
        var question = new Question(subject, parameter(context, "agent").map(AgentId::new), wanted(context));
        tickets.ask(context, ticket -> new Command.Explain(ticket, question));
    }

    private static Optional<String> parameter(RoutingContext context, String name) {
        return Optional.ofNullable(context.request().getParam(name));
    }

    private static Resources wanted(RoutingContext context) {
        var wanted = new TreeMap<String, Scalar>();
        for (var name : AMOUNTS) {
            parameter(context, name).map(text -> amount(name, text)).ifPresent(amount -> wanted.put(name, amount));
        }
        for (var parameter : context.queryParams()) {
            var key = parameter.getKey();
            if (key.startsWith(CUSTOM)) {
                wanted.put(key.substring(CUSTOM.length()), amount(key, parameter.getValue()));
            }
        }
        return Resources.of(wanted);
    }

    private static Scalar amount(String name, String text) {
        try {
            var amount = Scalar.of(Double.parseDouble(text));
            if (amount.thousandths() >= 0) {
                return amount;
            }
        } catch (NumberFormatException e) {
            // said below
        }
        throw new IllegalArgumentException("'%s' must be a non-negative number.".formatted(name));
    }
}
