package io.moorage.master.explain;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.Explanation;
import io.moorage.engine.explain.Question;
import io.moorage.engine.explain.Question.Subject;
import io.moorage.engine.explain.Question.Subject.OfFramework;
import io.moorage.engine.explain.Question.Subject.OfRole;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.ExplainApi;
import io.moorage.workload.offer.RoleClaim;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Why a framework or a role is not offered what it waits for. With {@code agent} one agent is asked about, with {@code role} one role of the
 * framework; amounts as {@code cpus}, {@code mem}, {@code disk}, {@code gpus} and {@code resource.NAME} are what one task asks for.
 */
public record ExplainRoutes(MasterContext master) implements Feature {
    private static final List<String> AMOUNTS = List.of(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.GPUS);
    private static final String CUSTOM = "resource.";

    @Override
    public void mount(Routes routes) {
        routes.add(ExplainApi.EXPLAIN_FRAMEWORK, this::framework);
        routes.handle(ExplainApi.EXPLAIN_ROLE, call -> ask(call.context(), new OfRole(call.role())));
        routes.read(ExplainApi.EXPLAIN_FIT, ExplainRoutes::fit);
    }

    private static ExplainApi.TaskFit fit(Call<?, ?> call) {
        boolean now = call.query("now").equals(Optional.of("true"));
        var claim = RoleClaim.accepting(
                call.query("role").map(Role::new), call.context().queryParam("accepts"));
        if (!claim.role().equals(Role.DEFAULT) && !call.sight().role(claim.role())) {
            throw new HttpException(
                    403,
                    "You may not see the resources of role '%s'."
                            .formatted(claim.role().value()));
        }
        // What other teams use is not for the caller to see.
        var state = now ? call.state() : call.published().state();
        return new ExplainApi.TaskFit(
                AgentSizes.of(state, claim, now).flatMap(sizes -> sizes.shortfall(wanted(call.context()))));
    }

    private void framework(RoutingContext context) {
        var role = parameter(context, "role").map(Role::new);
        ask(
                context,
                new OfFramework(
                        new FrameworkId(context.pathParam("frameworkId")),
                        role,
                        Caller.of(context).roles()));
    }

    private void ask(RoutingContext context, Subject subject) {
        var question = new Question(subject, parameter(context, "agent").map(AgentId::new), wanted(context));
        master.tickets().ask(context, ticket -> new Command.Explain(ticket, question));
    }

    /** Responds to the request that waits with this ticket. May be called from any thread; only the first call counts. */
    public void respond(Ticket ticket, Explanation explanation) {
        master.tickets().take(ticket, request -> {
            var state = master.loop().published().state();
            var sight = master.visible().sight(request);
            master.vertx()
                    .executeBlocking(
                            () -> Redaction.of(
                                    new ExplanationJson(
                                                    new AgentNames(state),
                                                    new Remedies(
                                                            state,
                                                            master.loop().sharing(),
                                                            master.loop().config(),
                                                            sight,
                                                            Instant.now()))
                                            .of(explanation),
                                    state,
                                    sight),
                            false)
                    .onSuccess(json -> Answers.json(request, 200, json))
                    .onFailure(request::fail);
        });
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
        var amounts = Resources.of(wanted);
        return parameter(context, "revocable").filter("true"::equals).isPresent() ? amounts.asRevocable() : amounts;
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
